import { isDeepStrictEqual } from "node:util";
import { readAttributeName, SensoctoError } from "@sensocto/protocol";
import type { Recipe } from "@sensocto/protocol/schemas";
import { type Kysely, sql } from "kysely";

// Version 1.7 stores a field `battery` that looks like volts as `battery_volts`, and gives that column no unit. It rejects
// a column's `signal`, which now specifies the same. It also records `assumed_units`, which nothing needs any more.

const SPLIT_BATTERY = /^((?:.*_)?battery)_volts$/i;

/** Returns the columns that continue the voltages of 1.7. */
function voltageColumns({ columns = {} }: Recipe): NonNullable<Recipe["columns"]> {
	const entries = Object.entries(columns).flatMap(([name, column]) => {
		const field = SPLIT_BATTERY.exec(name)?.[1];
		if (field === undefined || (column.unit ?? column.pattern) !== undefined || field in columns) return [];
		return [[field, { unit: "V", ...column, signal: readAttributeName(name)?.id }]];
	});
	return Object.fromEntries(entries);
}

/** Reads the units of a stored recipe that version 1.7 may have written. */
export function fromPreviousUnits<R extends Recipe>(row: R): R {
	const { assumed_units: _unused, ...recipe } = row as R & { assumed_units?: unknown };
	return { ...recipe, ...(row.columns && { columns: { ...row.columns, ...voltageColumns(row) } }) } as R;
}

/**
 * Returns a recipe in the form that version 1.7 can read.
 *
 * @throws SensoctoError `upgrade_pending` if it has no such form
 */
export function toPreviousUnits(recipe: Recipe): Recipe {
	if (recipe.columns === undefined) return recipe;
	const columns = Object.entries(recipe.columns).filter(([, { signal }]) => signal === undefined);
	const previous = { ...recipe, columns: Object.fromEntries(columns) };
	const restored = voltageColumns(previous);
	const differs = ([field, column]: [string, object]): boolean =>
		"signal" in column && !isDeepStrictEqual(column, restored[field]);
	if (Object.entries(recipe.columns).some(differs))
		throw new SensoctoError("upgrade_pending", { feature: "a column's signal" });
	return previous;
}

/** The gate step that stores every recipe as {@link fromPreviousUnits} reads it. */
export async function storeCurrentUnits(db: Kysely<unknown>): Promise<void> {
	const { rows } = await sql<{ sensor_id: string; recipe: Recipe }>`
		select sensor_id, recipe from sensor_recipes
		where recipe ? 'assumed_units' or recipe::text ~* 'battery_volts' for update`.execute(db);
	const recipes = Object.fromEntries(rows.map((row) => [row.sensor_id, fromPreviousUnits(row.recipe)]));
	await sql`
		update sensor_recipes set recipe = value from jsonb_each(${JSON.stringify(recipes)}::jsonb) where sensor_id = key
	`.execute(db);
}
