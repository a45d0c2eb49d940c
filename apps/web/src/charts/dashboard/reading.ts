import { roundStep } from "../chart-scale.ts";
import type { ValueRange } from "../trend/data/settled-range.ts";
import { decimalsInView } from "../trend/value-scale.ts";

/** The number that a lane shows. */
export interface Reading {
	/** NaN if there is none. */
	readonly value: number;
	readonly decimals: number;
	readonly unit: string;
	/** Replaces the number, such as "open" for a door. */
	readonly text?: string | undefined;
	/** The time since its sample, in ms. */
	readonly ageMs?: number | undefined;
	readonly isOverdue?: boolean;
	/** A remark below the number, such as the time of the cursor. */
	readonly note?: string | undefined;
}

/** The line of an alarm, and the side on which a value raises it. */
export interface AlarmLine {
	readonly side: "above" | "below";
	readonly value: number;
}

/** The values of a time range. Null breaks the line. */
export type Values = readonly (number | null | undefined)[];

/** The props that the displays of one number share. */
export interface NumberProps {
	reading: Reading;
	/** The colour token of the signal. */
	token?: string;
	alarms?: readonly AlarmLine[];
}

/** The significant digits up to which a large number has decimals. It gets more only if it varies little. */
const DIGITS = { usual: 3, most: 5 } as const;

/** Returns the lowest and the highest finite value. */
export function extentOf(values: Values): ValueRange | undefined {
	let [low, high] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
	for (const value of values) {
		if (typeof value !== "number" || !Number.isFinite(value)) continue;
		low = Math.min(low, value);
		high = Math.max(high, value);
	}
	return low <= high ? [low, high] : undefined;
}

/** Returns the decimals for a large number: no more than were measured, and enough to show how the values vary. */
export function decimalsOf(values: Values): number {
	const extent = extentOf(values);
	const size = extent ? Math.max(Math.abs(extent[0]), Math.abs(extent[1])) : 0;
	if (extent === undefined || size === 0) return 0;
	const span = extent[1] - extent[0];
	const decimalsFor = (digits: number): number => digits - 1 - Math.floor(Math.log10(size));
	const varying = span > 0 ? Math.min(decimalsFor(DIGITS.most), Math.ceil(-Math.log10(span / 10))) : 0;
	const finite = values.filter(Number.isFinite);
	return Math.min(decimalsInView([finite], extent, span), Math.max(0, varying, decimalsFor(DIGITS.usual)));
}

/** Returns the number as it is shown. `toFixed` would round 1.005 down, whereas `Intl` shows 1.01. */
export function shownNumber({ decimals, value }: Reading): number {
	const maximumFractionDigits = Math.min(20, decimals);
	return Number(value.toLocaleString("en", { maximumFractionDigits, useGrouping: false }));
}

/** Returns the line that a reading is beyond. "30.0" is not above 30, whatever its further digits. */
export function crossedLine(reading: Reading, alarms: readonly AlarmLine[]): AlarmLine | undefined {
	if (alarms.length === 0) return undefined;
	const shown = shownNumber(reading);
	const crossed = alarms.filter(({ side, value }) => (side === "above" ? shown > value : shown < value));
	return crossed.sort((a, b) => Math.abs(a.value - shown) - Math.abs(b.value - shown))[0];
}

/** Returns the colour of a reading, which is `token` unless it is overdue or beyond an alarm's line. */
export function colorOf(reading: Reading, alarms: readonly AlarmLine[], token: string): string {
	if (reading.isOverdue) return "var(--stale)";
	if (crossedLine(reading, alarms)) return "var(--crit)";
	// The last colour of the palette is a grey, which would look overdue.
	return `var(${token === "--s10" ? "--s1" : token})`;
}

/**
 * Returns the scale of a gauge or a bar. A missing limit is that of `usual` if the values lie within it, and otherwise a round
 * number beyond them.
 *
 * @param values the values in view, and the lines of the alarms
 */
export function scaleOf(
	low: number | null,
	high: number | null,
	values: Values,
	usual?: ValueRange,
): ValueRange {
	if (low !== null && high !== null && low < high) return [low, high];
	const [min, max] = extentOf([...values, low, high]) ?? usual ?? [0, 1];
	const [from, to] = usual && usual[0] <= min && max <= usual[1] ? usual : roundRange(min, max);
	const ends: ValueRange = [low ?? from, high ?? to];
	if (ends[0] < ends[1]) return ends;
	return low === null ? [ends[1] - (to - from), ends[1]] : [low, low + (to - from)];
}

/** A scale starts at zero, unless the values would then use less than a tenth of it. */
function roundRange(min: number, max: number): ValueRange {
	const size = Math.max(Math.abs(min), Math.abs(max)) || 1;
	const isNarrow = max > min && max - min < size / 10;
	const [from, to] = isNarrow ? [min, max] : [Math.min(0, min), Math.max(0, max) || (min < 0 ? 0 : 1)];
	const step = roundStep((to - from) / 4);
	return [Math.floor(from / step) * step, Math.ceil(to / step) * step];
}

/** Returns the position of a value on a scale, from 0 to 1. */
export const shareOf = (value: number, [low, high]: ValueRange): number =>
	Math.min(1, Math.max(0, (value - low) / (high - low)));

/** Returns the part of a scale from zero, or the end that is nearest to it, to a reading. */
export function filledPart(reading: Reading, scale: ValueRange): [from: number, to: number] | undefined {
	if (!Number.isFinite(reading.value)) return undefined;
	const ends = [shareOf(0, scale), shareOf(shownNumber(reading), scale)];
	return [Math.min(...ends), Math.max(...ends)];
}
