import { median } from "@sensocto/signals";
import { GAP_INTERVALS } from "../history-limits.ts";

/** Consecutive intervals of a signal. Each ends with one sample, or with a packet whose samples nearly share a time. */
export interface Arrivals {
	readonly ms: number[];
	readonly samples: number[];
}

/** Times in whole ms make intervals differ by this much. No interval within a packet is longer. */
export const ROUNDING_MS = 1.01;

/** Number of intervals on each side that show the usual one. */
export const NEIGHBOURS = 7;

/** Number of intervals on each side that can make up for a late one. */
export const JUDGED_FROM = 64;

/** A longer interval is a pause, and not a late packet. In ms. */
export const MAX_LATE_MS = 2_500;

/**
 * Whether an interval is a gap: more than three times as long as most intervals before it, and as most after it. A device
 * that changes its rate therefore has none. Late packets cause none either, because the other samples are then early.
 *
 * @param expectedGapMs the limit for an interval with fewer than two neighbours
 */
export function isGap(arrivals: Arrivals, index: number, expectedGapMs: number): boolean {
	const all = arrivals.ms;
	const ms = all[index]!;
	const [start, end] = [Math.max(0, index - NEIGHBOURS), Math.min(all.length, index + 1 + NEIGHBOURS)];
	if (end - start < 3) return ms > expectedGapMs;
	const before = countSimilar(all, start, index, ms);
	if (before > NEIGHBOURS / 2) return false;
	const after = countSimilar(all, index + 1, end, ms);
	const isUsual = 2 * before > index - start || 2 * after > end - index - 1;
	if (isUsual && (before + after > 1 || ms <= expectedGapMs)) return false;
	return ms > MAX_LATE_MS || lacksSamples(arrivals, index, start, end);
}

function countSimilar(all: readonly number[], start: number, end: number, ms: number): number {
	let count = 0;
	for (let at = start; at < end; at += 1) if (GAP_INTERVALS * all[at]! >= ms) count += 1;
	return count;
}

function lacksSamples({ ms, samples }: Arrivals, index: number, start: number, end: number): boolean {
	const stepMs = median(ms.slice(start, end).map((each, at) => each / samples[start + at]!));
	let lateMs = ms[index]! - samples[index]! * stepMs;
	for (let at = Math.max(0, index - JUDGED_FROM); at < Math.min(ms.length, index + JUDGED_FROM); at += 1) {
		const earlyMs = samples[at]! * stepMs - ms[at]!;
		if (at !== index && earlyMs > ROUNDING_MS) lateMs -= earlyMs;
	}
	return lateMs > (GAP_INTERVALS - 1) * stepMs;
}
