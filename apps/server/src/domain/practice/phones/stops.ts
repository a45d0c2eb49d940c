import type { Sharing, Stop } from "../../../policy/grants.ts";
import { afterEvent } from "../../rooms/sharing/grant-events.ts";
import type { Moment } from "../../rooms/sharing/moment.ts";

/** Maximum number of stops per sensor. Beyond it, the oldest one covers all earlier times. */
const MAX_STOPS = 200;

/** What a person can do to the sharing of a phone's practice. Nothing else starts or ends a stop. */
export type PhoneEvent = "pause" | "resume" | "withdraw" | "hide" | "show";

/** Whether a stop is in force, optionally one with a given cause. */
export const hasOpenStop = (stops: readonly Stop[], cause?: Stop["cause"]): boolean =>
	stops.some((stop) => stop.until === null && (cause === undefined || stop.cause === cause));

/** Returns a sensor's stops. Earlier versions store no times, so a stop of theirs covers all times. */
export function stopsOf({ isHidden, isWithdrawn, stops = [] }: Sharing): readonly Stop[] {
	const withPause = isWithdrawn ? start(stops, "pause", null) : stops;
	return isHidden ? start(withPause, "private", null) : withPause;
}

/** Returns the state of one of a phone's sensors after an event. */
export function afterPhoneEvent(event: PhoneEvent, before: Sharing, now: Moment): Sharing {
	const { serverMs } = now;
	const stops = stopsOf(before);
	switch (event) {
		case "pause":
			return { ...afterEvent({ kind: event }, before, now), stops: start(stops, "pause", serverMs) };
		case "withdraw": {
			const earlier: Stop = { cause: "pause", from: null, until: serverMs };
			const open = start(stops, "pause", serverMs).filter(({ until }) => until === null);
			return { ...afterEvent({ kind: event }, before, now), stops: [earlier, ...open] };
		}
		case "resume": {
			if (!hasOpenStop(stops, "pause")) return before;
			const resumed = afterEvent({ kind: event }, before, now);
			return {
				...resumed,
				isWithdrawn: false,
				isPermanent: true,
				leftAt: null,
				stops: end(stops, "pause", serverMs),
			};
		}
		case "hide":
			return { ...before, stops: start(stops, "private", serverMs) };
		case "show":
			return { ...before, isHidden: false, stops: end(stops, "private", serverMs) };
	}
}

function start(stops: readonly Stop[], cause: Stop["cause"], from: number | null): readonly Stop[] {
	return hasOpenStop(stops, cause) ? stops : [...stops, { cause, from, until: null }];
}

function end(stops: readonly Stop[], cause: Stop["cause"], until: number): Stop[] {
	const all = stops.map((stop) => (stop.cause === cause ? { ...stop, until: stop.until ?? until } : stop));
	all.sort((a, b) => (a.until ?? Number.MAX_VALUE) - (b.until ?? Number.MAX_VALUE));
	const kept = all.slice(-MAX_STOPS);
	return kept.length < all.length ? kept.with(0, { ...kept[0]!, from: null }) : kept;
}
