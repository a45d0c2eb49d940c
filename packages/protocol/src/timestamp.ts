import { LIMITS } from "./limits.ts";

/**
 * The years 2010 to 2100 in seconds since 1970. The range is ambiguous: it could also be a device uptime of a few weeks
 * in milliseconds.
 */
const SECONDS = { min: 1_262_304_000, max: 4_102_444_800 };

/**
 * Thresholds for detecting timestamps in nanoseconds or microseconds. For dates since 2010, both are greater than any
 * valid timestamp in milliseconds.
 */
const FINER = [
	{ min: SECONDS.min * 1e9, perMicrosecond: 1_000 },
	{ min: SECONDS.min * 1e6, perMicrosecond: 1 },
];

const NUMBER = /^[0-9]{1,19}(\.[0-9]{1,9})?$/;

/** Date and time in ISO 8601 or a looser variant, with optional seconds and zone. */
const DATE = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d)?)(?:[.,](\d{1,9}))? ?(?:(Z)|([+-]\d\d):?(\d\d))?$/i;

/** Returns whether a value is a device time: a finite number of milliseconds from 1970 to the year 9999. */
export function isTimestamp(value: unknown): value is number {
	return typeof value === "number" && value >= 0 && value <= LIMITS.timestampMs;
}

/**
 * Parses a device time to milliseconds since 1970, with microsecond precision. Returns undefined if it is invalid.
 *
 * Milliseconds, microseconds, nanoseconds and fractional seconds, as numbers or strings, are distinguished by
 * magnitude. Dates must be ISO 8601 and default to UTC. An integer number of seconds cannot be distinguished from a few
 * weeks of uptime in milliseconds, so it is returned unchanged. A caller that knows the current time can resolve the
 * ambiguity.
 */
export function readExactTimestamp(value: unknown): number | undefined {
	if (typeof value === "string")
		return NUMBER.test(value) ? readExactTimestamp(Number(value)) : readDate(value);
	if (isTimestamp(value)) return isFractionalSeconds(value) ? toMicroseconds(value * 1_000) : value;
	if (typeof value !== "number") return undefined;
	const unit = FINER.find(({ min }) => value >= min);
	// A double stores these nanosecond values in steps of 256, so round to the nearest microsecond.
	const time = unit === undefined ? Number.NaN : Math.round(value / unit.perMicrosecond) / 1_000;
	return isTimestamp(time) ? time : undefined;
}

/** Like {@link readExactTimestamp}, in integer milliseconds. Fractional seconds are rounded, and other forms truncated. */
export function readTimestamp(value: unknown): number | undefined {
	const time = readExactTimestamp(value);
	if (time === undefined || Number.isInteger(time)) return time;
	return isFractionalSeconds(value) ? Math.round(Number(value) * 1_000) : Math.trunc(time);
}

/** Returns whether a timestamp is a date in seconds with a fraction. Only this form is rounded to milliseconds. */
export function isFractionalSeconds(value: unknown): boolean {
	if (typeof value === "string") return NUMBER.test(value) && isFractionalSeconds(Number(value));
	return typeof value === "number" && value >= SECONDS.min && value < SECONDS.max && !Number.isInteger(value);
}

/** Returns a timestamp for a time in ms that is to be rounded instead of truncated. It has microsecond precision. */
export function roundedTimestamp(ms: number): number {
	const exact = toMicroseconds(ms);
	if (Number.isInteger(exact)) return exact;
	return isFractionalSeconds(exact / 1_000) ? exact / 1_000 : exact;
}

/** Rounds a time in ms to microsecond precision, as sent in JSON. Integer values are unchanged. */
export function toMicroseconds(ms: number): number {
	return Number.isInteger(ms) ? ms : Math.round(ms * 1_000) / 1_000;
}

function readDate(text: string): number | undefined {
	const parts = DATE.exec(text);
	if (parts === null) return undefined;
	const [, day, clock, fraction = "0", , hours, minutes] = parts;
	const zone = hours === undefined ? "Z" : `${hours}:${minutes}`;
	const seconds = clock!.length === 5 ? ":00" : "";
	const microseconds = Number(fraction.slice(0, 6).padEnd(6, "0"));
	const time = Date.parse(`${day}T${clock}${seconds}${zone}`) + microseconds / 1_000;
	return isTimestamp(time) ? time : undefined;
}
