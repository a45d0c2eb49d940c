import { FAULT_CODES, Formula } from "@sensocto/formulas";
import { ChannelJudge } from "@sensocto/signals";
import { firstAtOrAfter, type TrendSegment } from "../../../charts/trend/data/trend-segment.ts";
import type { TimeRange } from "../../../charts/trend/trend-axis.svelte.ts";

/** The faults of a channel within a window. */
export interface FaultMarks {
	/** The results of `fault(x)` that occur, other than `good`. */
	readonly codes: ReadonlySet<number>;
	/** The times of the faults that the lane's filter does not remove, in order. */
	readonly ranges: readonly TimeRange[];
}

/** Maximum share of the hum's amplitude that passes a filter that removes it. */
const REMOVED_GAIN = 0.1;

/**
 * Returns the marks within a window, from the results of `fault(x)`. A range includes the second that its first verdict covers.
 *
 * @param joinMs the longest distance at which two ranges are joined
 * @param removed the codes that get no range
 */
export function faultMarks(
	segments: readonly TrendSegment[],
	window: TimeRange,
	joinMs: number,
	removed: readonly number[],
): FaultMarks {
	const codes = new Set<number>();
	const ranges: { fromMs: number; toMs: number }[] = [];
	for (const segment of segments) {
		const end = firstAtOrAfter(segment, window.toMs + ChannelJudge.WINDOW_MS);
		for (let index = firstAtOrAfter(segment, window.fromMs); index < end; index++) {
			const code = segment.value(index, 0);
			if (!(code > FAULT_CODES.good)) continue;
			codes.add(code);
			if (removed.includes(code)) continue;
			const timeMs = segment.time(index);
			const fromMs = Math.max(window.fromMs, timeMs - ChannelJudge.WINDOW_MS);
			const toMs = Math.min(window.toMs, timeMs);
			const last = ranges.at(-1);
			if (last !== undefined && fromMs - last.toMs <= joinMs) last.toMs = toMs;
			else ranges.push({ fromMs, toMs });
		}
	}
	return { codes, ranges };
}

/** Returns the codes of the hum that a lane's filter removes. An invalid filter removes none. */
export function removedCodes(filter: string | null, rateHz: number | null | undefined): number[] {
	if (filter === null || !rateHz) return [];
	try {
		const formula = new Formula(filter, [{ name: "x", maxGapS: 1, rateHz }]);
		return ([50, 60] as const)
			.filter((hz) => formula.gainAt(hz) <= REMOVED_GAIN)
			.map((hz) => FAULT_CODES[`hum${hz}`]);
	} catch {
		return [];
	}
}
