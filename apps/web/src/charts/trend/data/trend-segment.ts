import { partitionPoint } from "@sensocto/protocol";
import type { HistoryResponse } from "../../../api/history-api.ts";

/** A time range without samples (epoch ms), with the reason if it is known. */
export interface TrendGap {
	readonly from: number;
	readonly to: number;
	readonly reason?: string | undefined;
}

/**
 * A time-ordered sequence of samples that a trend can draw, from stored history or the live buffer.
 *
 * Times are epoch ms on the server's clock.
 * A missing component reads as NaN.
 */
export interface TrendSegment {
	readonly length: number;
	readonly stride: number;
	time(index: number): number;
	value(index: number, component: number): number;
	/** Samples further apart than this are separated by a gap instead of joined by a line. */
	readonly breakMs: number;
	/** Known gaps, in addition to those detected with `breakMs`. */
	readonly gaps: readonly TrendGap[];
	/** Ranges with a known reason for missing samples. They label gaps that overlap them, but never create a gap. */
	readonly reasons?: readonly TrendGap[];
	/** Whether the points are bucket minima and maxima instead of raw samples. */
	readonly decimated: boolean;
	/** Number of raw samples that the points represent. */
	readonly samples: number;
	/** Set if each value holds until the next sample. The last one holds until this time. */
	readonly heldUntilMs?: number;
	/** Set if the time before the segment is not loaded. It is drawn neither as a line nor as a gap. */
	readonly isDetached?: true;
}

/** Times that differ by less are those of one sample, in ms. The history rounds times to about a microsecond. */
export const SAME_TIME_MS = 0.002;

/** A response lists at most this many gaps. */
const MAX_LISTED_GAPS = 1_000;

/** A gap is a step of more than this many expected intervals. */
export const GAP_INTERVALS = 3;

/** Returns the index of the first sample at or after `timeMs`, or the segment's length if there is none. */
export function firstAtOrAfter(segment: Pick<TrendSegment, "length" | "time">, timeMs: number): number {
	return partitionPoint(segment.length, (index) => segment.time(index) < timeMs);
}

/**
 * Converts a history response to a segment.
 *
 * `intervalMs` is the expected sample interval. Points of a decimated response are further apart than that, so its
 * gaps come from the server's gap list, and the break threshold is scaled to the response's mean step.
 */
export function historySegment(answer: HistoryResponse, intervalMs: number): TrendSegment {
	const stride = Math.max(1, answer.fields.length);
	const values = answer.v as readonly (number | null)[];
	const length = answer.dt.length;
	// The first and the last point may be distant neighbours of the range.
	const spanMs = Math.min(answer.to - answer.from, (answer.dt[length - 1] ?? 0) - (answer.dt[0] ?? 0));
	const meanStep = length > 1 ? spanMs / (length - 1) : 0;
	const expectedMs = GAP_INTERVALS * (answer.decimated ? Math.max(intervalMs, 2 * meanStep) : intervalMs);
	const breakMs = Math.max(expectedMs, longestStepMs(answer));
	return {
		length,
		stride,
		breakMs,
		gaps: answer.gaps,
		decimated: answer.decimated,
		samples: answer.decimated ? answer.samples : length,
		time: (index) => answer.t0 + (answer.dt[index] ?? 0),
		value(index, component) {
			const value = values[index * stride + component];
			return typeof value === "number" ? value : Number.NaN;
		},
	};
}

/** Returns the longest step that the server does not list as a gap. A device may have been slower than it is now. */
function longestStepMs({ dt, gaps, t0 }: HistoryResponse): number {
	// The list is incomplete after its last entry if it is full.
	const endMs = gaps.length < MAX_LISTED_GAPS ? Number.POSITIVE_INFINITY : gaps.at(-1)!.to;
	let [longestMs, next] = [0, 0];
	for (let index = 1; index < dt.length && t0 + dt[index]! <= endMs; index++) {
		const [from, to] = [t0 + dt[index - 1]!, t0 + dt[index]!];
		while (next < gaps.length && gaps[next]!.to <= from) next++;
		if (!(next < gaps.length && gaps[next]!.from < Math.floor(to)))
			longestMs = Math.max(longestMs, to - from + SAME_TIME_MS);
	}
	return longestMs;
}

/** Returns the part of a segment from `fromMs` to just before `toMs`. */
export function between(segment: TrendSegment, fromMs: number, toMs: number): TrendSegment {
	const start = firstAtOrAfter(segment, fromMs);
	const length = firstAtOrAfter(segment, toMs) - start;
	const gaps = segment.gaps
		.filter((gap) => gap.to > fromMs && gap.from < toMs)
		.map((gap) => ({ ...gap, from: Math.max(gap.from, fromMs), to: Math.min(gap.to, toMs) }));
	return {
		...segment,
		length,
		gaps,
		samples: length === 0 ? 0 : Math.round((segment.samples * length) / segment.length),
		...(start > 0 && {
			time: (index) => segment.time(start + index),
			value: (index, component) => segment.value(start + index, component),
		}),
	};
}
