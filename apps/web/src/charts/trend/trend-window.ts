import { DAY_MS, HOUR_MS } from "@sensocto/protocol";

/** Preset window lengths on pages with history: 10 s, 1 min, 5 min, 1 h, 24 h. Zooming gives other lengths. */
export const TREND_WINDOWS: readonly number[] = [10_000, 60_000, 300_000, HOUR_MS, DAY_MS];

/** Zoom limits: the minimum and maximum window length. */
export const MIN_WINDOW_MS = 1_000;
export const MAX_WINDOW_MS = 2 * 366 * DAY_MS;

/** Whether pages with history can show a window of this length. */
export function isTrendWindow(ms: number): boolean {
	return Number.isSafeInteger(ms) && ms >= MIN_WINDOW_MS && ms <= MAX_WINDOW_MS;
}

/** Returns a window length that suits the fastest of the given sample intervals. */
export function defaultWindow(intervalsMs: readonly number[]): number {
	const fastest = Math.min(...intervalsMs, Number.POSITIVE_INFINITY);
	if (fastest <= 50) return 10_000;
	if (fastest <= 2_000) return 60_000;
	// Events have no rate, and report an interval of one day.
	if (fastest > 90_000 && fastest < DAY_MS) return DAY_MS;
	return fastest <= 10_000 ? 300_000 : HOUR_MS;
}
