import { readTimestamp } from "@sensocto/protocol";
import { z } from "zod";

/** Integers in this range are seconds since 1970. As milliseconds they would fall in 1970. */
const SECONDS = { min: 1e9, max: 1e10 };

/** A UTC offset whose plus sign was decoded as a space in the URL. */
const LOST_PLUS = / (\d\d:?\d\d)$/;

/** The years 1 to 9999 in ms, a range that all clocks, calendars and databases support. */
const DATES = { first: -62_135_596_800_000, last: 253_402_300_799_999 };

/** A timestamp in a query: ISO 8601, or s, ms, µs or ns since 1970. Parsed to ms. */
export const instant = z.string().transform(parse);

/** Like {@link instant}, but a number with a fraction is in ms, and keeps the fraction. */
export const preciseInstant = z
	.string()
	.transform((text, context) => (/^-?\d{1,13}\.\d+$/.test(text) ? Number(text) : parse(text, context)));

function parse(text: string, context: z.RefinementCtx): number {
	const ms = read(text.trim());
	if (Number.isInteger(ms) && ms >= DATES.first && ms <= DATES.last) return ms;
	context.addIssue({ code: "custom", message: "expected a timestamp: ISO 8601 or milliseconds since 1970" });
	return z.NEVER;
}

function read(text: string): number {
	const number = Number(text);
	if (/^-\d+$/.test(text)) return number;
	if (/^\d+$/.test(text) && number >= SECONDS.min && number < SECONDS.max) return number * 1_000;
	return readTimestamp(text.replace(LOST_PLUS, "+$1")) ?? Date.parse(text);
}
