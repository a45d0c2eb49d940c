import type { Recipe } from "@sensocto/protocol/schemas";
import type { ReadOptions } from "./recording.ts";

/** A recipe's sign for each value of the option `decimal`. */
export const DECIMAL_SIGNS = { point: ".", comma: "," } as const;

const defined = <T extends object>(object: T | undefined): T =>
	Object.fromEntries(Object.entries(object ?? {}).filter(([, value]) => value !== undefined)) as T;

/** Returns a recipe with the choices of both. Those of `over` take precedence. */
export function mergeRecipes(base: Recipe, over: Recipe): Recipe {
	const columns = new Map(Object.entries(base.columns ?? {}));
	for (const [field, column] of Object.entries(over.columns ?? {}))
		columns.set(field, { ...columns.get(field), ...defined(column) });
	const parts = {
		rows: { ...defined(base.rows), ...defined(over.rows) },
		time: { ...defined(base.time), ...defined(over.time) },
		sensor: { ...defined(base.sensor), ...defined(over.sensor) },
		columns: Object.fromEntries(columns),
	};
	const filled = Object.entries(parts).filter(([, part]) => Object.keys(part).length > 0);
	return { version: 1, ...Object.fromEntries(filled) };
}

/** Converts options to a recipe. */
export function recipeOfOptions(options: ReadOptions): Recipe {
	const { dateOrder, decimal, rateHz, recipe = { version: 1 }, signals, startMs, timeUnit, zone } = options;
	return mergeRecipes(recipe, {
		version: 1,
		rows: { decimal: decimal && DECIMAL_SIGNS[decimal] },
		time: { zone, start: startMs, rate_hz: rateHz, unit: timeUnit, date_order: dateOrder },
		columns: signals,
	});
}

/** Returns the options that are views of a recipe's parts. */
export function optionsOfRecipe({ rows, time = {} }: Recipe): ReadOptions {
	return defined({
		zone: time.zone,
		startMs: time.start,
		rateHz: time.rate_hz,
		timeUnit: time.unit,
		dateOrder: time.date_order,
		decimal: rows?.decimal && (rows.decimal === "," ? "comma" : "point"),
	}) as ReadOptions;
}
