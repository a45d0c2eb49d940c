import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import { elapsedText, tickText } from "./time-text.ts";
import type { TimeRange } from "./trend-axis.svelte.ts";

/** A labelled time on the axis. */
export interface TimeTick {
	readonly atMs: number;
	readonly text: string;
}

const MONTH_MS = 30 * DAY_MS;

const STEPS_MS: readonly number[] = [
	...[1, 2, 5, 10, 20, 50, 100, 200, 500],
	...[1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800].map((seconds) => seconds * 1_000),
	...[1, 2, 3, 6, 12, 24, 48, 96, 168, 336].map((hours) => hours * HOUR_MS),
	...[1, 2, 3, 6, 12, 24, 60, 120].map((months) => months * MONTH_MS),
];

/** Space for a label, in CSS pixels. A fraction of a second needs more. */
const CLOCK_LABEL_PX = 76;
const ELAPSED_LABEL_PX = 56;
const FRACTION_PX = 28;

/** On an axis below this width, the labels of minutes, hours and days are closer together, so that it has several. */
const NARROW = { axisPx: 400, labelPx: 54 } as const;

/** Returns ticks at round times: since `originMs` if it is given, and otherwise in the local calendar. */
export function timeTicks(range: TimeRange, widthPx: number, originMs: number | undefined): TimeTick[] {
	const pixelMs = (range.toMs - range.fromMs) / Math.max(1, widthPx);
	const labelPx = originMs === undefined ? CLOCK_LABEL_PX : ELAPSED_LABEL_PX;
	const isShort = (ms: number): boolean => widthPx < NARROW.axisPx && ms >= 60_000 && ms < MONTH_MS;
	const fits = (ms: number): boolean =>
		ms / pixelMs >= (isShort(ms) ? NARROW.labelPx : labelPx + (ms < 1_000 ? FRACTION_PX : 0));
	const stepMs = STEPS_MS.find(fits) ?? 240 * MONTH_MS;
	if (originMs !== undefined)
		return multiples(range, stepMs, originMs).map((atMs) => ({
			atMs,
			text: elapsedText(atMs - originMs, stepMs),
		}));
	const times =
		stepMs <= HOUR_MS ? multiples(range, stepMs, zoneMs(range.fromMs)) : calendarTimes(range, stepMs);
	return times.map((atMs) => ({ atMs, text: tickText(atMs, stepMs) }));
}

/** Returns UTC minus the local time. */
const zoneMs = (timeMs: number): number => new Date(timeMs).getTimezoneOffset() * 60_000;

function multiples({ fromMs, toMs }: TimeRange, stepMs: number, originMs: number): number[] {
	const first = Math.ceil((fromMs - originMs) / stepMs);
	const length = Math.floor((toMs - originMs) / stepMs) - first + 1;
	return Array.from({ length }, (_, index) => originMs + (first + index) * stepMs);
}

/** Counts local hours or months since 1970, because days and months vary in length. */
function calendarTimes({ fromMs, toMs }: TimeRange, stepMs: number): number[] {
	const isMonthly = stepMs >= MONTH_MS;
	const step = stepMs / (isMonthly ? MONTH_MS : HOUR_MS);
	const start = isMonthly ? 12 * (new Date(fromMs).getFullYear() - 1970) : (fromMs - DAY_MS) / HOUR_MS;
	const times: number[] = [];
	for (let count = Math.floor(start / step) * step; ; count += step) {
		const atMs = (isMonthly ? new Date(1970, count) : new Date(1970, 0, 1, count)).getTime();
		if (!(atMs <= toMs)) return times;
		if (atMs >= fromMs) times.push(atMs);
	}
}
