import type { SignalStatistics, StatisticsPeriod } from "@sensocto/protocol/schemas";
import { numberText } from "../../text/number-text.ts";
import { reader } from "../../text/reader.ts";
import { shownUnit, toShown } from "../../text/shown-unit.ts";

export type Measure = "mean" | "min" | "max" | "sum" | "integral" | "increase";

/** One measure of all periods, in the user's unit. A missing value is NaN. */
export interface Column {
	readonly title: string;
	readonly values: readonly number[];
	readonly format: (value: number) => string;
}

/** The name of a period, and its marks. */
export interface Row {
	readonly label: string;
	readonly notes: readonly string[];
	/** Whether the period is uncertain or incomplete. */
	readonly isDoubtful: boolean;
	readonly hasReset: boolean;
	/** Whether the period has no value of any measure. */
	readonly isEmpty: boolean;
}

/** A period with less coverage is marked. */
const FULL_COVERAGE = 0.9;

const LABELS: Readonly<Record<SignalStatistics["every"], Intl.DateTimeFormatOptions>> = {
	hour: { month: "short", day: "numeric", hour: "numeric", minute: "2-digit" },
	day: { weekday: "short", month: "short", day: "numeric" },
	month: { year: "numeric", month: "short" },
};

export const measureTitles = (): Record<Measure, string> => ({
	mean: "Mean",
	min: "Minimum",
	max: "Maximum",
	sum: "Sum",
	integral: "Integral",
	increase: "Increase",
});

export function rowsOf({ every, meter, periods }: SignalStatistics): Row[] {
	// A period's start is already in local time.
	const format = new Intl.DateTimeFormat(reader().locale, { ...LABELS[every], timeZone: "UTC" });
	// A meter counts between its readings, so one that sleeps or is read rarely is complete with its usual coverage.
	const coverages = periods.filter(({ count }) => count > 0).map(({ coverage }) => coverage);
	const usual = meter && coverages.length > 2 ? coverages.sort((a, b) => a - b)[coverages.length >> 1]! : 1;
	const isIncomplete = ({ count, coverage }: StatisticsPeriod): boolean =>
		coverage < FULL_COVERAGE * (count > 0 ? usual : 1);
	return periods.map((period) => ({
		label: format.format(Date.parse(`${period.from.slice(0, 19)}Z`)),
		notes: notesOf(period, isIncomplete(period)),
		isDoubtful: period.uncertain === true || isIncomplete(period),
		hasReset: Boolean(period.resets),
		isEmpty: period.count === 0 && period.coverage === 0 && !period.increase && !period.uncertain,
	}));
}

/** Returns the rows with their indexes. Each run of empty periods becomes one row. */
export function collapseEmpty(rows: readonly Row[]): [index: number, row: Row][] {
	const collapsed: [number, Row][] = [];
	for (const [index, row] of rows.entries()) {
		const last = collapsed.at(-1);
		if (row.isEmpty && last?.[1].isEmpty)
			last[1] = { ...row, label: [rows[last[0]]!.label, row.label].join(" – ") };
		else collapsed.push([index, row]);
	}
	return collapsed;
}

export function columnOf(
	{ periods, unit }: SignalStatistics,
	measure: Measure,
	hasFixedUnit = false,
): Column {
	// A conversion with an offset, as from °C to °F, does not apply to totals.
	const isTotal = measure === "sum" || measure === "integral" || measure === "increase";
	const preferred = shownUnit(unit ?? "");
	const isAsStored = hasFixedUnit || (isTotal && preferred.offset !== 0);
	const shown = isAsStored ? { scale: 1, offset: 0, unit: unit ?? "" } : preferred;
	const symbol = measure === "integral" ? timesHours(shown.unit) : shown.unit;
	const values = periods.map((period) => toShown(shown, period[measure] ?? Number.NaN));
	// The mean and the extremes are side by side, so they share their decimals.
	const levels = periods.flatMap(({ max, mean, min }) => [mean, min, max]);
	const typical = isTotal ? values : levels.map((level) => toShown(shown, level ?? Number.NaN));
	const digits = decimalsOf(typical.filter(Number.isFinite));
	const title = measureTitles()[measure];
	return {
		values,
		title: symbol ? `${title} (${symbol})` : title,
		format: (value) => numberText(value, digits),
	};
}

/** Returns the decimals that show three digits of the median, and at least one unless all values are integers. */
function decimalsOf(values: readonly number[]): number {
	if (values.every(Number.isInteger)) return 0;
	const sizes = values.filter(Boolean).map(Math.abs);
	const median = sizes.sort((a, b) => a - b)[sizes.length >> 1]!;
	return Math.min(8, Math.max(1, 2 - Math.floor(Math.log10(median))));
}

function timesHours(unit: string): string {
	if (unit.endsWith("/h")) return unit.slice(0, -2);
	return /^([mkM]?[WA])?$/.test(unit) ? `${unit}h` : `${unit}·h`;
}

function notesOf({ count, coverage, resets, uncertain }: StatisticsPeriod, isIncomplete: boolean): string[] {
	const notes: string[] = [];
	if (uncertain) notes.push("Uncertain");
	if (resets) notes.push(resets === 1 ? "Meter reset" : `Meter reset ${resets} times`);
	if (count === 0 && coverage === 0) notes.push("No data");
	else if (isIncomplete) notes.push(`Coverage ${Math.floor(100 * coverage)} %`);
	return notes;
}
