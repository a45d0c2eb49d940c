import {
	EARLIEST_DATE_MS,
	isFractionalSeconds,
	isRecord,
	type JsonRecord,
	MAX_SECONDS_AHEAD_MS,
	toMicroseconds,
	valueAt,
} from "@sensocto/protocol";
import { cached } from "../recipe/cached.ts";
import { DATE_NAMES, EVENT_TIME, LATER_DATE_NAMES, plainName, TIME_NAMES } from "../recipe/names.ts";
import { isLocal } from "../time/date-cells.ts";
import { readTime } from "../time/read-time.ts";

const DAY = /^\d{4}-\d\d-\d\d$/;
const TIME_OF_DAY = /^\d\d:\d\d/;
const NAMES = [...TIME_NAMES, ...DATE_NAMES, ...LATER_DATE_NAMES];
const rankOf = cached((key) => {
	const rank = NAMES.indexOf(plainName(key));
	return rank < 0 && EVENT_TIME.test(plainName(key)) ? NAMES.length : rank;
});

/** A timestamp for the sensor's channel, or the text of a date without a zone. */
type DeviceTime = number | string;

/** The time of a record. */
export interface RecordTime {
	/** Undefined if the record has no valid time. */
	readonly time: DeviceTime | undefined;
	/** The fields that hold a time. They are not readings. */
	readonly keys: readonly string[];
	/** The field that should hold the time, if no field does. */
	readonly invalid: string | undefined;
}

const NO_TIME: RecordTime = { time: undefined, keys: [], invalid: undefined };

/** Returns a value in ms since 1970 if it is a date, and undefined for anything else, including an uptime. */
export function readDate(value: unknown, arrived: number): number | undefined {
	const time = readTime(value);
	if (time === undefined || time >= EARLIEST_DATE_MS) return time;
	return time * 1_000 >= EARLIEST_DATE_MS && time * 1_000 < arrived + MAX_SECONDS_AHEAD_MS
		? time * 1_000
		: undefined;
}

/** Like {@link readDate}, but returns a timestamp for the channel, or the text of a date without a zone. */
export const readDateOrLocal = (value: unknown, arrived: number) => orLocal(readDate(value, arrived), value);

/** Only its device's zone can place a date without a zone, so it stays text. */
const orLocal = (time: number | undefined, value: unknown): DeviceTime | undefined =>
	time !== undefined && time >= EARLIEST_DATE_MS && isLocal(value) ? value : orSeconds(time, value);

/** Fractional seconds keep their form, because the channel rounds them and truncates other forms. */
const orSeconds = (time: number | undefined, value: unknown): number | undefined =>
	time !== undefined && !Number.isInteger(time) && isFractionalSeconds(value) ? Number(value) : time;

/** Whether a record is a GeoJSON feature. Its time is among its properties. */
export function isFeature(record: JsonRecord): record is JsonRecord & { properties: JsonRecord } {
	return record.type === "Feature" && isRecord(record.properties);
}

/** A date and time without separators. As a Unix time in ms, it would lie after the year 2600. */
const COMPACT_DATE = /^(20[1-9]\d)(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)$/;

/** Returns a date in a form that {@link readTime} reads. Some devices wrap every field in `{value}`, including the time. */
function unwrapDate(field: unknown, arrived: number): unknown {
	if (isRecord(field)) return readDate(field.value, arrived) === undefined ? field : field.value;
	const mayBeCompact =
		typeof field === "string" ? field.length === 14 : typeof field === "number" && field > 2e13;
	return mayBeCompact && COMPACT_DATE.test(String(field))
		? String(field).replace(COMPACT_DATE, "$1-$2-$3 $4:$5:$6")
		: field;
}

/**
 * Finds the time of a record under any usual name, or else in its header.
 *
 * @param place A row of a list may be dated by its day alone. A nested object needs a date: `{steps, time: 60}` has none.
 */
export function findTime(
	record: JsonRecord,
	arrived: number,
	place: "message" | "row" | "nested",
): RecordTime {
	if (isFeature(record))
		return { ...findTime(record.properties, arrived, place), keys: [], invalid: undefined };
	const header =
		record.header ?? record.Header ?? record.head ?? record.Head ?? record.meta ?? record.metadata;
	if (header === undefined && Object.keys(record).every((key) => rankOf(key) < 0)) return NO_TIME;
	const candidates = Object.keys(record)
		.filter((key) => rankOf(key) >= 0)
		.map((key) => ({
			key,
			rank: rankOf(key),
			value: unwrapDate(record[key], arrived),
		}))
		.filter(({ value }) => typeof value !== "object" || value === null)
		.sort((a, b) => a.rank - b.rank);
	const keys: string[] = [];
	let time: DeviceTime | undefined;
	for (const { key, rank, value } of candidates) {
		const isAlways = rank < TIME_NAMES.length && place !== "nested";
		const read = isAlways ? readTime(value) : readDate(value, arrived);
		if (isAlways || read !== undefined) keys.push(key);
		time ??= /utc/i.test(key) ? orSeconds(read, value) : orLocal(read, value);
	}
	if (time !== undefined) return { time, keys, invalid: undefined };
	const texts = candidates.map(({ value }) => String(value));
	const [day, clock] = [DAY, TIME_OF_DAY].map((pattern) => texts.find((text) => pattern.test(text)));
	if (day !== undefined && (clock !== undefined || place === "row"))
		time = orLocal(readTime(`${day} ${clock ?? "00:00"}`), clock && `${day} ${clock}`);
	const inHeader = place !== "nested" && isRecord(header) ? findTime(header, arrived, "nested") : undefined;
	// A name such as `created_at` may date the device instead.
	if (inHeader?.keys.some((key) => rankOf(key) < TIME_NAMES.length)) time ??= inHeader.time;
	return { time, keys, invalid: time === undefined ? keys.find((key) => record[key] !== null) : undefined };
}

/**
 * Returns a function that finds the date of the innermost object around a value that has one. It searches each object
 * once, however many of its values are looked up.
 */
export function timesIn(
	document: unknown,
	arrived: number,
): (keys: readonly (string | number)[]) => DeviceTime | undefined {
	const times = new Map<JsonRecord, DeviceTime | undefined>();
	return (keys) => {
		let [value, time]: [unknown, DeviceTime | undefined] = [document, undefined];
		for (const key of keys) {
			if (isRecord(value)) {
				if (!times.has(value)) times.set(value, findTime(value, arrived, "nested").time);
				time = times.get(value) ?? time;
			}
			value = valueAt(value, [key]);
		}
		return time;
	};
}

/** An array of times that runs parallel to the arrays of values in the same record. */
export interface TimeAxis {
	readonly key: string;
	readonly times: readonly DeviceTime[];
	/** The unit that was assumed, if the times are not dates. */
	readonly guessedUnit?: string;
}

/** Relative times that are integers and at least this far apart are taken for milliseconds. */
const MIN_STEP_MS = 2;

/** Finds an array of times that has the length of another array in the record. */
export function findTimeAxis(record: JsonRecord, arrived: number): TimeAxis | undefined {
	const arrays = Object.entries(record).filter((entry): entry is [string, unknown[]] =>
		Array.isArray(entry[1]),
	);
	const found = arrays.find(([key]) => NAMES.includes(plainName(key)) || /_time$|^millis$/.test(key));
	if (found === undefined) return undefined;
	const [key, values] = found;
	if (values.length === 0 || !arrays.some(([other, { length }]) => other !== key && length === values.length))
		return undefined;
	const dates = values.map((value) => readDateOrLocal(value, arrived));
	if (dates.every((date) => date !== undefined)) return { key, times: dates };
	const offsets = values as number[];
	if (!offsets.every((value, k) => typeof value === "number" && value >= (offsets[k - 1] ?? 0)))
		return undefined;
	const step = (offsets.at(-1)! - offsets[0]!) / (offsets.length - 1);
	const isMs = /ms$|millis/i.test(key) || (offsets.every(Number.isInteger) && step >= MIN_STEP_MS);
	const times = offsets.map((offset) => toMicroseconds(isMs ? offset : offset * 1_000));
	return { key, times, guessedUnit: isMs ? "milliseconds" : "seconds" };
}
