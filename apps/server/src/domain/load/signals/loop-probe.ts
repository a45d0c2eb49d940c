import type { Scope } from "@sensocto/supervision";
import { everyWhile } from "../../../infrastructure/idle-timers.ts";

/** Interval from one probe firing to the next being due, in ms. */
const PROBE_MS = 25;

/** Receives the delay of one probe. @param at monotonic time in ms at which the probe fired. */
export type ProbeListener = (delayMs: number, at: number) => void;

/**
 * Measures the event-loop delay 40 times per second, using a timer with a known due time.
 *
 * Node's built-in delay histogram omits the delay that spans a reset, so reading it twice per second would miss some
 * delays. `StandingDelay` also uses these probes, four in each of its 100 ms windows.
 *
 * @param isBusy whether the loop has work. Otherwise, the probes slow down and detect only long delays.
 */
export function probeLoop(scope: Scope, listener: ProbeListener, isBusy: () => boolean = () => true): void {
	const { clock } = scope;
	let last = clock.monotonic();
	everyWhile(scope, PROBE_MS, isBusy, (intervalMs) => {
		const now = clock.monotonic();
		// The slow timer may be half an interval late without any delay.
		const due = last + (intervalMs === PROBE_MS ? PROBE_MS : 1.5 * intervalMs);
		listener(Math.max(0, now - due), now);
		last = now;
	});
}
