import type { Sharing, Stop } from "../../../../policy/grants.ts";

/** Maximum number of stops per sensor. Beyond it, the oldest one covers all earlier times. */
const MAX_STOPS = 200;

/** Whether a stop is in force, optionally one with a given cause. */
export const hasOpenStop = (stops: readonly Stop[], cause?: Stop["cause"]): boolean =>
	stops.some((stop) => stop.until === null && (cause === undefined || stop.cause === cause));

/** Returns a sensor's stops. If it is withdrawn or private without a recorded stop, that stop covers all times. */
export function stopsOf({ isHidden, isWithdrawn, stops = [] }: Sharing): readonly Stop[] {
	const withPause = isWithdrawn ? startStop(stops, "pause", null) : stops;
	return isHidden ? startStop(withPause, "private", null) : withPause;
}

/** Returns the stops after a withdrawal. They also cover all earlier times, whose practice may still be on the phone. */
export function withEarlierStop(stops: readonly Stop[], serverMs: number): Stop[] {
	const earlier: Stop = { cause: "pause", from: null, until: serverMs };
	return [earlier, ...startStop(stops, "pause", serverMs).filter(({ until }) => until === null)];
}

/** Starts a stop, unless one with this cause is in force. */
export function startStop(
	stops: readonly Stop[],
	cause: Stop["cause"],
	from: number | null,
): readonly Stop[] {
	return hasOpenStop(stops, cause) ? stops : [...stops, { cause, from, until: null }];
}

/** Ends the stop with this cause. */
export function endStop(stops: readonly Stop[], cause: Stop["cause"], until: number): Stop[] {
	const all = stops.map((stop) => (stop.cause === cause ? { ...stop, until: stop.until ?? until } : stop));
	all.sort((a, b) => (a.until ?? Number.MAX_VALUE) - (b.until ?? Number.MAX_VALUE));
	const kept = all.slice(-MAX_STOPS);
	return kept.length < all.length ? kept.with(0, { ...kept[0]!, from: null }) : kept;
}
