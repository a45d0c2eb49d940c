import type { RecipeColumn as Column } from "@sensocto/formats";
import { expect, it } from "vitest";
import { conversionBetween, effectiveScale, type SignalScale } from "./effective-scale.ts";

function convert(
	before: Column,
	after: Column,
	[storedUnit = null, unitAfter = null]: readonly (string | null)[],
) {
	const scale = (column: Column, shownUnit: string | null) =>
		effectiveScale({ column, mapping: undefined, shownUnit, storedUnit });
	const conversion = conversionBetween(scale(before, storedUnit), scale(after, unitAfter));
	return conversion === null ? [] : [[conversion.factor, conversion.offset]];
}

it.each<[string, Column, Column, (string | null)[], number[][]]>([
	["a first factor", {}, { factor: 0.1, unit: "°C" }, [null, "°C"], [[0.1, 0]]],
	[
		"a corrected factor",
		{ factor: 0.1, offset: -40 },
		{ factor: 0.01, offset: -40 },
		[null, null],
		[[0.1, -36]],
	],
	[
		"a unit that is converted to the signal's",
		{ unit: "V" },
		{ factor: 2, unit: "mV" },
		["V", "V"],
		[[0.002, 0]],
	],
	["the same values in another unit", { unit: "V" }, { factor: 1_000, unit: "mV" }, ["V", "V"], []],
	["a new label for the same numbers", { unit: "°C" }, { unit: "°F" }, ["°C", "°F"], [[1, 0]]],
	["a label that the owner has corrected", { unit: "°C" }, { unit: "°C" }, ["°C", "°F"], [[1, 0]]],
	["a first unit", {}, { unit: "°C" }, [null, "°C"], []],
	["a factor of 0", { factor: 0 }, { factor: 1 }, [null, null], [[1, 0]]],
	[
		"a new name",
		{ factor: 1 / 3, unit: "°F" },
		{ factor: 1 / 3, unit: "°F", name: "Shed" },
		["°C", "°C"],
		[],
	],
])("finds the conversion for %s", (_, before, after, units, expected) => {
	expect(convert(before, after, units)).toEqual(expected);
});

it.each<[string, SignalScale, Column, number]>([
	["before the column's factor", { factor: 0.1, offset: 0, unit: null }, { factor: 2 }, 0.2],
	["with its unit", { factor: 1, offset: 0, unit: "mm" }, { unit: "cm" }, 0.1],
	[
		"without its unit if the column has a factor",
		{ factor: 1, offset: 0, unit: "mm" },
		{ factor: 2, unit: "cm" },
		2,
	],
])("applies a mapping %s", (_, mapping, column, factor) => {
	expect(effectiveScale({ column, mapping, shownUnit: "cm", storedUnit: "cm" })).toEqual({
		factor,
		offset: 0,
		unit: "cm",
	});
});

it("converts between temperature scales", () => {
	const [[factor, offset]] = convert({ unit: "°F" }, { unit: "°C" }, ["°C", "°C"]) as [[number, number]];
	expect([factor, offset]).toEqual([expect.closeTo(1.8, 9), expect.closeTo(32, 9)]);
});
