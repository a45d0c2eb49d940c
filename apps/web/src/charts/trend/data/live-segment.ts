import type { SampleRing } from "../../../stores/streams/sample-ring.ts";
import type { StreamBuffer } from "../../../stores/streams/stream-buffer.ts";
import { GAP_INTERVALS, type TrendGap, type TrendSegment } from "./trend-segment.ts";

/** A gap in the received samples is filled from history once it is this old. By then, the samples are stored. */
export const SETTLED_MS = 5_000;

/**
 * Returns the live buffer as a segment in server time, starting after the last gap that is older than SETTLED_MS.
 *
 * The server may have samples that this client missed (lost connection, reduced delivery), so history supplies the
 * earlier part. Samples that are also missing from history remain a gap, with the reason if it is known.
 *
 * @param ring values that were computed from the buffer, to take the place of its own
 */
export function liveSegment(
	buffer: StreamBuffer,
	intervalMs: number,
	serverNowMs: number,
	ring: SampleRing = buffer.ring,
): TrendSegment {
	const { offsetMs, gaps } = buffer;
	const settled = gaps.findLast((gap) => gap.to + offsetMs < serverNowMs - SETTLED_MS);
	const serverGaps = gaps.map((gap) => ({
		from: gap.from + offsetMs,
		to: gap.to + offsetMs,
		reason: gap.reason,
	}));
	const open = settled ? gaps.indexOf(settled) + 1 : 0;
	const start = settled ? ring.indexAfter(settled.to - 0.001) : 0;
	return {
		length: ring.length - start,
		stride: ring.stride,
		breakMs: GAP_INTERVALS * intervalMs,
		gaps: serverGaps.slice(open),
		reasons: serverGaps.slice(0, open),
		decimated: false,
		samples: ring.length - start,
		time: (index) => ring.time(start + index) + offsetMs,
		value: (index, component) => ring.value(start + index, component),
	};
}

/** Shifts a segment by `byMs`, to convert device time to server time. */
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
