import type { Recipe } from "../recipe/recipe.ts";

/** A sensor's recipe, with the facts that the server has learned about its device. Users neither see nor set them. */
export interface StoredRecipe extends Recipe {
	/** The checksum of the series of line protocol that has created the sensor. */
	series?: string;
}

/** Returns a recipe as its owner sees it. */
export function withoutFacts({ rules: _rules, series: _series, ...recipe }: StoredRecipe): Recipe {
	return recipe;
}

/** Returns the parts of a stored recipe that remain when its owner replaces it. */
export function factsOf({ rules, series }: StoredRecipe): Partial<StoredRecipe> {
	return { ...(rules && { rules }), ...(series && { series }) };
}
