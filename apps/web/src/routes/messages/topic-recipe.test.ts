import { expect, it } from "vitest";
import { withColumn } from "../../features/recipes/recipe-edits.ts";
import { mappedFields, previewOf, suggestRecipe } from "./topic-recipe.ts";

const message = {
	topic: "garden/cistern",
	scope: "own" as const,
	count: 1,
	problem: null,
	last_at: "2027-01-15T08:00:00.000Z",
	fields: [
		{ path: "$.node", sample: "7" },
		{ path: "$.temperature", sample: "2150" },
		{ path: "$.note", sample: "full" },
	],
};

it("stores the numbers of a message, except for its ids", () => {
	const recipe = suggestRecipe(message, undefined);
	expect(recipe.sensor).toEqual({ id: "garden-cistern" });
	expect(mappedFields(message, recipe)).toEqual([
		{ path: "$.temperature", attribute_id: "temperature", unit: "", scale: 1, offset: 0 },
	]);
});

it("flags an implausible value until a factor corrects it", () => {
	const recipe = suggestRecipe(message, "cistern");
	expect(previewOf(message, recipe).findings.map(({ code }) => code)).toEqual(["implausible"]);
	const corrected = previewOf(message, withColumn(recipe, "$.temperature", { factor: 0.01 }));
	expect(corrected.findings).toEqual([]);
	expect(corrected.signals).toMatchObject([{ sensor: "cistern", values: [21.5] }]);
});
