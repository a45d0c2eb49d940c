import * as fc from "fast-check";
import { z } from "zod";

/** The parts of JSON Schema that the server's API description uses. */
export interface JsonSchema {
	readonly type?: string | readonly string[];
	readonly enum?: readonly unknown[];
	readonly const?: unknown;
	readonly default?: unknown;
	readonly anyOf?: readonly JsonSchema[];
	readonly properties?: Readonly<Record<string, JsonSchema>>;
	readonly required?: readonly string[];
	readonly additionalProperties?: JsonSchema | boolean;
	readonly items?: JsonSchema;
	readonly maxItems?: number;
	readonly minLength?: number;
	readonly maxLength?: number;
	readonly pattern?: string;
	readonly format?: string;
	readonly minimum?: number;
	readonly maximum?: number;
	readonly examples?: readonly unknown[];
}

/** Values that most route schemas reject. */
const ODD: readonly unknown[] = [
	...[null, true, 7, -1, 1.5, 1e300, "", " ", "x".repeat(10_000)],
	...[[], [null], {}, { a: { b: [] } }],
];

/** Whether a value matches a schema. */
export function fits(schema: JsonSchema, value: unknown): boolean {
	return z.fromJSONSchema(schema as Parameters<typeof z.fromJSONSchema>[0]).safeParse(value).success;
}

/** Generates values that match a schema. */
export function valid(schema: JsonSchema): fc.Arbitrary<unknown> {
	if (schema.enum !== undefined) return fc.constantFrom(...schema.enum);
	if (schema.const !== undefined) return fc.constant(schema.const);
	if (schema.anyOf !== undefined) return fc.oneof(...schema.anyOf.map(valid));
	if (Array.isArray(schema.type)) return fc.oneof(...schema.type.map((type) => valid({ ...schema, type })));
	switch (schema.type) {
		case "null":
			return fc.constant(null);
		case "boolean":
			return fc.boolean();
		case "string":
			return texts(schema);
		case "integer":
			return fc.integer(rangeOf(schema));
		case "number":
			return fc.double({ ...rangeOf(schema), noNaN: true });
		case "array":
			return fc.array(valid(schema.items ?? {}), { maxLength: Math.min(schema.maxItems ?? 5, 5) });
		case "object":
			return objects(schema);
		default:
			return fc.jsonValue();
	}
}

/** Generates values with one defect: a wrong type, a value out of range, or a missing field. */
export function invalid(schema: JsonSchema): fc.Arbitrary<unknown> | undefined {
	const wrong: fc.Arbitrary<unknown>[] = [];
	const odd = ODD.filter((value) => !fits(schema, value));
	if (odd.length > 0) wrong.push(fc.constantFrom(...odd));
	for (const [name, property] of Object.entries(schema.properties ?? {})) {
		const each = invalid(property);
		if (each === undefined) continue;
		wrong.push(fc.tuple(objects(schema), each).map(([whole, part]) => ({ ...whole, [name]: part })));
	}
	for (const name of schema.required ?? [])
		wrong.push(objects(schema).map(({ [name]: _missing, ...others }) => others));
	return wrong.length === 0 ? undefined : fc.oneof(...wrong);
}

function objects({
	additionalProperties,
	properties = {},
	required = [],
}: JsonSchema): fc.Arbitrary<Record<string, unknown>> {
	const known = fc.record(
		Object.fromEntries(Object.entries(properties).map(([name, each]) => [name, valid(each)])),
		{ requiredKeys: [...required] },
	) as fc.Arbitrary<Record<string, unknown>>;
	if (typeof additionalProperties !== "object") return known;
	const others = fc.dictionary(fc.string({ maxLength: 8 }), valid(additionalProperties), { maxKeys: 3 });
	return fc.tuple(others, known).map(([more, own]) => ({ ...more, ...own }));
}

function texts({ format, maxLength = 60, minLength = 0, pattern }: JsonSchema): fc.Arbitrary<string> {
	if (format === "uuid") return fc.uuid();
	if (format === "email") return fc.stringMatching(/^[a-z]{1,8}@[a-z]{1,8}\.(org|net)$/);
	if (pattern !== undefined) return fc.stringMatching(new RegExp(pattern));
	const length = { minLength, maxLength: Math.max(minLength, Math.min(maxLength, 60)) };
	// `binary` includes all characters, also unprintable ones.
	return fc.oneof(
		fc.string(length),
		fc.string({ ...length, unit: "binary" }).filter((text) => text.length <= maxLength),
	);
}

function rangeOf({ maximum = 1e6, minimum = -1e6 }: JsonSchema): { min: number; max: number } {
	return { min: Math.max(minimum, -1e12), max: Math.min(maximum, 1e12) };
}
