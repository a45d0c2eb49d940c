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
	return ms > MAX_LATE_MS || lacksSamples(arrivals, index);
}

function countSimilar(all: readonly number[], start: number, end: number, ms: number): number {
	let count = 0;
	for (let at = start; at < end; at += 1) if (GAP_INTERVALS * all[at]! >= ms) count += 1;
	return count;
}

function lacksSamples({ ms, samples }: Arrivals, index: number): boolean {
	const [start, end] = [Math.max(0, index - JUDGED_FROM), Math.min(ms.length, index + JUDGED_FROM)];
	const steps = ms.slice(start, end).map((each, at) => each / samples[start + at]!);
	const nearMs = median(steps.slice(Math.max(0, index - start - NEIGHBOURS), index - start + 1 + NEIGHBOURS));
	// Jitter distorts the median of a few intervals, whereas the distant ones may have another rate.
	const stepMs = median(
		steps.filter((each) => each <= GAP_INTERVALS * nearMs && GAP_INTERVALS * each >= nearMs),
	);
	const earlyMs = (at: number): number => samples[at]! * stepMs - ms[at]!;
	/** Returns the most time that a run of intervals makes up. Its late ones count too, or jitter would add up and hide a loss. */
	const madeUpMs = (from: number, until: number): number => {
		let [runMs, mostMs] = [0, 0];
		for (let at = from; at < until; at += 1) {
			if (Math.abs(earlyMs(at)) > ROUNDING_MS) runMs = Math.max(0, runMs + earlyMs(at));
			mostMs = Math.max(mostMs, runMs);
		}
		return mostMs;
	};
	return -earlyMs(index) - madeUpMs(start, index) - madeUpMs(index + 1, end) > (GAP_INTERVALS - 1) * stepMs;
}
