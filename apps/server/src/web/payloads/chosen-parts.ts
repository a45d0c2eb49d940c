import { isDeepStrictEqual } from "node:util";
import type { Recipe } from "@sensocto/formats";
import { type StoredRecipe, withoutFacts } from "@sensocto/formats/messages";

/** Returns the parts of a saved recipe that its owner has set, now or earlier. */
export function chosenParts(before: StoredRecipe, saved: Recipe): string[] {
	const [earlier, chosen] = [partsOf(before), new Set(before.chosen)];
	return [...partsOf(saved)].flatMap(([part, value]) =>
		chosen.has(part) || !isDeepStrictEqual(earlier.get(part), value) ? part : [],
	);
}

function partsOf(recipe: Recipe): Map<string, unknown> {
	const { columns = {}, rows, sensor, time, version: _version, ...options } = withoutFacts(recipe);
	const groups = [
		...Object.entries({ rows, sensor, time }),
		...Object.entries(columns).map(([field, column]) => [`columns.${field}`, column] as const),
	];
	const parts = groups.flatMap(([group, settings = {}]) =>
		Object.entries(settings).map(([key, value]): [string, unknown] => [`${group}.${key}`, value]),
	);
	return new Map([...Object.entries(options), ...parts]);
}
