import { findTime, findTimeAxis, readDate } from "@sensocto/formats/messages";
import { describe, expect, it } from "vitest";
import { NOW } from "./testing.ts";

const DAY_MS = 86_400_000;
const EARLIEST = Date.UTC(2010, 0);

it.each([
	[EARLIEST, EARLIEST],
	[EARLIEST / 1_000, EARLIEST],
	[EARLIEST / 1_000 - 1, undefined],
	[(NOW + 730 * DAY_MS) / 1_000 - 1, NOW + 730 * DAY_MS - 1_000],
	[(NOW + 730 * DAY_MS) / 1_000, undefined],
	["2027/01/15 08:00:00 UTC", NOW],
])("readDate accepts dates from 2010, and seconds up to two years ahead: %s", (value, expected) => {
	expect(readDate(value, NOW)).toBe(expected);
});

describe("findTime", () => {
	it("prefers the most precise name, and treats the other times as used", () => {
		expect(findTime({ ts: 1, timestamp: 2, t: 3 }, NOW, "message")).toEqual({
			time: 2,
			keys: ["timestamp", "ts"],
		});
	});

	it("takes a participle for the time only if its value is a date", () => {
		expect(findTime({ recorded: "2027-01-15T08:00:00Z" }, NOW, "message").time).toBe(NOW);
		expect(findTime({ measured: 12.5 }, NOW, "message").keys).toEqual([]);
	});

	it("reports an invalid time, but not a missing one", () => {
		expect(findTime({ time: "soon" }, NOW, "message").invalid).toBe("time");
		expect(findTime({ time: null }, NOW, "message")).toEqual({ keys: ["time"] });
		expect(findTime({ time: { hours: 1 } }, NOW, "message").keys).toEqual([]);
	});

	it("dates a row by its day alone, but not a message", () => {
		expect(findTime({ date: "2027-01-15" }, NOW, "row").time).toBe(Date.UTC(2027, 0, 15));
		expect(findTime({ date: "2027-01-15" }, NOW, "message").time).toBeUndefined();
	});
});

describe("findTimeAxis", () => {
	it.each([
		["t", [10, 12, 14], [10, 12, 14], "milliseconds"],
		["t", [10, 11, 12], [10_000, 11_000, 12_000], "seconds"],
		["t", [0, 0, 7.5], [0, 0, 7_500], "seconds"],
		["millis", [0, 1, 2], [0, 1, 2], "milliseconds"],
	])("reads %s %j as %j, assuming %s", (key, offsets, times, guessedUnit) => {
		expect(findTimeAxis({ a: [5, 6, 7], [key]: offsets }, NOW)).toEqual({ key, times, guessedUnit });
	});

	it.each([
		{ t: [], a: [] },
		{ t: [1, 2], a: [5] },
		{ t: [2, 1], a: [5, 6] },
		{ t: ["1", "2"], a: [5, 6] },
	])("finds none in %j", (record) => {
		expect(findTimeAxis(record, NOW)).toBeUndefined();
	});
});

it.each([20261220143000, "20261220143000"])("reads %j as a local date without separators", (timestamp) => {
	expect(findTime({ timestamp }, NOW, "message").time).toBe("2026-12-20 14:30:00");
});
