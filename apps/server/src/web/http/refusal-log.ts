import type { IncomingHttpHeaders } from "node:http";
import type { Clock } from "@sensocto/supervision";
import type { Logger } from "pino";

/** Length of the period in which equal refusals are logged once, in ms. */
const PERIOD_MS = 60_000;

/** Maximum number of lines per period. */
const MAX_LINES = 10;

/** Maximum length of a logged header. */
const MAX_HEADER_LENGTH = 200;

const MESSAGES = {
	origin: "refused a client because its Origin is not allowed; if you trust it, add it to ALLOWED_ORIGINS",
	token: "refused a connection because its token is invalid, expired or revoked",
	version: "refused a connection because its protocol version (vsn) is not 1.0.x or 2.0.x",
};

/** The check that a client has failed. */
export type RefusalCause = keyof typeof MESSAGES;

/**
 * Logs why a client was refused. A board or a page cannot read the response to a failed handshake, so only the log
 * shows the cause. Such clients retry every few seconds, so the number of lines is limited.
 */
export class RefusalLog {
	readonly #clock: Pick<Clock, "monotonic">;
	readonly #log: Pick<Logger, "warn">;
	readonly #logged = new Set<string>();
	#periodEndsAt = Number.NEGATIVE_INFINITY;

	constructor(clock: Pick<Clock, "monotonic">, log: Pick<Logger, "warn">) {
		this.#clock = clock;
		this.#log = log;
	}

	record(cause: RefusalCause, headers: IncomingHttpHeaders): void {
		const now = this.#clock.monotonic();
		if (now >= this.#periodEndsAt) {
			this.#periodEndsAt = now + PERIOD_MS;
			this.#logged.clear();
		}
		const origin = headers.origin?.slice(0, MAX_HEADER_LENGTH);
		const userAgent = headers["user-agent"]?.slice(0, MAX_HEADER_LENGTH);
		const key = JSON.stringify([cause, origin, userAgent]);
		if (this.#logged.has(key) || this.#logged.size >= MAX_LINES) return;
		this.#logged.add(key);
		this.#log.warn({ origin, userAgent }, MESSAGES[cause]);
	}
}
