import type { Recipe } from "@sensocto/formats";
import { expect, it } from "vitest";
import {
	isSameRecipe,
	parseCodes,
	parseStates,
	statesText,
	withCodes,
	withColumn,
	withPart,
} from "./recipe-edits.ts";

it("restores a recipe when its edits are undone", () => {
	const recipe: Recipe = { version: 1, time: { zone: "UTC" }, keep_late_lines: true };
	const edited = withColumn(withPart(recipe, "time", { zone: undefined }), "constructor", { factor: 2 });
	const undone = withColumn(withPart(edited, "time", { zone: "UTC" }), "constructor", { factor: undefined });
	expect([edited, undone].map((each) => isSameRecipe(each, recipe))).toEqual([false, true]);
});

it("parses codes and states", () => {
	expect(parseCodes("255, -99,9; n/a;")).toEqual([255, -99.9, "n/a"]);
	const states = { open: 1, shut: false, 2: "ajar" };
	expect(parseStates(statesText(states))).toEqual(states);
	expect(parseStates("open")).toBeUndefined();
});

it("converts a code to the scale of the source", () => {
	expect(withCodes({ factor: 0.1, missing: [0] }, [25.5])).toEqual([0, 255]);
});
