import { DAY_MS, PRACTICE_LIMITS } from "@sensocto/protocol";

/** The two clocks of a device at one moment. */
export interface ClockReading {
	/** Identifies the page load. Monotonic times of different loads cannot be compared. */
	readonly pageId: string;
	/** In ms. It is never set, but may stop while the device sleeps. */
	readonly monotonicMs: number;
	/** The device's date in ms since 1970. It can be wrong, and can be set at any time. */
	readonly wallMs: number;
}

/** A device's clocks at a known server time. */
export interface Contact extends ClockReading {
	readonly serverMs: number;
}

/** The clock readings from which a practice is dated. */
export interface Undated {
	readonly start: ClockReading;
	/** The last contact before the start. */
	readonly contact: Contact | undefined;
	/** The length with the pauses, in ms. */
	readonly lengthMs: number;
}

/** The start of a practice, in server time. */
export interface TrueStart {
	readonly fromMs: number;
	/** The earliest possible start. It is set only if `fromMs` is a guess. */
	readonly earliestMs?: number;
}

/** Two clocks that differ by less than this have not been set, in ms. */
const JITTER_MS = 2_000;

/** The drift of a device's clock, as a fraction of the elapsed time. */
const DRIFT = 1e-4;

/**
 * Dates a practice at the first contact after its start.
 *
 * The device's date gives one start with the clock's error before the practice, and one with its error now. They differ
 * if the clock was set in between. The two contacts and the monotonic clock then rule out one of them, or the start is a guess.
 * Without an earlier contact, only the monotonic clock can confirm the date.
 *
 * @param endsByMs the server time by which the practice has ended, such as the start of the next one
 */
export function trueStart({ contact, lengthMs, start }: Undated, now: Contact, endsByMs: number): TrueStart {
	const byErrorNow = start.wallMs + now.serverMs - now.wallMs;
	// A clock is most often set when the network returns, so its earlier error comes first.
	const byDate = contact ? [start.wallMs + contact.serverMs - contact.wallMs, byErrorNow] : [byErrorNow];
	const earliestMs = contact
		? contact.serverMs + (monotonicMs(contact, start) ?? 0)
		: now.serverMs - PRACTICE_LIMITS.ageDays * DAY_MS;
	const sinceStartMs = monotonicMs(start, now);
	const latestMs = Math.min(endsByMs - lengthMs, now.serverMs - (sinceStartMs ?? 0));
	const toleranceMs = JITTER_MS + DRIFT * Math.max(0, now.serverMs - (contact?.serverMs ?? byErrorNow));
	const isNear = (a: number, b: number): boolean => Math.abs(a - b) <= toleranceMs;

	const possible = byDate.filter((ms) => ms >= earliestMs - toleranceMs && ms <= latestMs + toleranceMs);
	const isMeasured =
		sinceStartMs !== undefined && possible.some((ms) => isNear(ms, now.serverMs - sinceStartMs));
	if (isMeasured) return { fromMs: latestMs };
	if (possible.length === 2 && possible.every((ms) => isNear(ms, byErrorNow)))
		return { fromMs: Math.min(latestMs, byErrorNow) };
	return { fromMs: Math.min(latestMs, possible[0] ?? latestMs), earliestMs };
}

/** Returns the least time that has passed between two readings, or undefined if the page was reloaded in between. */
function monotonicMs(earlier: ClockReading, later: ClockReading): number | undefined {
	return earlier.pageId === later.pageId ? later.monotonicMs - earlier.monotonicMs : undefined;
}
