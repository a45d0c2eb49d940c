import type { TimedInterval } from "./coherence-across-gaps.ts";
import { sum } from "./time-domain.ts";

/** Fewer intervals are not judged. */
const MIN_INTERVALS = 30;
/** A strap rounds a computed interval to 1 ms and to 1/1024 s, so it is at most this far from its formula, in ms. */
const ROUNDING_MS = 1.5;
/** Intervals are computed if this share fits a whole heart rate, and measured ones would do so with at most this probability. */
const COMPUTED = { share: 0.95, maxChance: 0.01 } as const;
/** By how much intervals may exceed the elapsed time: as a share of that time, and for the jitter of timestamps in ms. */
const MAX_EXCESS = { share: 0.05, jitterMs: 3_000 } as const;
/** Intervals that arrive this many times faster than a heart beats were uploaded without their times. */
const UPLOAD_SPEED = 10;

/**
 * Whether intervals can be measurements of each beat. They cannot if they are only 60 000 divided by a whole heart rate,
 * or if they add up to more than the elapsed time, as when a device repeats them.
 */
export function arePlausibleIntervals(intervals: readonly TimedInterval[]): boolean {
	if (intervals.length < MIN_INTERVALS) return true;
	return !areComputed(intervals.map(({ value }) => value)) && !exceedElapsedTime(intervals);
}

/** Whether an interval in ms is 60 000 divided by a heart rate in beats per minute, apart from rounding. */
export const isIntervalOfRate = (interval: number, rate: number): boolean =>
	Math.abs(interval - 60_000 / rate) <= ROUNDING_MS;

function areComputed(values: readonly number[]): boolean {
	const rateOf = (value: number): number => Math.round(60_000 / value);
	const fitting = values.filter((value) => isIntervalOfRate(value, rateOf(value)));
	if (fitting.length < COMPUTED.share * values.length) return false;
	// The intervals of high rates lie so close together that any measured one fits.
	let chance = 1;
	for (const rate of new Set(fitting.map(rateOf)))
		chance *= Math.min(1, (2 * ROUNDING_MS * rate ** 2) / 60_000);
	return chance <= COMPUTED.maxChance;
}

function exceedElapsedTime(intervals: readonly TimedInterval[]): boolean {
	const totalMs = sum(intervals.map(({ value }) => value));
	const repeats = intervals.filter(({ value }, index) => value === intervals[index - 1]?.value).length;
	const elapsedMs = intervals.at(-1)!.to - intervals[0]!.to;
	if (totalMs > UPLOAD_SPEED * elapsedMs) return repeats > intervals.length / 2;
	// The lead of the sum peaks at the end of each packet. Comparing the peaks of both halves cancels the packets' length.
	const peaks = [Number.NEGATIVE_INFINITY, Number.NEGATIVE_INFINITY];
	let sumMs = 0;
	for (const { to, value } of intervals) {
		sumMs += value;
		const half = sumMs <= totalMs / 2 ? 0 : 1;
		peaks[half] = Math.max(peaks[half]!, sumMs - to);
	}
	return peaks[1]! - peaks[0]! > (MAX_EXCESS.share * totalMs) / 2 + MAX_EXCESS.jitterMs;
}
