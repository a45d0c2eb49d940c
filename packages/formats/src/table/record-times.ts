import type { JsonRecord } from "@sensocto/protocol";
import { applyTime } from "../recipe/apply-time.ts";
import { isTimeName, TIME_COMPONENTS } from "../recipe/names.ts";
import type { Recipe } from "../recipe/recipe.ts";
import { Reading } from "../recording/recording.ts";
import { isUnreadable } from "../recording/unreadable.ts";
import type { TableSample } from "./table-layout.ts";
import { readPreamble } from "./table-preamble.ts";
import { recipeOfStamps } from "./table-recipe.ts";
import { findTimeColumn, type TimeColumn } from "./time-column.ts";

/** The dates in a list of records. */
export interface RecordTimes {
	readonly time: NonNullable<Recipe["time"]>;
	/** The dates of the first records, in ms since 1970. */
	readonly dates: readonly number[];
	/** Whether they state their zone. */
	readonly isExact: boolean;
}

/** Number of records and fields, and of characters per value, that are examined. */
const SAMPLE = { records: 100, fields: 100, length: 64 };

/** Other dates in a message often describe its device, so only these fields are candidates. */
const mayBeTime = (name: string): boolean =>
	isTimeName(name.slice(0, SAMPLE.length)) || TIME_COMPONENTS.some(([title]) => title.test(name));

const cellOf = (value: unknown): string =>
	typeof value === "object" || value === undefined ? "" : String(value).slice(0, SAMPLE.length);

/** Finds the dates of records as in the rows of a file. A message has no preview, so a guessed notation does not count. */
export function findRecordTimes(records: readonly JsonRecord[]): RecordTimes | undefined {
	const names = Object.keys(records[0] ?? {})
		.slice(0, SAMPLE.fields)
		.filter(mayBeTime);
	if (names.length === 0) return undefined;
	const rows = records.slice(0, SAMPLE.records).map((record) => names.map((name) => cellOf(record[name])));
	const reading = new Reading(0);
	const found = timeColumnIn(names, rows, reading, true);
	if (found === null || found.isRelative || found.stamps.kind !== "field") return undefined;
	found.noteAssumptions();
	const reasons = new Set(reading.notes.map(({ reason }) => reason));
	if (reasons.has("time_unit_assumed") || reasons.has("date_order_assumed")) return undefined;
	const { zone } = found.stamps.field;
	const time = { ...recipeOfStamps(found.stamps, names), ...(zone !== "UTC" && { zone }) };
	const texts = rows.map((row) => (name: string) => row[names.indexOf(name)]);
	const dates = applyTime(time, texts, { arrived: 0 }) as number[];
	return Number.isNaN(dates[0]) ? undefined : { time, dates, isExact: !reasons.has("zone_assumed") };
}

/**
 * Returns the time that a file with these rows would have, if it differs in every row. It is undefined if a text varies,
 * because the rows may then be different things that were measured at one time.
 */
export function findVaryingTime(records: readonly JsonRecord[], arrived: number): Recipe["time"] {
	const names = Object.keys(records[0] ?? {}).slice(0, SAMPLE.fields);
	const rows = records.slice(0, SAMPLE.records).map((record) => names.map((name) => cellOf(record[name])));
	const found = timeColumnIn(names, rows, new Reading(arrived), false);
	const time = found === null ? undefined : datedTime(found, names);
	const isLabel = (name: string, at: number): boolean =>
		!time?.fields?.includes(name) && rows.some((row) => row[at] !== rows[0]![at] && /^\p{L}/u.test(row[at]!));
	if (time === undefined || names.some(isLabel)) return undefined;
	const texts = rows.map((row) => (name: string) => row[names.indexOf(name)]);
	const dates = applyTime(time, texts, { arrived });
	return dates.every(Number.isFinite) && new Set(dates).size === rows.length ? time : undefined;
}

/** Returns the recipe for a column of dates, or for elapsed times beside their start. */
function datedTime({ isRelative, stamps }: TimeColumn, names: readonly string[]): Recipe["time"] {
	if (stamps.kind === "sample numbers" || isRelative) return undefined;
	if (stamps.kind === "field") return recipeOfStamps(stamps, names);
	const parts = stamps.kind === "aligned" ? [stamps.calendar, stamps.device] : [stamps.date, stamps.time];
	const [start, elapsed] = parts.map((field) => recipeOfStamps({ kind: "field", field }, names));
	return elapsed!.format === "elapsed" && start!.fields!.length === 1
		? { ...elapsed, start_field: start!.fields![0] }
		: undefined;
}

/** Returns null if there is no time column, or if its dates are ambiguous. */
function timeColumnIn(
	names: string[],
	rows: string[][],
	reading: Reading,
	isMessage: boolean,
): TimeColumn | null {
	const sample: TableSample = {
		names: names.map((name) => name.replace(/(?<=[a-z])(?=[A-Z])/g, " ")),
		rows,
		reading,
		file: "",
		chosen: {},
		head: { ...readPreamble([]), isMessage },
		units: names.map(() => null),
		column: (index) => rows.map((row) => row[index]!).filter(Boolean),
		number: (cell) => (cell === "" || Number.isNaN(Number(cell)) ? undefined : Number(cell)),
	};
	try {
		return findTimeColumn(sample);
	} catch (error) {
		if (isUnreadable(error)) return null;
		throw error;
	}
}
