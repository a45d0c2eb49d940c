import type { Recipe, RecipeColumn } from "@sensocto/formats";

/** The browser's time zone. */
export const localZone = (): string => Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Applies changes, of which undefined removes a key. Returns undefined if no key remains. */
function changed<T extends object>(object: T | undefined, changes: object | undefined): T | undefined {
	const entries = Object.entries({ ...object, ...changes }).filter(([, value]) => value !== undefined);
	return entries.length === 0 ? undefined : (Object.fromEntries(entries) as T);
}

/** Returns a recipe with changes to one of its parts. */
export function withPart<Part extends "rows" | "time" | "sensor">(
	recipe: Recipe,
	part: Part,
	changes: Recipe[Part],
): Recipe {
	return changed(recipe, { [part]: changed<object>(recipe[part], changes) })!;
}

/** Returns a recipe with another source of the sensor's ID. The sources exclude each other. */
export function withSensor(recipe: Recipe, source: Recipe["sensor"]): Recipe {
	const none = { id: undefined, field: undefined, own: undefined, topic_level: undefined };
	return withPart(recipe, "sensor", { ...none, ...source });
}

/** Returns a recipe with changes to one of its columns. */
export function withColumn(recipe: Recipe, field: string, changes: RecipeColumn): Recipe {
	const column = changed(recipe.columns?.[field], changes);
	return changed(recipe, { columns: changed(recipe.columns, { [field]: column }) })!;
}

/** Returns whether two recipes have the same choices, in any order. */
export function isSameRecipe(a: Recipe, b: Recipe): boolean {
	const sorted = (_key: string, value: unknown): unknown =>
		typeof value === "object" && value !== null
			? Object.fromEntries(Object.entries(value).sort(([x], [y]) => (x < y ? -1 : 1)))
			: value;
	return JSON.stringify(a, sorted) === JSON.stringify(b, sorted);
}

/** A comma between two digits is a decimal comma. */
const entriesOf = (text: string): string[] =>
	text
		.split(/;|,(?!\d)|(?<!\d),/)
		.map((entry) => entry.trim())
		.filter(Boolean);

function numberOrText(text: string): number | string {
	const value = Number(text.replace(",", "."));
	return Number.isFinite(value) ? value : text;
}

/** Parses codes such as `255; n/a`. */
export const parseCodes = (text: string): (number | string)[] => entriesOf(text).map(numberOrText);

/** Parses states such as `open=1; closed=0`. Returns undefined if an entry has another form. */
export function parseStates(text: string): RecipeColumn["states"] {
	const pairs = entriesOf(text).map((entry) => entry.split(/\s*=\s*/));
	if (pairs.some((pair) => pair.length !== 2 || pair.includes(""))) return undefined;
	const stateOf = (value: string) =>
		/^(?:true|false)$/.test(value) ? value === "true" : numberOrText(value);
	return Object.fromEntries(pairs.map(([code, value]) => [code, stateOf(value!)]));
}

/** Formats states for {@link parseStates}. */
export const statesText = (states: RecipeColumn["states"] = {}): string =>
	Object.entries(states)
		.map((pair) => pair.join("="))
		.join("; ");

/** Returns a column's codes for "missing" with further ones, which are given after its factor and offset. */
export function withCodes(
	{ factor = 1, missing = [], offset = 0 }: RecipeColumn,
	codes: readonly (number | string)[],
): (number | string)[] {
	const unscaled = (code: number): number => Number(((code - offset) / factor).toPrecision(12));
	const isScaled = factor !== 1 || offset !== 0;
	return [...missing, ...codes.map((code) => (isScaled && typeof code === "number" ? unscaled(code) : code))];
}
