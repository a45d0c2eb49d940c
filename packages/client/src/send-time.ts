import type { ClientClock } from "./client-clock.ts";

/** The option that names the clock of a stream's timestamps. */
export interface SendTimeOptions {
	/**
	 * Returns the present on the clock that the samples' timestamps refer to, in ms since 1970. The stream sends it along,
	 * so that the server can distinguish old samples from a slow clock. Default: the socket's clock. Null sends nothing.
	 */
	deviceTime?: (() => number) | null;
}

/** Returns a function that gives the `sent_at` field of a message that is sent now, or no field. */
export function sendTimeOf(clock: ClientClock, options: SendTimeOptions): () => { sent_at?: number } {
	const { deviceTime = () => clock.now() } = options;
	return () => (deviceTime === null ? {} : { sent_at: Math.floor(deviceTime()) });
}
