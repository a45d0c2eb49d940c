import { isRecord, type JsonRecord, LIMITS } from "@sensocto/protocol";
import type { Recipe } from "./recipe.ts";

/** A value in a row, with the object that contains it. */
export interface RowField {
	readonly value: unknown;
	readonly holder: JsonRecord;
	readonly key: string;
}

/** Returns whether a field holds a credential, which no recipe may read. */
export type IsSecret = (key: string, value: unknown) => boolean;

/** Returns the fields of a row by name. The keys of nested objects are joined by `_`, and a list is one field. */
export function fieldsOf(row: JsonRecord, isSecret: IsSecret): Map<string, RowField> {
	const fields = new Map<string, RowField>();
	const visit = (holder: JsonRecord, prefix: string): void => {
		for (const [key, value] of Object.entries(holder)) {
			if (isSecret(key, value)) continue;
			const name = (prefix + key).slice(-LIMITS.nameLength);
			if (isRecord(value)) visit(value, `${name}_`);
			else fields.set(fields.has(name) ? `${name}_${fields.size}` : name, { value, holder, key });
		}
	};
	visit(row, "");
	return fields;
}

/** Returns a selected value as an object. A single value, or the elements of a list, are named after `name`. */
export function asRecord(value: unknown, name: string): JsonRecord {
	if (isRecord(value)) return value;
	if (!Array.isArray(value)) return { [name]: value };
	return Object.fromEntries(value.map((each, at) => [`${name}_${at + 1}`, each]));
}

/** A meaning that a recipe can give to a field, besides the time and the values to split. */
export type FieldRole = "filter" | "zone" | "start" | "sensor" | "name" | "value" | "unit";

/** Returns the field of each role. Null means none, and undefined leaves the choice open. */
export const roleFields = ({ rows, sensor, time }: Recipe): Record<FieldRole, string | null | undefined> => ({
	filter: rows?.filter?.field,
	zone: time?.zone_field,
	start: time?.start_field,
	sensor: sensor?.field,
	name: rows?.name_field,
	value: rows?.value_field,
	unit: rows?.unit_field,
});

/** Returns the fields of the time and of all roles. */
export const namedFields = (recipe: Recipe): string[] =>
	[...(recipe.time?.fields ?? []), ...Object.values(roleFields(recipe))].flatMap((field) => field ?? []);

/** Returns whether the text of a row's filter field passes the filter. */
export const passes = ({ equals }: { readonly equals: string }, text: string | undefined): boolean =>
	text === equals || text?.trim() === equals;
