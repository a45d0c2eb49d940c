import { expect, it } from "vitest";
import { meanDigits, neededDigits, selectionStatistics } from "./selection-statistics.ts";

const stored = { count: 10, first: 3, last: 1, min: 0, max: 4, mean: 2, exact: true };
const loaded = { change: 5, min: 0, mean: 3, max: 9, n: 12, approximate: false };

it("replaces an estimate with the server's summary", () => {
	const statistics = selectionStatistics({ ...loaded, approximate: true }, stored);
	expect(statistics).toEqual({ change: -2, min: 0, mean: 2, max: 4, n: 10, approximate: false });
});

it("marks statistics whose samples have expired or are not stored", () => {
	expect(selectionStatistics(loaded, stored)).toEqual({ ...loaded, approximate: true });
	expect(selectionStatistics(loaded, { ...stored, count: 12, exact: false }).approximate).toBe(true);
});

it("adds a digit to a mean that needs it", () => {
	expect([meanDigits(72.01, 0), meanDigits(72.4, 0), meanDigits(0.4912, 3)]).toEqual([0, 1, 4]);
});

it.each([
	[0, 9, 0],
	[-0.000_041_2, 0.000_04, 7],
	[0.1, Math.PI, 3],
	[undefined, undefined, 0],
])("shows values from %s to %s with %d decimals", (min, max, digits) => {
	expect(neededDigits([{ ...loaded, min, max }], { unit: "V", scale: 1, offset: 0 })).toBe(digits);
});
