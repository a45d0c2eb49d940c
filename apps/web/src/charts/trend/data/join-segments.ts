import { between, SAME_TIME_MS, type TrendSegment } from "./trend-segment.ts";

/** A segment, and the range in which it has all samples. It may also have the neighbouring sample on each side. */
export interface LoadedSegment {
	readonly segment: TrendSegment;
	readonly fromMs: number;
	readonly toMs: number;
}

/**
 * Joins overlapping segments into one sequence, oldest first. Where several cover a time, the first in the list is used.
 * A range that none covers is unknown, not empty, so the segment after it is marked as detached.
 */
export function joinSegments(loaded: readonly LoadedSegment[]): TrendSegment[] {
	const edges = [...new Set(loaded.flatMap(({ fromMs, toMs }) => [fromMs, toMs]))].sort((a, b) => a - b);
	const parts: { segment: TrendSegment; fromMs: number; toMs: number }[] = [];
	for (const [index, toMs] of edges.slice(1).entries()) {
		const fromMs = edges[index]!;
		const segment = loaded.find((each) => each.fromMs <= fromMs && toMs <= each.toMs)?.segment;
		if (segment === undefined) continue;
		const last = parts.at(-1);
		if (last?.segment === segment) last.toMs = toMs;
		else parts.push({ segment, fromMs, toMs });
	}
	// Stored times are rounded, so the first live sample may be stored with a slightly earlier time.
	const cuts = parts.map(({ fromMs }) => fromMs - SAME_TIME_MS);
	return parts.map(({ fromMs, segment }, index) => {
		const previous = parts[index - 1];
		const start = previous === undefined ? Number.NEGATIVE_INFINITY : cuts[index]!;
		const own = between(segment, start, cuts[index + 1] ?? Number.POSITIVE_INFINITY);
		return previous !== undefined && previous.toMs < fromMs ? { ...own, isDetached: true } : own;
	});
}
