import type { Recipe } from "@sensocto/formats";
import type { AttributeSummary } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { recipeConversions } from "./recipe-conversions.ts";

type Column = NonNullable<Recipe["columns"]>[string];

function convert(before: Column, after: Column, [unit, unitAfter]: readonly (string | null)[]) {
	const attribute = { attribute_id: "raw", attribute_type: "numeric", unit } as AttributeSummary;
	const recipe = (raw: Column): Recipe => ({ version: 1, columns: { raw } });
	const change = { before: recipe(before), after: recipe(after), attributes: [attribute] };
	return recipeConversions({ ...change, unitAfter: () => unitAfter ?? null }).map(({ factor, offset }) => [
		factor,
		offset,
	]);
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

it("converts between temperature scales", () => {
	const [[factor, offset]] = convert({ unit: "°F" }, { unit: "°C" }, ["°C", "°C"]) as [[number, number]];
	expect([factor, offset]).toEqual([expect.closeTo(1.8, 9), expect.closeTo(32, 9)]);
});
