import { DAY_MS, HOUR_MS, VIEW_LIMITS, WEEK_MS } from "@sensocto/protocol";
import type { TimeRange } from "./trend-axis.svelte.ts";

/** Preset window lengths on pages with history: 10 s, 1 min, 5 min, 1 h, 24 h, 7 d, 30 d. Zooming gives other lengths. */
export const TREND_WINDOWS: readonly number[] = [
	10_000,
	60_000,
	300_000,
	HOUR_MS,
	DAY_MS,
	WEEK_MS,
	30 * DAY_MS,
];

/** Returns a window length that suits the fastest of the given sample intervals. */
export function defaultWindow(intervalsMs: readonly number[]): number {
	const fastest = Math.min(...intervalsMs, Number.POSITIVE_INFINITY);
	if (fastest <= 50) return 10_000;
	if (fastest <= 2_000) return 60_000;
	// Events have no rate, and report an interval of one day.
	if (fastest > 90_000 && fastest < DAY_MS) return DAY_MS;
	return fastest <= 10_000 ? 300_000 : HOUR_MS;
}

/** Returns the window for a range. Its length is limited around its centre, and it lies within the bounds. */
export function fittedWindow(
	range: TimeRange,
	bounds: TimeRange | undefined,
): { toMs: number; windowMs: number } {
	const { fromMs: first, toMs: last } = bounds ?? { fromMs: 0, toMs: Number.POSITIVE_INFINITY };
	const lengthMs = Math.min(range.toMs - range.fromMs, last - first, VIEW_LIMITS.maxWindowMs);
	const windowMs = Math.round(Math.max(VIEW_LIMITS.minWindowMs, lengthMs));
	const toMs = (range.fromMs + range.toMs + windowMs) / 2;
	return { toMs: Math.max(first + windowMs, Math.min(last, toMs)), windowMs };
}

/** Returns a range that is `byMs` later. */
export function shiftedRange({ fromMs, toMs }: TimeRange, byMs: number): TimeRange {
	return { fromMs: fromMs + byMs, toMs: toMs + byMs };
}
