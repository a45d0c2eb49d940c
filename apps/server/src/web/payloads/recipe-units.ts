import type { Recipe } from "@sensocto/formats";
import { readAttributeName } from "@sensocto/protocol";

/** The units of each recipe by attribute ID. A changed recipe is a new object. */
const UNITS = new WeakMap<Recipe, Map<string | undefined, string>>();

/**
 * Returns the unit that a recipe gives to a signal's numbers that have none, on every transport. A column with a factor, an
 * offset or a board's pattern does not count, because its unit describes numbers that have passed through it.
 */
export function unitInRecipe(recipe: Recipe | undefined, attributeId: string): string | undefined {
	if (recipe === undefined) return undefined;
	let units = UNITS.get(recipe);
	if (units === undefined) {
		units = new Map();
		for (const [field, { factor, offset, pattern, signal, unit }] of Object.entries(recipe.columns ?? {}))
			if (unit && (factor ?? offset ?? pattern) === undefined)
				units.set(signal ?? readAttributeName(field)?.id, unit);
		UNITS.set(recipe, units);
	}
	return units.get(attributeId);
}
