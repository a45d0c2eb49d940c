import { DAY_ZERO_MS, type LocalClock } from "../local-clock.ts";
import type { ReadOptions, TimeUnit } from "../recording.ts";
import { filterIfMajority } from "./cells.ts";
import {
	CLOCK,
	clockReader,
	type ReadTime,
	YEAR_FIRST,
	YEAR_LAST,
	yearFirstReader,
	yearLastReader,
} from "./date-cells.ts";
import { standardTime } from "./date-spellings.ts";

/** The parser and properties of a time column. */
export interface TimeCells {
	/** Returns ms since 1970, or since the start of the recording. Must be called in row order. */
	readonly read: ReadTime;
	/** Local times have no zone. Relative times count from the start of the recording. */
	readonly kind: "exact" | "local" | "relative";
	/** The unit of a numeric time, or of the last component of a time without a date (minutes for `12:34`). */
	readonly unit?: TimeUnit;
	/** The assumption made if neither the table nor the user specified the format. */
	readonly assumed?: "unit" | "month first" | "epoch 2000";
	/** Set for numeric timestamps that are so early that the clock probably was not set, or has another epoch. */
	readonly isEarly?: boolean;
}

/** Why a column's times cannot be read. */
export type TimeProblem = { readonly ambiguous: string };

/** Information about a column other than its cells. */
export interface TimeContext {
	readonly clock: LocalClock;
	readonly name: string;
	readonly unit: string | null;
	readonly options: ReadOptions;
	/** Whether the table has a waveform such as an ECG, or only slow values such as a temperature. */
	readonly pace?: "fast" | "slow" | undefined;
	/** Parses a number in this table's format. */
	readonly number: (cell: string) => number;
}

/** Time units, with their length in ns and the words that identify them in a header. */
const UNITS: Readonly<Record<TimeUnit, { readonly ns: number; readonly word: RegExp }>> = {
	ns: { ns: 1, word: /^(?:ns|nanos(?:econds)?)$/i },
	us: { ns: 1e3, word: /^(?:[uµ]s|micros(?:econds)?)$/i },
	ms: { ns: 1e6, word: /^(?:ms(?:ec)?|millis(?:econds|ekunden)?)$/i },
	s: { ns: 1e9, word: /^(?:s|secs?|seconds?|sekunden)$/i },
	min: { ns: 6e10, word: /^(?:min|minute[ns])$/i },
	h: { ns: 3.6e12, word: /^(?:h|hours|stunden)$/i },
	d: { ns: 8.64e13, word: /^(?:days|tage)$/i },
};

/** A number counts as a Unix timestamp if, in some unit, it is at or after this time (about 1980). In ms since 1970. */
const MIN_EPOCH_MS = 3.15e11;

/** Numeric timestamps before this time probably come from an unset clock or use another epoch. In ms since 1970. */
const EARLY_MS = Date.UTC(2005, 0, 1);

/** Polar devices count nanoseconds from this time. In ms. */
const EPOCH_2000_MS = Date.UTC(2000, 0, 1);

/** In a column labelled ms, a number below this is more likely a microcontroller's uptime than Unix seconds. */
const MAX_UPTIME_MS = 1e9;

/** A later Unix timestamp is more likely a phone's uptime in ns. In ms since 1970. */
const MAX_EPOCH_MS = Date.UTC(2_100, 0, 1);

/** Common intervals between slow values, in s. */
const LOGGER_STEPS_S = [2, 3, 4, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600];

/** Spreadsheet serial dates (days since 1899-12-30) for the years 1980 to 2150. */
const SPREADSHEET = { from: 29_221, to: 91_680 };

/** A date, with an optional time, written without separators. */
const COMPACT =
	/^(?:19[7-9]|20\d)\d(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])(?:[0-2]\d(?:[0-5]\d){1,2}|\d{9})?$/;

/** Column names that identify a time column. */
export const TIME_NAME =
	/(^|[^a-z])(time|timestamp|ts|date|datetime|zeit|zeitstempel|uhrzeit|datum|temps|tiempo|tijd|czas|waktu|zaman|时间|時間|時刻|日時|시간|время|hora|fecha|unix|epoch|elapsed)([^a-z]|$)|timestamp|^t((_[a-z]+)?_[mun]?s)?$|^time|^onset$|^(seconds?|sekunden|(milli|micro)s(econds)?|ms|s|sec)$/i;

const ID_NAME = /id$|user|subject|participant|patient|serial/i;

const DATE_NAME = /date|datum|fecha/i;

/**
 * Detects a column's time format from its first cells. Tolerates a few invalid cells.
 *
 * @returns undefined if the column does not contain times
 */
export function timeCellsOf(
	column: readonly string[],
	context: TimeContext,
): TimeCells | TimeProblem | undefined {
	const { name, number } = context;
	const cells = column.map((cell) => cell.trim());
	const isCompact =
		TIME_NAME.test(name) && !unitOf(context) && filterIfMajority(cells, (cell) => COMPACT.test(cell));
	const numbers = filterIfMajority(cells.map(number), Number.isFinite);
	if (numbers !== undefined && !isCompact)
		return epochTimes(numbers, context) ?? countedTimes(numbers, context);
	const direct = textTimes(cells, context);
	const found = direct ?? textTimes(cells.map(standardTime), context);
	if (found === undefined || "ambiguous" in found) return found;
	// Rewriting is slow, so it is the second attempt if most cells do not need it.
	const read: ReadTime = (cell) => {
		const time = direct === undefined ? Number.NaN : found.read(cell);
		return Number.isNaN(time) ? found.read(standardTime(cell)) : time;
	};
	return { ...found, read };
}

function textTimes(
	cells: readonly string[],
	{ clock, options }: TimeContext,
): TimeCells | TimeProblem | undefined {
	const matches = (pattern: RegExp) =>
		filterIfMajority(cells, (cell) => pattern.test(cell))?.map((cell) => pattern.exec(cell)!);
	const yearFirst = matches(YEAR_FIRST);
	if (yearFirst !== undefined)
		return { read: yearFirstReader(clock), kind: yearFirst.every((parts) => parts[9]) ? "exact" : "local" };
	const yearLast = matches(YEAR_LAST);
	if (yearLast !== undefined) return dates(yearLast, clock, options.dateOrder);
	const clocks = matches(CLOCK);
	return clocks && clockTimes(clocks, options.timeUnit);
}

/** Returns the unit from the options, or else the unit in the header (`time [ms]`, `time_ms`, `timeMs`). */
function unitOf({ name, options, unit }: TimeContext): TimeUnit | undefined {
	const words = unit === null ? name.split(/\P{L}+|(?<=\p{Ll})(?=\p{Lu})/u) : [unit];
	// BIDS defines the onset of an event in seconds.
	if (name === "onset" && unit === null) return options.timeUnit ?? "s";
	const isNamed = (each: TimeUnit): boolean => words.some((word) => UNITS[each].word.test(word));
	return options.timeUnit ?? (Object.keys(UNITS) as TimeUnit[]).find(isNamed);
}

/** Returns a converter to ms. It multiplies or divides only by integers, which keeps integer results exact. */
function toMs(unit: TimeUnit): (count: number) => number {
	const { ns } = UNITS[unit];
	return ns < 1e6 ? (count) => count / (1e6 / ns) : (count) => count * (ns / 1e6);
}

function epochTimes(numbers: readonly number[], context: TimeContext): TimeCells | undefined {
	const middle = median(numbers);
	const unit = (["ns", "us", "ms", "s"] as const).find((each) => toMs(each)(middle) >= MIN_EPOCH_MS);
	if (unit === undefined) return undefined;
	if (toMs(unit)(middle) > MAX_EPOCH_MS && unitOf(context) !== unit) return undefined;
	// Headers often label Unix seconds as ms, so the magnitude can override that label. If the header states any other
	// unit that is finer than the detected one, the numbers are not Unix timestamps.
	const stated = unitOf(context) ?? unit;
	if (UNITS[stated].ns < UNITS[unit].ns && (stated !== "ms" || middle < MAX_UPTIME_MS)) return undefined;
	// Long identifiers and durations have the magnitude of Unix timestamps.
	const isNamed = TIME_NAME.test(context.name) || /^(?:start|end)Time/i.test(context.name);
	if (!isNamed && (!ascends(numbers) || ID_NAME.test(context.name))) return undefined;
	const inMs = toMs(unit);
	const isEarly = inMs(middle) < EARLY_MS;
	// A microcontroller's uptime in µs reaches the range of Unix seconds after a few minutes.
	const isUptime = isEarly && context.pace === "fast" && median(stepsOf(numbers)) > 100;
	if (unit === "s" && isUptime && !unitOf(context)) return undefined;
	const epochMs = isEarly && unit === "ns" ? EPOCH_2000_MS : 0;
	const read: ReadTime = (cell) => {
		const time = inMs(context.number(cell));
		// Reject implausible times: an unset clock gives a date near 1970, and two merged rows give a date far in the
		// future.
		return time > MIN_EPOCH_MS / 10 && time < MIN_EPOCH_MS * 100 ? epochMs + time : Number.NaN;
	};
	const assumed = epochMs > 0 ? "epoch 2000" : isEarly && !unitOf(context) && "unit";
	return { read, kind: "exact", unit, isEarly, ...(assumed && { assumed }) };
}

/** Handles numbers that are not Unix timestamps. They count as times only if the header identifies a time column. */
function countedTimes(numbers: readonly number[], context: TimeContext): TimeCells | undefined {
	const { clock, name, number } = context;
	// A compound such as `reltime` or `reactionTime` can also be a measured duration, which does not ascend.
	const isCompound = /(?:time|^tempo)(?:_?[mun]?s)?$/i.test(name) && numbers.length >= 10 && ascends(numbers);
	if (!TIME_NAME.test(name) && !isCompound) return undefined;
	// `T` is also a temperature.
	if (name === "T" && !ascends(numbers) && !filterIfMajority(stepsOf(numbers), (step) => step > 0))
		return undefined;
	// Loggers write -1 for a clock that has not been set.
	if (numbers.every((value) => value === -1)) return undefined;
	const mayBeDays = numbers.every((value) => value >= SPREADSHEET.from && value < SPREADSHEET.to);
	const stated = mayBeDays && DATE_NAME.test(name) ? "d" : unitOf(context);
	const unit = stated ?? guessUnit(numbers, context.pace) ?? (mayBeDays ? "d" : "s");
	const facts = { unit, ...(stated === undefined && { assumed: "unit" as const }) };
	const inMs = toMs(unit);
	if (unit !== "d" || !mayBeDays) return { read: (cell) => inMs(number(cell)), kind: "relative", ...facts };
	// Spreadsheets round to about a microsecond.
	const read: ReadTime = (cell) => clock.toUtc(Math.round((DAY_ZERO_MS + inMs(number(cell))) * 100) / 100);
	return { read, kind: "local", ...facts };
}

/** Guesses the unit of elapsed times from their steps. Returns undefined for seconds or a longer unit. */
function guessUnit(numbers: readonly number[], pace: TimeContext["pace"]): TimeUnit | undefined {
	const increases = stepsOf(numbers);
	// Rows that share a time are packets, which are less than a minute apart.
	const step = median(increases) || median(increases.filter(Boolean)) / 60;
	if (step <= 1 || (pace === "slow" && LOGGER_STEPS_S.includes(step))) return undefined;
	if (step >= 1e6 && (pace === "fast" || numbers[0]! > 1e10)) return "ns";
	if (pace === "fast" && step > 1.5) return step > 1_100 && step < 50_000 ? "us" : "ms";
	// Even steps such as 7.8125 come from a rate in Hz, whereas slow loggers use round numbers of seconds.
	const isOdd = Math.abs(step * 2 - Math.round(step * 2)) > 0.04 && step < 100 && numbers.length >= 10;
	const isComputed = isOdd && increases.every((each) => Math.abs(each - step) < step / 500);
	return isComputed || numbers.every(Number.isInteger) ? "ms" : undefined;
}

export const stepsOf = (numbers: readonly number[]): number[] =>
	numbers.slice(1).map((value, index) => value - numbers[index]!);

const ascends = (numbers: readonly number[]): boolean =>
	numbers.at(-1)! > numbers[0]! && stepsOf(numbers).every((step) => step >= 0);

const median = (numbers: readonly number[]): number =>
	numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)] ?? 0;

function dates(
	cells: readonly RegExpExecArray[],
	clock: LocalClock,
	chosen: ReadOptions["dateOrder"],
): TimeCells | TimeProblem {
	const firstIsDay = cells.some(([, first]) => Number(first) > 12);
	const secondIsDay = cells.some(([, , , second]) => Number(second) > 12);
	const order = firstIsDay
		? "day"
		: secondIsDay
			? "month"
			: (chosen ?? (cells.every(([, , mark]) => mark === ".") ? "day" : undefined));
	const kind = cells.every((parts) => parts[10]) ? "exact" : "local";
	if (order !== undefined) return { read: yearLastReader(clock, order), kind };
	// Locales that use AM and PM mostly put the month first.
	if (cells.some((parts) => parts[9]))
		return { read: yearLastReader(clock, "month"), kind, assumed: "month first" };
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
