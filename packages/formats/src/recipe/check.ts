import {
	DAY_MS,
	findAttributeType,
	NUMERIC,
	OTHER_NUMBER,
	type Phrase,
	phrase,
	rangeIn,
} from "@sensocto/protocol";
import { unixDigits } from "../time/date-spellings.ts";
import { roleOf } from "./names.ts";
import type { RecipeColumn } from "./recipe.ts";
import { suggestColumn } from "./suggest-column.ts";
import { hasDate, isStatusName, isTimeText, isZoneLabel, isZoneText } from "./text-kinds.ts";

/** A signal as a recipe has read it. */
export interface CheckedSignal {
	readonly name: string;
	readonly type?: string | null | undefined;
	readonly unit?: string | null | undefined;
	/** In ms since 1970. */
	readonly times: ArrayLike<number>;
	readonly values: ArrayLike<unknown>;
}

/** A sign that the input was misread. */
export interface Finding {
	readonly code:
		| "implausible"
		| "repeated_outlier"
		| "timestamps"
		| "zone"
		| "dated_name"
		| "mixed"
		| "numbers_in_text"
		| "future"
		| "collapsed"
		| "scattered"
		| "flood";
	readonly phrase: Phrase;
	/** The name of the signal, unless the finding concerns the whole input. */
	readonly signal?: string;
	/** The change to the signal's column that probably corrects it. Its codes refer to the scaled values. */
	readonly fix?: RecipeColumn;
}

/** Clocks differ by less than this, and time zones by more, in ms. */
const CLOCK_TOLERANCE_MS = 600_000;

/** A value is far off if its distance from the others is this many times their range. */
const FAR_OFF = 3;

/** Number of nearly empty signals whose names differ only in digits, from which the digits are probably data. */
const FLOOD = 17;

/** A longer text with a date is a sentence. */
const MAX_DATE_LENGTH = 40;

/** Reports the signs of a misreading in a result. It knows no vendor and changes nothing. */
export function check(signals: readonly CheckedSignal[], nowMs: number): Finding[] {
	const ofValues = signals.flatMap((signal) => {
		const numbers = sortedNumbers(signal.values);
		const finding =
			timestamps(signal, numbers, nowMs) ??
			zone(signal) ??
			repeatedOutlier(signal, numbers) ??
			implausible(signal, numbers) ??
			numbersInText(signal);
		return finding === undefined ? [] : { ...finding, signal: signal.name };
	});
	// Signals usually share their times, so each kind of finding is reported once.
	const ofTimes = new Map(
		signals.flatMap((signal) => checkTimes(signal, nowMs)).map((each) => [each.code, each]),
	);
	return [
		...ofTimes.values(),
		...(flood(signals) ?? datedName(signals) ?? []),
		...mixed(signals),
		...ofValues,
	];
}

function sortedNumbers(values: ArrayLike<unknown>): Float64Array {
	const numbers = new Float64Array(values.length);
	let count = 0;
	let isSorted = true;
	for (let at = 0; at < values.length; at++) {
		const value = values[at] as number;
		if (!Number.isFinite(value)) continue;
		if (count > 0 && value <= numbers[count - 1]!) isSorted = false;
		numbers[count++] = value;
	}
	return isSorted ? numbers.subarray(0, count) : numbers.subarray(0, count).sort();
}

function timestamps(
	{ name, unit, values }: CheckedSignal,
	sorted: Float64Array,
	nowMs: number,
): Finding | undefined {
	const isRecent = (ms: number): boolean => ms > nowMs - 15 * 365 * DAY_MS && ms < nowMs + DAY_MS;
	const counts = typeof values[0] === "string" ? [Number(unixDigits(values[0]))] : sorted;
	const isUnix = [1e3, 1, 1e-3, 1e-6].some(
		(ms) => isRecent(counts[0]! * ms) && isRecent(counts.at(-1)! * ms),
	);
	const isDate = typeof values[0] === "string" && values[0].length <= MAX_DATE_LENGTH && hasDate(values[0]);
	if (!isDate && !(isUnix && (!unit || /^[mµun]?s$/.test(unit)))) return undefined;
	return {
		code: "timestamps",
		phrase: phrase`"${name}" seems to contain times. Use it as the time, or skip it.`,
	};
}

function zone({ name, values }: CheckedSignal): Finding | undefined {
	if (!isZoneLabel(name) && !(typeof values[0] === "string" && isZoneText(values[0]))) return undefined;
	return {
		code: "zone",
		phrase: phrase`"${name}" seems to contain a time zone. Use it as the time zone field, or skip it.`,
	};
}

function datedName(signals: readonly CheckedSignal[]): Finding[] | undefined {
	const dated = signals.find(({ name }) => hasDate(name) || /(?<!\d)1\d{9}(?:\d{3})?(?!\d)/.test(name));
	if (dated === undefined) return undefined;
	const text = phrase`The name "${dated.name}" contains a date. If it is the time of a row, set the path of the rows.`;
	return [{ code: "dated_name", phrase: text }];
}

/** Finds a signal named `value` beside a changing text, which probably names each value's quantity. */
function mixed(signals: readonly CheckedSignal[]): Finding[] {
	const value = signals.find(({ name }) => roleOf(name, 0) === "value");
	if (value === undefined) return [];
	const label = signals.find(({ name, values }) => {
		if (name === value.name || values.length !== value.values.length || isStatusName(name)) return false;
		const texts = [...new Set(Array.from(values))];
		return texts.length > 1 && texts.every((text) => typeof text === "string" && !isTimeText(text));
	});
	if (label === undefined) return [];
	const text = phrase`"${value.name}" may mix several quantities. If "${label.name}" names them, choose it as the signal name field.`;
	return [{ code: "mixed", phrase: text, signal: value.name }];
}

function repeatedOutlier({ name }: CheckedSignal, sorted: Float64Array): Finding | undefined {
	const [lowest = 0, highest = 0] = [sorted[0], sorted.at(-1)];
	for (const [value, others] of [
		[lowest, sorted.subarray(sorted.lastIndexOf(lowest) + 1)],
		[highest, sorted.subarray(0, sorted.indexOf(highest))],
	] as const) {
		const min = others[0]!;
		const max = others.at(-1)!;
		const isFar = max > min && Math.max(min - value, value - max) > FAR_OFF * (max - min);
		if (isFar && sorted.length - others.length >= 2 && others.length >= 5)
			return {
				code: "repeated_outlier",
				phrase: phrase`"${name}" repeats ${value}, far from its other values. This may be a code for a missing value.`,
				fix: { missing: [value] },
			};
	}
	return undefined;
}

/** Returns whether a number is the limit of a binary or decimal field, which devices write if they have no value. */
export function isFieldLimit(value: number): boolean {
	const count = value < 0 ? -value : value + 1;
	return /^-?9{3,}$/.test(String(value)) || (count >= 256 && Number.isInteger(Math.log2(count)));
}

function implausible({ name, type, unit }: CheckedSignal, sorted: Float64Array): Finding | undefined {
	// Values that contradict their name are stored as plain numbers, and need a unit or a factor.
	const isPlain = !unit && (type === NUMERIC.type || type === OTHER_NUMBER.type);
	const known = findAttributeType((isPlain ? suggestColumn(name).type : type) ?? name);
	// Without a unit, a waveform has the arbitrary scale of its converter.
	const range = known && !(known.waveform && !unit) ? rangeIn(known, "plausible", unit ?? null) : undefined;
	if (range === undefined) return undefined;
	const [min, max] = range;
	const outside = sorted.filter((value) => value < min || value > max);
	if (outside.length <= sorted.length / 100) return undefined;
	const value = outside[outside.length >> 1]!;
	const codes = [...new Set(outside)];
	const isCode = (codes.length === 1 || codes.every(isFieldLimit)) && outside.length < sorted.length;
	return {
		code: "implausible",
		phrase: phrase`"${name}" has values such as ${value}, outside the plausible range of ${min} to ${max}. Check its type, unit and factor.`,
		...(isCode && { fix: { missing: codes } }),
	};
}

function numbersInText({ name, values }: CheckedSignal): Finding | undefined {
	if (values instanceof Float64Array) return undefined;
	const texts = Array.from(values).filter(
		(value) =>
			typeof value === "string" &&
			/^[<>~]?[-+]?\d+(?:[.,]\d+)*(?:[ ;|%°]|,\d)|^[<>~]?-?\d+\.\d+[^.\d]*$|=-?\d|[a-z]: ?-?\d+\.\d/i.test(
				value.slice(0, 100),
			),
	);
	if (texts.length <= values.length / 2) return undefined;
	return {
		code: "numbers_in_text",
		phrase: phrase`"${name}" is stored as text, but contains numbers, as in "${String(texts[0]).slice(0, 40)}".`,
	};
}

function checkTimes({ times }: CheckedSignal, nowMs: number): Finding[] {
	const sorted = sortedNumbers(times);
	const steps = sorted.slice(1);
	let [shortest, longest] = [Number.POSITIVE_INFINITY, 0];
	for (let at = 0; at < steps.length; at++) {
		steps[at]! -= sorted[at]!;
		shortest = Math.min(shortest, steps[at]!);
		longest = Math.max(longest, steps[at]!);
	}
	const isLong = longest > 25 * DAY_MS;
	// Sorting is slow, and most times are not suspicious whatever their median is.
	const median = shortest === 0 || isLong ? steps.sort()[steps.length >> 1]! : shortest;
	const findings: Finding[] = [];
	if (sorted.at(-1)! > nowMs + CLOCK_TOLERANCE_MS)
		findings.push({
			code: "future",
			phrase: phrase`Some times are in the future. Check the time zone and the time format.`,
		});
	if (steps.length >= 2 && median === 0)
		findings.push({
			code: "collapsed",
			phrase: phrase`Most samples share their time with another. Check the fields for the time and the sensor.`,
		});
	else if (isLong && longest > 20 * median)
		findings.push({
			code: "scattered",
			phrase: phrase`The times jump by a month or more. Check the order of day and month, and the time unit.`,
		});
	return findings;
}

function flood(signals: readonly CheckedSignal[]): Finding[] | undefined {
	const counts = new Map<string, number>();
	for (const { name, values } of signals) {
		if (values.length > 2) continue;
		const stem = name.replace(/\d+/g, "");
		const count = (counts.get(stem) ?? 0) + 1;
		counts.set(stem, count);
		if (count === FLOOD)
			return [
				{
					code: "flood",
					phrase: phrase`Many signals such as "${name}" have only one or two values. They may be the rows of one signal.`,
				},
			];
	}
	return undefined;
}
