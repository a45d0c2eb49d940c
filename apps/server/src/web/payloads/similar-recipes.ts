import { isDeepStrictEqual } from "node:util";
import type { Recipe } from "@sensocto/formats";

/** A sensor's recipe, and the topic of its last message. */
export interface TopicRecipe {
	readonly topic: string;
	readonly recipe: Recipe;
}

/**
 * Returns the recipe that a sensor would get from another device of the same kind. Such a device uses a topic that
 * differs in at most one level, and has at least half of the sensor's fields.
 *
 * @returns undefined if the other device is of another kind, or if its recipe would change nothing
 */
export function adoptedRecipe(own: TopicRecipe, other: TopicRecipe): Recipe | undefined {
	if (!areSiblings(own.topic, other.topic)) return undefined;
	const fields = Object.keys(own.recipe.columns ?? {});
	const shared = fields.filter((field) => Object.hasOwn(other.recipe.columns ?? {}, field));
	if (shared.length === 0 || 2 * shared.length < fields.length) return undefined;
	// A fixed sensor belongs to one device.
	const { sensor, ...reusable } = other.recipe;
	const adopted: Recipe = {
		...own.recipe,
		...reusable,
		...(sensor?.field && { sensor: { field: sensor.field } }),
		columns: { ...own.recipe.columns, ...other.recipe.columns },
	};
	const ownFields = Object.fromEntries(fields.map((field) => [field, adopted.columns![field]]));
	return isDeepStrictEqual({ ...adopted, columns: ownFields }, own.recipe) ? undefined : adopted;
}

function areSiblings(topic: string, other: string): boolean {
	const levels = topic.split("/");
	const otherLevels = other.split("/");
	if (levels.length !== otherLevels.length) return false;
	return levels.filter((level, index) => level !== otherLevels[index]).length <= 1;
}
