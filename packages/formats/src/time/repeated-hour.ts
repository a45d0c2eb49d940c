import { HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { LocalClock } from "./local-clock.ts";

/** A message is live if all of its times are at most this far before and after its arrival, in ms. */
const LIVE = { beforeMs: 30 * MINUTE_MS, afterMs: 2 * MINUTE_MS } as const;

/** What is known about a message's times apart from their texts, in ms since 1970. */
export interface MessageTiming {
	readonly arrived: number;
	/** Returns the time of the sensor's newest sample, if it has one. */
	previous?(): number | undefined;
}

/**
 * Decides which pass of the repeated hour of autumn a message starts in. A live message has the time of its arrival, and
 * any other one continues the sensor's samples.
 *
 * @param times The message's times as they are without this knowledge.
 * @param read Returns its times, of which the first is the one that is nearer to an instant.
 */
export function inRepeatedHour(
	times: number[],
	zone: string,
	{ arrived, previous }: MessageTiming,
	read: (nearMs: number) => number[],
): number[] {
	const [first = Number.NaN] = times;
	if (!new LocalClock(zone).isRepeated(first)) return times;
	const live = read(arrived);
	if (live.every((time) => time > arrived - LIVE.beforeMs && time < arrived + LIVE.afterMs)) return live;
	const previousMs = previous?.();
	if (previousMs === undefined || previousMs > first + 2 * HOUR_MS) return times;
	const continued = read(previousMs);
	// An hourly logger writes one local time twice in a row.
	const isHourly = continued.every((time) => time === previousMs || time >= previousMs + HOUR_MS);
	return isHourly && continued[0] === previousMs ? read(previousMs + HOUR_MS) : continued;
}
