import type { EditableField } from "../../api/resource-api.ts";

/** What a form's input holds: the state of a checkbox, or text. */
export type FieldInput = string | boolean;

/** Returns a field's schema without its null alternative. */
export function kindOf(field: EditableField): EditableField {
	const kind = field.anyOf?.find(({ type }) => type !== "null") ?? field;
	return { ...kind, type: [kind.type].flat().find((type) => type !== "null") ?? "string" };
}

/** Whether an empty input is a valid value of the field. */
export function mayBeEmpty(field: EditableField): boolean {
	return field.anyOf !== undefined || Array.isArray(field.type) || field.type === "array";
}

/** Converts a stored value for its input. A list is separated by commas. */
export function inputOf(field: EditableField, value: unknown): FieldInput {
	const kind = kindOf(field);
	if (kind.type === "boolean") return value === true;
	return Array.isArray(value) ? value.join(", ") : String(value ?? kind.enum?.[0] ?? "");
}

/** Converts an input for the API. */
export function fieldValue(field: EditableField, input: FieldInput): unknown {
	if (typeof input === "boolean") return input;
	if (kindOf(field).type === "array") {
		const items = input.split(",").map((item) => item.trim());
		return [...new Set(items)].filter((item) => item !== "");
	}
	return input === "" && mayBeEmpty(field) ? null : input;
}
