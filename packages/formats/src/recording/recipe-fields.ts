// The names by which a recipe refers to the signals of a recording.

import { parseSelector, type Selector } from "@sensocto/protocol";
import type { Recipe, RecipeColumn } from "@sensocto/protocol/schemas";

/** The field that contains the key or index under which a row was found. */
export const KEY_FIELD = "#key";

/** Returns a recipe's column for a field, which may have any name, such as `constructor`. */
export function columnOf({ columns }: Pick<Recipe, "columns">, field: string): RecipeColumn | undefined {
	return columns !== undefined && Object.hasOwn(columns, field) ? columns[field] : undefined;
}

/** Returns the fields that a recipe splits. */
export const splitFields = (rows: Recipe["rows"]): string[] =>
	typeof rows?.split === "string" ? [rows.split] : (rows?.split ?? []);

/** Returns the name that the column of a file has as a field of a message. A recipe for a file can use either name. */
export function nameInMessage(column: string, rows: Recipe["rows"]): string {
	const selector = parseSelector(rows?.path ?? "");
	if (selector !== undefined && column === "key") return KEY_FIELD;
	const named = selector ? column.replace(/^(?:value$|column(?= \d+$))/, () => nameOfRows(selector)) : column;
	return named.replaceAll(" ", "_");
}

/** Returns the name of the values in rows that are not objects: the last key of their path. */
export const nameOfRows = (selector: Selector): string =>
	selector.findLast((step) => typeof step === "string") ?? "value";
