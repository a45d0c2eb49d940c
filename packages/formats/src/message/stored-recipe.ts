import type { Recipe } from "../recipe/recipe.ts";

/** A sensor's recipe, with the facts that the server has learned about its device. Users neither see nor set them. */
export interface StoredRecipe extends Recipe {
	/** The checksum of the series of line protocol that has created the sensor. */
	series?: string;
	/** The names of the signals that several fields could claim, by a checksum of the field that feeds them. */
	sources?: Readonly<Record<string, string>>;
	/** By the ID of a signal: the older signal that its field has fed before. */
	successors?: Readonly<Record<string, string>>;
	/** The parts that the owner has set, such as `columns.temp.unit`. */
	chosen?: readonly string[];
}

/** Returns a recipe as its owner sees it. */
export function withoutFacts({
	rules: _rules,
	chosen: _chosen,
	series: _series,
	sources: _sources,
	successors: _successors,
	...recipe
}: StoredRecipe): Recipe {
	return recipe;
}

/** Returns the parts of a stored recipe that remain when its owner replaces it. */
export function factsOf({ rules, series, sources, successors }: StoredRecipe): Partial<StoredRecipe> {
	return {
		...(rules && { rules }),
		...(series && { series }),
		...(sources && { sources }),
		...(successors && { successors }),
	};
}
