import type { ReadOptions, TimeUnit } from "../recording/recording.ts";
import { CLOCK, YEAR_FIRST, YEAR_LAST } from "../time/date-cells.ts";
import { standardTime, unixDigits } from "../time/date-spellings.ts";
import { MIN_EPOCH_MS, timeReader, toMs, UNIT_NS } from "../time/read-stamps.ts";
import type { TimeNotation } from "../time/timing.ts";
import { isMoreContinuous } from "./continuity.ts";
import { filterIfMajority } from "./majority.ts";
import { TIME_NAME } from "./names.ts";

/** The notation and properties of a time column. */
export interface TimeCells extends TimeNotation {
	/** Local times have no zone. Relative times count from the start of the recording. */
	readonly kind: "exact" | "local" | "relative";
	/** The assumption made if neither the table nor the user specified the format. */
	readonly assumed?: "unit" | "year first" | "year last" | "epoch 2000" | undefined;
	/** Set for numeric timestamps that are so early that the clock probably was not set, or has another epoch. */
	readonly isEarly?: boolean;
	/** Whether only the size or the steps of numbers have suggested their unit. */
	readonly isGuess?: boolean;
}

/** Why a column's times cannot be read. */
export type TimeProblem = { readonly ambiguous: string };

/** Information about a column other than its cells. */
export interface TimeContext {
	readonly name: string;
	readonly unit: string | null;
	readonly options: ReadOptions;
	/** Whether the table has a waveform such as an ECG, or only slow values such as a temperature. */
	readonly pace?: "fast" | "slow" | undefined;
	/** Parses a number in this table's format. */
	readonly number: (cell: string) => number;
}

/** The words that identify each time unit in a header. */
const UNITS: Readonly<Record<TimeUnit, RegExp>> = {
	ns: /^(?:ns|nanos(?:econds)?)$/i,
	us: /^(?:[uµ]s|micros(?:econds)?)$/i,
	ms: /^(?:ms(?:ec)?|millis(?:econds|ekunden)?)$/i,
	s: /^(?:s|secs?|seconds?|sekunden)$/i,
	min: /^(?:min|minute[ns])$/i,
	h: /^(?:h|hours|stunden)$/i,
	d: /^(?:days|tage)$/i,
};

/** Numeric timestamps before this time probably come from an unset clock or use another epoch. In ms since 1970. */
const EARLY_MS = Date.UTC(2005, 0, 1);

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
	return direct === undefined ? { rewrite: "spelling", ...found } : found;
}

/** Completes a format that the user has chosen with its unit and spelling. */
export function chosenTimeCells(
	format: TimeNotation["format"],
	column: readonly string[],
	context: TimeContext,
): TimeCells {
	const isWrapped = (cell: string): boolean =>
		Number.isNaN(context.number(cell)) && unixDigits(cell) !== cell;
	if (format === "unix" && filterIfMajority(column, isWrapped))
		return { ...chosenTimeCells(format, column.map(unixDigits), context), rewrite: "digits" };
	const found = timeCellsOf(column, context);
	const detected = found !== undefined && "format" in found ? found : undefined;
	const { timeUnit } = context.options;
	// Elapsed times can be written like times of day.
	if (detected?.format === format || (detected?.format === "clock" && format === "elapsed"))
		return { ...detected, unit: timeUnit ?? detected.unit, assumed: undefined };
	const unit = unitOf(context) ?? detected?.unit ?? "s";
	if (format === "elapsed" || format === "clock") return { format, unit, kind: "relative" };
	if (format === "unix" || format === "unix2000") return { format, unit, kind: "exact" };
	if (format === "spreadsheet") return { format, unit: "d", kind: "local" };
	return { format, rewrite: "digits", kind: "local" };
}

function textTimes(cells: readonly string[], { options }: TimeContext): TimeCells | TimeProblem | undefined {
	const matches = (pattern: RegExp) =>
		filterIfMajority(cells, (cell) => pattern.test(cell))?.map((cell) => pattern.exec(cell)!);
	const yearFirst = matches(YEAR_FIRST);
	if (yearFirst !== undefined)
		return { format: "ymd", kind: yearFirst.every((parts) => parts[9]) ? "exact" : "local" };
	const yearLast = matches(YEAR_LAST);
	if (yearLast !== undefined) return dates(yearLast, options.dateOrder);
	const clocks = matches(CLOCK);
	return clocks && clockTimes(clocks, options.timeUnit);
}

/** Returns the unit from the options, or else the unit in the header (`time [ms]`, `time_ms`, `timeMs`). */
function unitOf({ name, options, unit }: TimeContext): TimeUnit | undefined {
	// BIDS defines the onset of an event in seconds.
	if (name === "onset" && unit === null) return options.timeUnit ?? "s";
	return options.timeUnit ?? unitInTitle(name, unit);
}

/** Returns the time unit that a header states, as its unit or else as one of its words. */
export function unitInTitle(name: string, unit: string | null = null): TimeUnit | undefined {
	const words = unit === null ? name.split(/\P{L}+|(?<=\p{Ll})(?=\p{Lu})/u) : [unit];
	const isNamed = (each: TimeUnit): boolean => words.some((word) => UNITS[each].test(word));
	return (Object.keys(UNITS) as TimeUnit[]).find(isNamed);
}

function epochTimes(numbers: readonly number[], context: TimeContext): TimeCells | undefined {
	const middle = median(numbers);
	const unit = (["ns", "us", "ms", "s"] as const).find((each) => toMs(each)(middle) >= MIN_EPOCH_MS);
	if (unit === undefined) return undefined;
	if (toMs(unit)(middle) > MAX_EPOCH_MS && unitOf(context) !== unit) return undefined;
	// Headers often label Unix seconds as ms, so the magnitude can override that label. If the header states any other
	// unit that is finer than the detected one, the numbers are not Unix timestamps.
	const stated = unitOf(context) ?? unit;
	if (
		UNIT_NS[stated] < UNIT_NS[unit] &&
		(stated !== "ms" || middle < MAX_UPTIME_MS || context.options.timeUnit)
	)
		return undefined;
	// Long identifiers and durations have the magnitude of Unix timestamps.
	const isNamed = TIME_NAME.test(context.name) || /^(?:start|end)Time/i.test(context.name);
	if (!isNamed && (!ascends(numbers) || ID_NAME.test(context.name))) return undefined;
	const inMs = toMs(unit);
	const isEarly = inMs(middle) < EARLY_MS;
	// A microcontroller's uptime in µs reaches the range of Unix seconds after a few minutes.
	const isUptime = isEarly && context.pace === "fast" && median(stepsOf(numbers)) > 100;
	if (unit === "s" && isUptime && !unitOf(context)) return undefined;
	if (isEarly && unit === "ns")
		return { format: "unix2000", kind: "exact", unit, isEarly, assumed: "epoch 2000" };
	const isGuess = unitOf(context) !== unit;
	const isDoubtful = (isEarly && !unitOf(context)) || (isGuess && mayBeCounter(numbers.map(inMs), context));
	return { format: "unix", kind: "exact", unit, isEarly, isGuess, ...(isDoubtful && { assumed: "unit" }) };
}

/** A counter in a finer unit can have the size of a date. Its rows then seem to be far apart, at an unusual interval. */
function mayBeCounter(timesMs: readonly number[], { pace }: TimeContext): boolean {
	const stepS = Math.round(median(stepsOf(timesMs)) / 1_000);
	if (pace === "fast") return stepS >= 1;
	return stepS > 1 && !LOGGER_STEPS_S.includes(stepS) && stepS % 3_600 !== 0;
}

/** Handles numbers that are not Unix timestamps. They count as times only if the header identifies a time column. */
function countedTimes(numbers: readonly number[], context: TimeContext): TimeCells | undefined {
	const { name } = context;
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
	const facts = { unit, ...(stated === undefined && { assumed: "unit" as const, isGuess: true }) };
	if (unit !== "d" || !mayBeDays) return { format: "elapsed", kind: "relative", ...facts };
	return { format: "spreadsheet", kind: "local", ...facts };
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

/** Returns whether dates with two-digit years are continuous only if the year comes first. */
function startsWithYear(cells: readonly RegExpExecArray[]): boolean {
	// Without different times of day, one row per day looks like one row per year.
	if (cells[0]![4]!.length > 2 || new Set(cells.map((parts) => parts[5])).size < 2) return false;
	const steps = (format: TimeNotation["format"]): number[] => {
		const read = timeReader({ format, rewrite: "digits" }, "UTC", Number);
		return stepsOf(cells.map(([text]) => read(text)));
	};
	const changesLast = new Set(cells.map((parts) => parts[4])).size > 1;
	return changesLast && [steps("dmy"), steps("mdy")].every((usual) => isMoreContinuous(steps("ymd"), usual));
}

function dates(cells: readonly RegExpExecArray[], chosen: ReadOptions["dateOrder"]): TimeCells | TimeProblem {
	const firstIsDay = cells.some(([, first]) => Number(first) > 12);
	const secondIsDay = cells.some(([, , , second]) => Number(second) > 12);
	const order = firstIsDay
		? "day"
		: secondIsDay
			? "month"
			: (chosen ?? (cells.every(([, , mark]) => mark === ".") ? "day" : undefined));
	const kind = cells.every((parts) => parts[10]) ? "exact" : "local";
	if (chosen === undefined && startsWithYear(cells))
		return { format: "ymd", rewrite: "digits", kind, assumed: "year first" };
	const mayStartWithYear =
		chosen === undefined &&
		order === "day" &&
		cells.every(([, first, , , last]) => first === cells[0]![1] && Number(last) <= 31);
	if (mayStartWithYear) return { format: "dmy", kind, assumed: "year last" };
	if (order !== undefined) return { format: order === "day" ? "dmy" : "mdy", kind };
	return { ambiguous: cells[0]![0] };
}

/** `12:34` may be hours and minutes, or minutes and seconds; `12:34.5` is the latter. */
function clockTimes(cells: readonly RegExpExecArray[], chosen: TimeUnit | undefined): TimeCells {
	if (cells.some(([, , , seconds, , half]) => seconds ?? half)) return { format: "clock", kind: "relative" };
	const stated = cells.some((parts) => parts[4]) ? "s" : chosen;
	if (stated !== undefined) return { format: "clock", unit: stated, kind: "relative" };
	return { format: "clock", kind: "relative", unit: "min", assumed: "unit" };
}
