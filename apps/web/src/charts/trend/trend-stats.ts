import { firstAtOrAfter, type TrendGap, type TrendSegment } from "./data/trend-segment.ts";

/** Statistics of one component over a time range. They are `undefined` if the range has no values. */
export interface TrendStats {
	/** The last sample minus the first. Undefined if either is missing or unknown. */
	readonly change: number | undefined;
	readonly min: number | undefined;
	/** Undefined if `approximate`, because the mean cannot be derived from bucket extremes. */
	readonly mean: number | undefined;
	readonly max: number | undefined;
	/** Number of samples in the range. An estimate if `approximate`. */
	readonly n: number;
	/** Whether a sample in the range has no value. */
	readonly hasUnknown?: true;
	/** Whether the range includes decimated history, whose buckets can reach beyond the range. */
	readonly approximate: boolean;
}

/** Returns the minimum, mean, maximum and count of one component between two times, both inclusive. */
export function trendStats(
	segments: readonly TrendSegment[],
	component: number,
	fromMs: number,
	toMs: number,
): TrendStats {
	let min = Number.POSITIVE_INFINITY;
	let max = Number.NEGATIVE_INFINITY;
	let sum = 0;
	let numbers = 0;
	let samples = 0;
	let first: number | undefined;
	let last = Number.NaN;
	let approximate = false;
	let hasUnknown = false;
	for (const segment of segments) {
		if (component >= segment.stride || segment.length === 0) continue;
		const each = segment.decimated ? segment.samples / segment.length : 1;
		const start = firstAtOrAfter(segment, fromMs);
		const overlaps = start < segment.length && segment.time(0) <= toMs;
		approximate ||= segment.decimated && overlaps;
		for (let index = start; index < segment.length && segment.time(index) <= toMs; index++) {
			const value = segment.value(index, component);
			first ??= value;
			last = value;
			hasUnknown ||= Number.isNaN(value);
			if (!Number.isFinite(value)) continue;
			samples += each;
			numbers += 1;
			sum += value;
			if (value < min) min = value;
			if (value > max) max = value;
		}
	}
	const known = numbers > 0;
	const change = last - (first ?? Number.NaN);
	return {
		change: approximate || Number.isNaN(change) ? undefined : change,
		min: known ? min : undefined,
		mean: known && !approximate ? sum / numbers : undefined,
		max: known ? max : undefined,
		n: Math.round(samples),
		approximate,
		...(hasUnknown && { hasUnknown }),
	};
}

/** Returns the number and total duration of the gaps in a time range, and their reason if they all have the same. */
export function gapStats(
	gaps: readonly TrendGap[],
	fromMs: number,
	toMs: number,
): { count: number; ms: number; reason: string | undefined } {
	const reasons = new Set<string | undefined>();
	let count = 0;
	let ms = 0;
	for (const gap of gaps) {
		const inside = Math.min(gap.to, toMs) - Math.max(gap.from, fromMs);
		if (inside <= 0) continue;
		count += 1;
		ms += inside;
		reasons.add(gap.reason);
	}
	return { count, ms, reason: reasons.size === 1 ? [...reasons][0] : undefined };
}
