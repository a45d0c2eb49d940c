import type { Recipe } from "@sensocto/formats";
import { formatSelector, parseSelector, type Selector } from "@sensocto/protocol";
import { word } from "../../text/word.ts";
import type { KeyMark, Keys } from "./json-keys.ts";
import { withPart, withSensor } from "./recipe-edits.ts";

/** A use for the selected part of the source. */
export interface SourceChoice {
	readonly label: string;
	readonly isChosen: boolean;
	/** The recipe with this choice, or without it if it is already chosen. */
	readonly recipe: Recipe;
}

/** Returns the uses of a table's line. @param line its number, from 1 */
export function lineChoices(recipe: Recipe, line: number): SourceChoice[] {
	const choice = (label: string, key: "header_line" | "first_line" | "last_line"): SourceChoice => {
		const isChosen = recipe.rows?.[key] === line;
		return { label, isChosen, recipe: withPart(recipe, "rows", { [key]: isChosen ? undefined : line }) };
	};
	return [
		choice(word("Header line"), "header_line"),
		choice(word("First data line"), "first_line"),
		choice(word("Last data line"), "last_line"),
	];
}

/** Returns the number of leading keys that lead to the rows of a selector. */
function sharedSteps(keys: Keys, selector: Selector): number {
	const differs = keys.findIndex((key, at) => selector[at] !== null && selector[at] !== key);
	return differs === -1 ? keys.length : differs;
}

/** Returns the path of the elements or members at these keys, in all lists around them. */
const pathOf = (keys: Keys, selector: Selector): Selector => {
	const shared = sharedSteps(keys, selector);
	return keys.map((key, at) =>
		typeof key === "number" || (at < shared && selector[at] === null) ? null : key,
	);
};

/** Returns a recipe's path with the wildcards that it may omit. */
function selectorOf({ rows }: Recipe, keys: Keys): Selector {
	const given = parseSelector(rows?.path ?? "$") ?? [];
	const selector =
		typeof keys[0] === "number" && typeof given[0] !== "number" && given[0] !== null
			? [null, ...given]
			: given;
	const endsInList =
		sharedSteps(keys, selector) === selector.length && typeof keys[selector.length] === "number";
	return endsInList ? [...selector, null] : selector;
}

/**
 * Returns the name of the field at these keys, and a recipe whose rows can use it. A field in a list outside the
 * current rows makes the elements of that list the rows.
 */
export function fieldAt(recipe: Recipe, keys: Keys): { field: string; recipe: Recipe } {
	const selector = selectorOf(recipe, keys);
	const inList = keys.findLastIndex((key) => typeof key === "number") + 1;
	const shared = sharedSteps(keys.slice(0, -1), selector);
	if (shared >= inList) return { field: keys.slice(shared).join("_"), recipe };
	const path = formatSelector(pathOf(keys.slice(0, inList), selector));
	return { field: keys.slice(inList).join("_"), recipe: withPart(recipe, "rows", { path }) };
}

/**
 * Returns the uses of a key in a JSON source.
 *
 * @param fields the fields that the reader has listed. A file joins the keys of a field with spaces.
 */
export function keyChoices(
	recipe: Recipe,
	{ isContainer, keys }: KeyMark,
	fields: readonly string[],
): SourceChoice[] {
	if (isContainer) {
		const path = formatSelector([...pathOf(keys, selectorOf(recipe, keys)), null]);
		const isChosen = recipe.rows?.path === path;
		return [
			{
				label: word("List of rows"),
				isChosen,
				recipe: withPart(recipe, "rows", { path: isChosen ? undefined : path }),
			},
		];
	}
	const { field: name, recipe: base } = fieldAt(recipe, keys);
	const field = fields.find((each) => each.replaceAll(" ", "_") === name) ?? name;
	const { rows, sensor, time } = recipe;
	const choice = (label: string, current: unknown, change: (field?: string) => Recipe): SourceChoice => {
		const isChosen = current === field && base === recipe;
		return { label, isChosen, recipe: change(isChosen ? undefined : field) };
	};
	return [
		choice(word("Time field"), time?.fields?.[0], (each) =>
			withPart(base, "time", { fields: each === undefined ? each : [each] }),
		),
		choice(word("Time zone field"), time?.zone_field, (zone_field) => withPart(base, "time", { zone_field })),
		choice(word("Signal name field"), rows?.name_field, (name_field) =>
			withPart(base, "rows", { name_field }),
		),
		choice(word("Value field"), rows?.value_field, (value_field) => withPart(base, "rows", { value_field })),
		choice(word("Unit field"), rows?.unit_field, (unit_field) => withPart(base, "rows", { unit_field })),
		choice(word("Sensor field"), sensor?.field, (each) => withSensor(base, { field: each })),
	];
}
