/** The last request of a device that sends by HTTP, and thus has no connection. Times are in ms. */
export interface LastRequest {
	readonly at: number;
	/** Time since its previous request; 0 if that is unknown. */
	readonly intervalMs: number;
}

/** A device counts as connected for this many of its own send intervals after a request, within these bounds in ms. */
const IDLE_TIMEOUT = { intervals: 2.5, min: 60_000, max: 7_200_000 };

/** Returns the time for which a device counts as connected after a request, in ms. */
export function idleTimeoutMs(intervalMs: number): number {
	return Math.min(IDLE_TIMEOUT.max, Math.max(IDLE_TIMEOUT.min, intervalMs * IDLE_TIMEOUT.intervals));
}
