import type { LocalClock } from "../local-clock.ts";
import type { ReadOptions, TimeUnit } from "../recording.ts";
import { mostly } from "./cells.ts";
import {
	CLOCK,
	clockReader,
	NAMED_MONTH,
	namedMonthReader,
	type ReadTime,
	YEAR_FIRST,
	YEAR_LAST,
	yearFirstReader,
	yearLastReader,
} from "./date-cells.ts";

/** How the cells of a time column are read. */
export interface TimeCells {
	/** Into ms since 1970, or since the begin of the recording; to be called row by row. */
	readonly read: ReadTime;
	/** Local times name no zone; relative ones count from the begin of the recording. */
	readonly kind: "exact" | "local" | "relative";
	/** Of times that are numbers or have no date: what their last whole digit counts. */
	readonly unit?: TimeUnit;
	/** What neither the table nor a person has said. */
	readonly assumed?: "unit" | "month first";
}

/** Why a column's times cannot be read. */
export type TimeProblem = { readonly ambiguous: string };

/** What is known of a column beside its cells. */
export interface TimeContext {
	readonly clock: LocalClock;
	readonly name: string;
	readonly unit: string | null;
	readonly options: ReadOptions;
	/** Reads a number as this table writes them. */
	readonly number: (cell: string) => number;
}

/** Units in which a time column may count, with their length in ns and the words for them in titles. */
const UNITS: Readonly<Record<TimeUnit, { readonly ns: number; readonly word: RegExp }>> = {
	ns: { ns: 1, word: /^(?:ns|nanos(?:econds)?)$/i },
	us: { ns: 1e3, word: /^(?:[uµ]s|micros(?:econds)?)$/i },
	ms: { ns: 1e6, word: /^(?:ms(?:ec)?|millis(?:econds|ekunden)?)$/i },
	s: { ns: 1e9, word: /^(?:s|secs?|seconds?|sekunden)$/i },
	min: { ns: 6e10, word: /^(?:min|minute[ns])$/i },
	h: { ns: 3.6e12, word: /^(?:h|hours|stunden)$/i },
	d: { ns: 8.64e13, word: /^(?:days|tage)$/i },
};

/** Numbers count since 1970 when they would be of 1980 or later then, in ms. */
const MIN_EPOCH_MS = 3.15e11;

/** Below this a number in a column of ms is rather a board's time since its start than seconds since 1970. */
const MAX_UPTIME_MS = 1e9;

/** Days since 1899-12-30 as spreadsheets count them, of the years 1980 to 2150. */
const SPREADSHEET = { from: 29_221, to: 91_680, begin: Date.UTC(1899, 11, 30) };

/** A date, or date and time, of digits alone. */
const COMPACT = /^(?:19[7-9]|20\d)\d(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])(?:[0-2]\d(?:[0-5]\d){1,2})?$/;

/** A column's name says that its numbers are times. */
export const TIME_NAME =
	/(^|[^a-z])(time|timestamp|ts|date|datetime|zeit|zeitstempel|uhrzeit|datum|temps|hora|fecha|unix|epoch|elapsed)([^a-z]|$)|timestamp|^t(_[mun]?s)?$|^time|^(seconds?|sekunden|(milli|micro)s(econds)?|ms|s|sec)$/i;

const DATE_NAME = /date|datum|fecha/i;

/**
 * Finds out how a column gives times, by its first cells; a few of them may be none.
 *
 * @returns undefined when it gives no times
 */
export function timeCellsOf(
	column: readonly string[],
	context: TimeContext,
): TimeCells | TimeProblem | undefined {
	const { clock, name, number, options } = context;
	const cells = column.map((cell) => cell.trim());
	const matches = (pattern: RegExp) =>
		mostly(cells, (cell) => pattern.test(cell))?.map((cell) => pattern.exec(cell)!);
	const isCompact = TIME_NAME.test(name) && unitOf(context) === undefined && matches(COMPACT) !== undefined;
	const numbers = mostly(cells.map(number), Number.isFinite);
	if (numbers !== undefined && !isCompact)
		return epochTimes(numbers, context) ?? countedTimes(numbers, context);
	const yearFirst = matches(YEAR_FIRST);
	if (yearFirst !== undefined)
		return { read: yearFirstReader(clock), kind: yearFirst.every((parts) => parts[9]) ? "exact" : "local" };
	const yearLast = matches(YEAR_LAST);
	if (yearLast !== undefined) return dates(yearLast, clock, options.dateOrder);
	if (matches(NAMED_MONTH) !== undefined) return { read: namedMonthReader(clock), kind: "local" };
	const clocks = matches(CLOCK);
	return clocks && clockTimes(clocks, options.timeUnit);
}

/** The unit that a title names, as `time [ms]`, `time_ms` and `timeMs` do; else the one that was chosen. */
function unitOf({ name, options, unit }: TimeContext): TimeUnit | undefined {
	const words = unit === null ? name.split(/\P{L}+|(?<=\p{Ll})(?=\p{Lu})/u) : [unit];
	const isNamed = (each: TimeUnit): boolean => words.some((word) => UNITS[each].word.test(word));
	return (Object.keys(UNITS) as TimeUnit[]).find(isNamed) ?? options.timeUnit;
}

/** Multiplies or divides by whole numbers only, which keeps whole results exact. */
function toMs(unit: TimeUnit): (count: number) => number {
	const { ns } = UNITS[unit];
	return ns < 1e6 ? (count) => count / (1e6 / ns) : (count) => count * (ns / 1e6);
}

function epochTimes(numbers: readonly number[], context: TimeContext): TimeCells | undefined {
	const middle = median(numbers);
	const unit = (["ns", "us", "ms", "s"] as const).find((each) => toMs(each)(middle) >= MIN_EPOCH_MS);
	if (unit === undefined) return undefined;
	// Titles say ms of what are seconds since 1970 often enough; a finer unit than that is believed.
	const stated = unitOf(context) ?? unit;
	if (UNITS[stated].ns < UNITS[unit].ns && (stated !== "ms" || middle < MAX_UPTIME_MS)) return undefined;
	const ascends = numbers.length > 1 && steps(numbers).every((step) => step >= 0);
	if (!ascends && !TIME_NAME.test(context.name)) return undefined;
	const inMs = toMs(unit);
	const read: ReadTime = (cell) => {
		const time = inMs(context.number(cell));
		// A clock that is not set yet counts from 1970, and two rows that ran together are of no year.
		return time > MIN_EPOCH_MS / 10 && time < MIN_EPOCH_MS * 100 ? time : Number.NaN;
	};
	return { read, kind: "exact", unit };
}

/** Numbers of any size are times only where the title says so. */
function countedTimes(numbers: readonly number[], context: TimeContext): TimeCells | undefined {
	const { clock, name, number } = context;
	if (!TIME_NAME.test(name)) return undefined;
	const mayBeDays = numbers.every((value) => value >= SPREADSHEET.from && value < SPREADSHEET.to);
	const stated = mayBeDays && DATE_NAME.test(name) ? "d" : unitOf(context);
	// Whole numbers in steps of one count seconds; milliseconds come in greater steps.
	const isMillis = numbers.every(Number.isInteger) && median(steps(numbers)) > 1;
	const unit = stated ?? (isMillis ? "ms" : mayBeDays ? "d" : "s");
	const facts = { unit, ...(stated === undefined && { assumed: "unit" as const }) };
	const inMs = toMs(unit);
	if (unit !== "d" || !mayBeDays) return { read: (cell) => inMs(number(cell)), kind: "relative", ...facts };
	// Spreadsheets round to about a microsecond.
	const read: ReadTime = (cell) =>
		clock.toUtc(Math.round((SPREADSHEET.begin + inMs(number(cell))) * 100) / 100);
	return { read, kind: "local", ...facts };
}

const steps = (numbers: readonly number[]): number[] =>
	numbers.slice(1).map((value, index) => value - numbers[index]!);

const median = (numbers: readonly number[]): number =>
	numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)] ?? 0;

function dates(
	cells: readonly RegExpExecArray[],
	clock: LocalClock,
	chosen: ReadOptions["dateOrder"],
): TimeCells | TimeProblem {
	const firstIsDay =
		cells.every(([, , mark]) => mark === ".") || cells.some(([, first]) => Number(first) > 12);
	const secondIsDay = cells.some(([, , , second]) => Number(second) > 12);
	const order = firstIsDay ? "day" : secondIsDay ? "month" : chosen;
	if (order !== undefined) return { read: yearLastReader(clock, order), kind: "local" };
	// Most who write AM and PM put the month first.
	if (cells.some((parts) => parts[9]))
		return { read: yearLastReader(clock, "month"), kind: "local", assumed: "month first" };
	return { ambiguous: cells[0]![0] };
}

/** `12:34` may be hours and minutes, or minutes and seconds; `12:34.5` is the latter. */
function clockTimes(cells: readonly RegExpExecArray[], chosen: TimeUnit | undefined): TimeCells {
	if (cells.some(([, , , seconds, , half]) => seconds ?? half))
		return { read: clockReader(false), kind: "relative" };
	const stated = cells.some((parts) => parts[4]) ? "s" : chosen;
	if (stated !== undefined) return { read: clockReader(stated === "s"), kind: "relative" };
	return { read: clockReader(false), kind: "relative", unit: "min", assumed: "unit" };
}
