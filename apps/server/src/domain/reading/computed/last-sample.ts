import { clipRanges } from "../../../policy/grants.ts";
import type { Overview, Signal, TimeRange } from "../signal.ts";

/** Returns the times of an overview's points, in ms. */
export const timesOf = ({ dt, t0 }: Overview): number[] => dt.map((ms) => t0 + ms);

/** Returns the time of a signal's last sample in a range, to within a millisecond. It reads no long range. */
export async function lastSampleTime(signal: Signal, range: TimeRange): Promise<number | undefined> {
	const extent = await signal.extent();
	if (extent === null || extent.to < range.from || extent.from > range.to) return undefined;
	if (extent.to <= range.to) return extent.to;
	for (const { from, to } of clipRanges(signal.readable, range).toReversed()) {
		const end = await signal.overview({ from: to, to }, { maxPoints: 2 });
		const around = await signal.neighbours(end, { maxPoints: 2, neighbours: true, outages: false });
		const time = timesOf(around).findLast((each) => each >= from && each < to + 1);
		if (time !== undefined) return Math.floor(time);
	}
	return undefined;
}
