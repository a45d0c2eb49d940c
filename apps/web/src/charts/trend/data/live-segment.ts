import type { SampleRing } from "../../../stores/streams/sample-ring.ts";
import type { StreamBuffer } from "../../../stores/streams/stream-buffer.ts";
import { between, GAP_INTERVALS, type TrendGap, type TrendSegment } from "./trend-segment.ts";

/** A gap in the received samples is filled from history once it is this old. By then, the samples are stored. */
export const SETTLED_MS = 5_000;

/** A faster signal has too many samples to search for a slower past in each frame. In ms. */
const MIN_SEARCHED_BREAK_MS = GAP_INTERVALS * 100;

/** A live buffer at one moment, and the conversion of its times to those of the history. */
export interface LiveSamples {
	readonly buffer: StreamBuffer;
	/** The stored time of a sample that is measured now. */
	readonly nowMs: number;
	/** Only the buffer's samples after this time are where they were measured. */
	readonly afterMs: number;
	toStored(liveMs: number): number;
}

/**
 * Returns the live buffer as a segment with the history's times. It starts after the last gap that is older than
 * SETTLED_MS, and after the device's clock was set back.
 *
 * The server may have samples that this client missed (lost connection, reduced delivery), so history supplies the
 * earlier part. Samples that are also missing from history remain a gap, with the reason if it is known.
 *
 * @param ring values that were computed from the buffer, to take the place of its own
 */
export function liveSegment(
	{ afterMs, buffer, nowMs, toStored }: LiveSamples,
	intervalMs: number,
	ring: SampleRing = buffer.ring,
): TrendSegment {
	const gaps = buffer.gaps.map(({ from, reason, to }) => ({
		from: toStored(from),
		to: toStored(to),
		reason,
	}));
	const open = gaps.findLastIndex(({ to }) => to < nowMs - SETTLED_MS) + 1;
	const settledMs = buffer.gaps[open - 1]?.to ?? Number.NEGATIVE_INFINITY;
	const start = ring.indexAfter(Math.max(afterMs, settledMs - 0.001));
	return {
		length: ring.length - start,
		stride: ring.stride,
		breakMs: GAP_INTERVALS * intervalMs,
		gaps: gaps.slice(open),
		reasons: gaps.slice(0, open),
		decimated: false,
		samples: ring.length - start,
		time: (index) => toStored(ring.time(start + index)),
		value: (index, component) => ring.value(start + index, component),
	};
}

/**
 * Returns a live segment from where the device has taken on its present rate. Its `breakMs` would turn each earlier interval
 * into a gap, whereas the history judges an interval by those around it.
 */
export function atPresentRate(live: TrendSegment, nowMs: number): TrendSegment {
	if (live.breakMs < MIN_SEARCHED_BREAK_MS) return live;
	const isLong = (index: number): boolean => live.time(index) - live.time(index - 1) > live.breakMs;
	for (let index = live.length - 2; index > 0; index--) {
		const endsSlowRun = isLong(index) && !isLong(index + 1) && (index === 1 || isLong(index - 1));
		if (endsSlowRun && live.time(index) < nowMs - SETTLED_MS)
			return between(live, live.time(index), Number.POSITIVE_INFINITY);
	}
	return live;
}

/** Shifts a segment by `byMs`. */
export function shifted(segment: TrendSegment, byMs: number): TrendSegment {
	if (byMs === 0) return segment;
	const move = (gap: TrendGap): TrendGap => ({ ...gap, from: gap.from + byMs, to: gap.to + byMs });
	return {
		...segment,
		...(segment.heldUntilMs !== undefined && { heldUntilMs: segment.heldUntilMs + byMs }),
		...(segment.reasons && { reasons: segment.reasons.map(move) }),
		gaps: segment.gaps.map(move),
		time: (index) => segment.time(index) + byMs,
	};
}
