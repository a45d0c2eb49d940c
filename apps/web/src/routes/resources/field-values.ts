import type { EditableField, EditableFields } from "../../api/resource-api.ts";

/** What a form's input holds: the state of a checkbox, text, or the inputs of a list of objects. */
export type FieldInput = string | boolean | ItemInputs[];

/** The inputs of one object in a list, by property. */
export type ItemInputs = { [name: string]: FieldInput };

/** Returns a field's schema without its null alternative. */
export function kindOf(field: EditableField): EditableField {
	const kind = field.anyOf?.find(({ type }) => type !== "null") ?? field;
	return { ...kind, type: [kind.type].flat().find((type) => type !== "null") ?? "string" };
}

/** Whether an empty input is a valid value of the field. */
export function mayBeEmpty(field: EditableField): boolean {
	return field.anyOf !== undefined || Array.isArray(field.type) || field.type === "array";
}

/** Returns the inputs for an object's fields. */
export function inputsOf(fields: EditableFields, values: Readonly<Record<string, unknown>> = {}): ItemInputs {
	return Object.fromEntries(
		Object.entries(fields).map(([name, field]) => [name, inputOf(field, values[name])]),
	);
}

/** Converts a stored value for its input. A list is separated by commas. */
function inputOf(field: EditableField, value: unknown): FieldInput {
	const kind = kindOf(field);
	if (kind.type === "boolean") return value === true;
	const itemFields = kind.items?.properties;
	if (itemFields !== undefined)
		return Array.isArray(value) ? value.map((item) => inputsOf(itemFields, item)) : [];
	return Array.isArray(value) ? value.join(", ") : String(value ?? kind.enum?.[0] ?? "");
}

/** Converts an input for the API. */
export function fieldValue(field: EditableField, input: FieldInput): unknown {
	if (typeof input === "boolean") return input;
	if (Array.isArray(input)) {
		const itemFields = Object.entries(kindOf(field).items?.properties ?? {});
		return input.map((item) =>
			Object.fromEntries(itemFields.map(([name, each]) => [name, fieldValue(each, item[name]!)])),
		);
	}
	if (kindOf(field).type === "number" && input !== "") {
		const number = Number(input.replace(",", "."));
		// The server's error names the field that is not a number.
		return Number.isFinite(number) && input.trim() !== "" ? number : input;
	}
	if (kindOf(field).type === "array") {
		const items = input.split(",").map((item) => item.trim());
		return [...new Set(items)].filter((item) => item !== "");
	}
	return input === "" && mayBeEmpty(field) ? null : input;
}
