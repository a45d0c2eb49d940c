import { numberText } from "../../text/number-text.ts";
import { roundStep } from "../chart-scale.ts";
import type { ValueRange } from "./data/settled-range.ts";
import type { TimeRange } from "./trend-axis.svelte.ts";

/** The values of one line. Null breaks the line, and undefined skips a point of another line. */
type Row = readonly (number | null | undefined)[];

/** Values with at most this many significant digits are shown as they were measured. */
const EXACT_DIGITS = 6;

/** Other values are rounded to this share of the span in view, which is less than a pixel. */
const RESOLUTION = 1e-3;

/** With more decimals than this, a number is shown with an exponent. */
const MAX_DECIMALS = 8;

/** Returns the lowest and highest value that shapes the lines in a window, if there is one. */
export function extentInView(
	x: readonly number[],
	rows: readonly Row[],
	window: TimeRange,
): ValueRange | undefined {
	let low = Number.POSITIVE_INFINITY;
	let high = Number.NEGATIVE_INFINITY;
	for (const row of rows) {
		let previous: number | null = null;
		let previousMs = 0;
		for (let index = 0; index < row.length && previousMs < window.toMs; index++) {
			const value = row[index];
			if (value === undefined) continue;
			const atMs = x[index]!;
			// A point outside the window counts only if a line leads from it into the window.
			const isDrawn = atMs >= window.fromMs && (previous !== null || atMs <= window.toMs);
			if (value !== null && isDrawn) {
				low = Math.min(low, value, previous ?? value);
				high = Math.max(high, value, previous ?? value);
			}
			previous = value;
			previousMs = atMs;
		}
	}
	return low <= high ? [low, high] : undefined;
}

/**
 * Returns the decimals with which any two values that look different on an axis of `span` also read differently.
 *
 * @param isDecimated whether the rows have only extremes, which can be rounder than the samples between them
 */
export function decimalsInView(
	rows: readonly Row[],
	[low, high]: ValueRange,
	span: number,
	isDecimated = false,
): number {
	const size = Math.max(Math.abs(low), Math.abs(high));
	if (size === 0) return 0;
	const resolved = Math.max(0, Math.ceil(-Math.log10((span || size) * RESOLUTION)));
	// A constant value, such as a meter's reading, has no noise whose digits would have to be hidden.
	const significant = low === high ? 2 * EXACT_DIGITS : EXACT_DIGITS;
	const limit = Math.max(resolved, significant - 1 - Math.floor(Math.log10(size)));
	let decimals = 0;
	let scale = 1;
	for (const row of rows) {
		for (const value of row) {
			while (typeof value === "number" && !isRound(value, scale)) {
				if (decimals === limit) return resolved;
				decimals++;
				scale *= 10;
			}
		}
	}
	return isDecimated && span > 0 ? Math.max(decimals, resolved) : decimals;
}

/** Whether a value is a multiple of 1 / `scale`, but for the error of a 32-bit float or of a unit's conversion. */
function isRound(value: number, scale: number): boolean {
	const rounded = Math.round(value * scale) / scale;
	return Math.fround(rounded) === value || Math.abs(rounded - value) <= Math.abs(value) * 1e-14;
}

/** Formats a reading with a number of decimals, or with an exponent if it would be too long. */
export function readingText(value: number, decimals: number): string {
	if (value === 0 || !Number.isFinite(value))
		return numberText(value, decimals > MAX_DECIMALS ? 0 : decimals);
	const exponent = Math.floor(Math.log10(Math.abs(value)));
	if (decimals <= MAX_DECIMALS && exponent < 15) return numberText(value, decimals);
	const digits = Math.min(MAX_DECIMALS, Math.max(0, decimals + exponent));
	return `${numberText(value / 10 ** exponent, digits)}e${exponent}`;
}

/** Returns a range of a given span around the mean of some rows. It stays while the mean is in its middle third. */
export function centredRange(
	previous: ValueRange | undefined,
	rows: readonly Row[],
	span: number,
): ValueRange {
	const values = rows.flatMap((row) => row.filter((value) => typeof value === "number"));
	const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
	const before = previous && (previous[0] + previous[1]) / 2;
	const middle = before !== undefined && Math.abs(mean - before) < span / 6 ? before : mean;
	return [middle - span / 2, middle + span / 2];
}

/** Returns the decimal logarithms of a row. A value that has none breaks the line. */
export function logarithmsOf(row: Row): (number | null | undefined)[] {
	return row.map((value) => {
		if (typeof value !== "number") return value;
		return value > 0 ? Math.log10(value) : null;
	});
}

/** Returns the ticks of a range of logarithms: powers of ten if it has two, and otherwise round values. */
export function logTicks([low, high]: ValueRange, count: number): { value: number; text: string }[] {
	const first = Math.ceil(low);
	const decades = Math.floor(high) - first;
	if (decades < 1) {
		const ticks = axisTicks([10 ** low, 10 ** high], count);
		return ticks.map(({ text, value }) => ({ text, value: Math.log10(value) }));
	}
	const step = Math.ceil(decades / Math.max(1, count));
	return Array.from({ length: Math.floor(decades / step) + 1 }, (_, index) => {
		const value = first + index * step;
		return { value, text: Math.abs(value) > 4 ? `1e${value}` : numberText(10 ** value, Math.max(0, -value)) };
	});
}

/** Returns at least two round values of a range with their labels, and at most about `count`. */
export function axisTicks([low, high]: ValueRange, count: number): { value: number; text: string }[] {
	const countAt = (step: number): number => Math.floor(high / step) - Math.ceil(low / step) + 1;
	if (!Number.isFinite(Math.log10(high - low))) return [];
	const wide = roundStep((high - low) / Math.max(2, count));
	const step = countAt(wide) >= 2 ? wide : roundStep(wide / 2.6);
	const decimals = Math.max(0, -Math.floor(Math.log10(step) + 1e-9));
	const values = Array.from({ length: countAt(step) }, (_, index) => (Math.ceil(low / step) + index) * step);
	const shown = step === wide ? values : values.filter((_, index) => index % (values.length - 1) === 0);
	return shown.map((value) => ({ value, text: readingText(value, decimals).replace("-", "−") }));
}
