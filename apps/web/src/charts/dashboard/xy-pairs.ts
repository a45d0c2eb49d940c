import { firstAtOrAfter, type TrendSegment } from "../trend/data/trend-segment.ts";
import { nearestSample } from "../trend/nearest-sample.ts";

/** One axis of an XY plot: a component of a signal's samples. */
export interface PairSource {
	readonly segments: readonly TrendSegment[];
	readonly component: number;
	/** The signal's usual interval. */
	readonly intervalMs: number;
}

/** More points would not change the picture. */
const MAX_PAIRS = 3_000;

/**
 * Returns the values that two signals had at the same times, oldest first. The faster one sets the times. A sample has no
 * pair in a gap of the other signal, or where that one is reduced to extremes that were measured at another time.
 */
export function xyPairs(
	sources: readonly [PairSource, PairSource],
	{ fromMs, toMs }: { fromMs: number; toMs: number },
): [x: number, y: number][] {
	const isSwapped = sources[1].intervalMs < sources[0].intervalMs;
	const [lead, other] = isSwapped ? [sources[1], sources[0]] : sources;
	const parts = lead.segments.map((segment) => ({
		segment,
		start: firstAtOrAfter(segment, fromMs),
		end: firstAtOrAfter(segment, toMs + 1),
	}));
	const step = Math.ceil(parts.reduce((sum, { end, start }) => sum + end - start, 0) / MAX_PAIRS);
	const pairs: [number, number][] = [];
	for (const { end, segment, start } of parts) {
		for (let index = start; index < end; index += step) {
			const timeMs = segment.time(index);
			const sample = nearestSample(other.segments, timeMs);
			if (!sample || (!sample.isExact && Math.abs(sample.timeMs - timeMs) > other.intervalMs / 2)) continue;
			const own = segment.value(index, lead.component);
			const paired = sample.values[other.component] ?? Number.NaN;
			if (Number.isFinite(own + paired)) pairs.push(isSwapped ? [paired, own] : [own, paired]);
		}
	}
	return pairs;
}
