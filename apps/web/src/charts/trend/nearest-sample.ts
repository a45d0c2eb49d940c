import { firstAtOrAfter, SAME_TIME_MS, type TrendSegment } from "./data/trend-segment.ts";

/** A measured sample: its time (epoch ms) and its components. */
export interface PointedSample {
	readonly timeMs: number;
	readonly values: number[];
	/** False for a point of decimated history, which may not be the nearest sample. */
	readonly isExact: boolean;
}

/**
 * Returns the sample nearest to a time, the last one if its value holds, or `undefined` if the time is in a gap.
 *
 * Searches the original segments instead of the drawn points, so the readout always shows a measured value.
 */
export function nearestSample(segments: readonly TrendSegment[], timeMs: number): PointedSample | undefined {
	if (insideGap(segments, timeMs)) return undefined;
	if (segments.some(({ heldUntilMs }) => heldUntilMs !== undefined)) return heldSample(segments, timeMs);
	let best: { segment: TrendSegment; index: number; distance: number } | undefined;
	for (const segment of segments) {
		const at = firstAtOrAfter(segment, timeMs);
		for (const index of [at - 1, at]) {
			if (index < 0 || index >= segment.length) continue;
			const distance = Math.abs(segment.time(index) - timeMs);
			if (distance <= segment.breakMs && (best === undefined || distance < best.distance)) {
				best = { segment, index, distance };
			}
		}
	}
	return best && sampleOf(best.segment, best.index);
}

function heldSample(segments: readonly TrendSegment[], timeMs: number): PointedSample | undefined {
	const afterMs = timeMs + SAME_TIME_MS;
	const segment = segments.findLast((each) => each.length > 0 && each.time(0) < afterMs);
	if (segment === undefined) return undefined;
	const index = firstAtOrAfter(segment, afterMs) - 1;
	const sample = sampleOf(segment, index);
	if (timeMs - sample.timeMs < SAME_TIME_MS) return sample;
	if ((stepSample(segments, timeMs, 1) ?? timeMs) - sample.timeMs > segment.breakMs) return undefined;
	if (index < segment.length - 1) return sample;
	for (const each of segments.slice(segments.indexOf(segment))) {
		if (each !== segment && each.isDetached) break;
		if (each.heldUntilMs !== undefined && timeMs <= each.heldUntilMs) return sample;
	}
	return undefined;
}

function sampleOf(segment: TrendSegment, index: number): PointedSample {
	const values = Array.from({ length: segment.stride }, (_, component) => segment.value(index, component));
	return { timeMs: segment.time(index), values, isExact: !segment.decimated };
}

function insideGap(segments: readonly TrendSegment[], timeMs: number): boolean {
	// The server rounds the start of a gap down, to before its last sample.
	return segments.some((segment) => segment.gaps.some((gap) => timeMs >= gap.from + 1 && timeMs < gap.to));
}

/** Returns the time of the next (`direction` 1) or previous (−1) sample, or `undefined` if there is none. */
export function stepSample(
	segments: readonly TrendSegment[],
	timeMs: number,
	direction: 1 | -1,
): number | undefined {
	let best: number | undefined;
	for (const segment of segments) {
		const at =
			direction === 1
				? firstAtOrAfter(segment, timeMs + SAME_TIME_MS)
				: firstAtOrAfter(segment, timeMs - SAME_TIME_MS) - 1;
		if (at < 0 || at >= segment.length) continue;
		const time = segment.time(at);
		if (best === undefined || (time - best) * direction < 0) best = time;
	}
	return best;
}
