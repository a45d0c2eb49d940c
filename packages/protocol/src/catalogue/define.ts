import { DAY_MS } from "../time-units.ts";
import type { AttributeType, Field } from "./attribute-type.ts";

/** Expected interval of event attributes: up to a day without samples is normal. */
export const EVENT_INTERVAL_MS = DAY_MS;

/** Options of a type definition. Omitted options get the default for the type's shape. */
export type Options = Partial<Omit<AttributeType, "type" | "title" | "unit" | "shape" | "fields">>;

/** Options of a scalar type, including the field options of its value (alternative keys, states, sentinels). */
export type ScalarOptions = Options & Omit<Field, "name" | "unit" | "digits">;

/** Defines a type whose samples are single numbers. */
export function scalar(
	type: string,
	title: string,
	unit: string | null,
	{ keys, states, unknown, ...options }: ScalarOptions = {},
): AttributeType {
	const field: Field = { name: "value" };
	if (keys !== undefined) field.keys = keys;
	if (states !== undefined) field.states = states;
	if (unknown !== undefined) field.unknown = unknown;
	return {
		type,
		title,
		unit,
		digits: 1,
		intervalMs: 10_000,
		delivery: "latest",
		tile: "value",
		...options,
		shape: "scalar",
		fields: [field],
	};
}

/** Defines a type whose samples have several components. */
export function vector(
	type: string,
	title: string,
	unit: string | null,
	fields: readonly Field[],
	options: Options = {},
): AttributeType {
	return {
		type,
		title,
		unit,
		digits: 2,
		intervalMs: 1000,
		delivery: "latest",
		tile: "vector",
		...options,
		shape: "vector",
		fields,
	};
}

/** Defines a type whose samples are stored as JSON. */
export function structured(type: string, title: string, options: Options = {}): AttributeType {
	return {
		type,
		title,
		unit: null,
		digits: 0,
		intervalMs: EVENT_INTERVAL_MS,
		delivery: "latest",
		tile: "text",
		...options,
		shape: "structured",
		fields: [],
	};
}

/** Creates fields that have only a name. */
export function fields(...names: readonly string[]): Field[] {
	return names.map((name) => ({ name }));
}
