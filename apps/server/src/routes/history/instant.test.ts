import { describe, expect, it } from "vitest";
import { instant } from "./instant.ts";

describe("a timestamp in a query", () => {
	it.each([
		["0", 0],
		["-5", -5],
		["1797570429250", 1_797_570_429_250],
		["1797570429", 1_797_570_429_000],
		["1797570429.25", 1_797_570_429_250],
		["2026-12-18", Date.UTC(2026, 11, 18)],
		["2026-12-18T07:07:09+02:00", 1_797_570_429_000],
		["2026-12-18T07:07:09 02:00", 1_797_570_429_000],
	])("parses %s", (text, ms) => {
		expect(instant.parse(text)).toBe(ms);
	});

	it.each([
		"",
		"soon",
		"12x",
		"99999999999999999999999",
		"-9000000000000000",
		"-8640000000000000",
		"+275760-09-13T00:00:00Z",
	])("rejects %j, which is not a date that the database supports", (text) => {
		expect(instant.safeParse(text).success).toBe(false);
	});
});
