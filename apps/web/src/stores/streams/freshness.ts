/** Freshness state of a displayed value. */
export type FreshnessState = "live" | "late" | "stale" | "unavailable" | "unknown";

/** Inputs that determine a value's freshness. */
export interface Freshness {
	/** Whether the sensor is connected. */
	online: boolean;
	/** Age of the newest sample in milliseconds; undefined without one. */
	ageMs: number | undefined;
	/** Expected time between samples, milliseconds. */
	intervalMs: number;
	/** The device's batch window, in ms. */
	windowMs: number;
	/** Whether the signal is a control. Its device need only report changes, so its state is never late. */
	isControl?: boolean;
}

/** Transit time allowed before a signal counts as late, in ms. */
const TRANSIT_MS = 250;

/** Returns the expected time between arrivals, in ms: the longer of the sample interval and the batch window. */
export function expectedMs(freshness: Pick<Freshness, "intervalMs" | "windowMs">): number {
	return Math.max(freshness.intervalMs, freshness.windowMs, 1);
}

/**
 * Classifies a value by age: live up to 2 expected intervals, late up to 5, and stale after that.
 *
 * Returns `unavailable` if the sensor is disconnected and `unknown` if there has never been a value.
 */
export function freshnessState(freshness: Freshness): FreshnessState {
	if (!freshness.online) return "unavailable";
	if (freshness.ageMs === undefined) return "unknown";
	const expected = expectedMs(freshness);
	const age = freshness.ageMs - TRANSIT_MS;
	if (freshness.isControl || age <= 2 * expected) return "live";
	return age <= 5 * expected ? "late" : "stale";
}

/** Symbol of each state. The symbol and label distinguish states without relying on colour. */
export const STATE_SYMBOL: Readonly<Record<FreshnessState, string>> = {
	live: "●",
	late: "◐",
	stale: "○",
	unavailable: "✕",
	unknown: "?",
};

/** UI label of each state. */
export const STATE_LABEL: Readonly<Record<FreshnessState, string>> = {
	live: "live",
	late: "late",
	stale: "stale",
	unavailable: "offline",
	unknown: "no value",
};

/** The state's colour token. */
export const STATE_TOKEN: Readonly<Record<FreshnessState, string>> = {
	live: "--ok",
	late: "--warn",
	stale: "--stale",
	unavailable: "--stale",
	unknown: "--stale",
};
