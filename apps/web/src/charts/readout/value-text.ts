import { type AttributeType, type JsonValue, relateUnits } from "@sensocto/protocol";
import { numberText } from "../../text/number-text.ts";
import { toShown } from "../../text/shown-unit.ts";
import { word } from "../../text/word.ts";
import { fieldUnit } from "./field-unit.ts";

/** A formatted value: the number or label, and its unit ("" if it has none). */
export interface ValueText {
	text: string;
	unit: string;
}

/** Generic numeric types, which specify no precision. */
const GENERIC_NUMBER_TYPES: readonly string[] = ["numeric", "other_number"];

/** Returns the decimals for a generic number: none for integers, else enough for two or three significant digits. */
export function fittingDigits(value: number): number {
	if (!Number.isFinite(value) || Number.isInteger(value)) return 0;
	const magnitude = Math.floor(Math.log10(Math.abs(value)));
	return Math.min(8, Math.max(0, (magnitude < 0 ? 1 : 2) - magnitude));
}

/** Maximum number of vector components shown on one line. */
const SHOWN_COMPONENTS = 4;

/** Components that describe a sample's quality instead of its value. */
const QUALITY_FIELDS: readonly string[] = ["confidence", "accuracy"];

/**
 * Returns the fields that a tile draws and shows: the speed of a position, the first group of a vector, or else the
 * first field. A group's fields share a unit and a name prefix, such as `accelerometer` in `accelerometer.x`.
 */
export function shownFields(type: AttributeType): readonly number[] {
	if (type.tile === "map") return [type.fields.findIndex((field) => field.name === "speed")];
	if (type.tile !== "vector") return type.fields.length > 0 ? [0] : [];
	const numbers = type.fields.flatMap((field, index) =>
		field.states === undefined && !QUALITY_FIELDS.includes(field.name) ? [index] : [],
	);
	const first = type.fields[numbers[0] ?? -1];
	if (first === undefined) return [];
	return numbers
		.filter((index) => {
			const field = type.fields[index]!;
			return field.unit === first.unit && stem(field.name) === stem(first.name);
		})
		.slice(0, SHOWN_COMPONENTS);
}

function stem(name: string): string {
	return name.slice(0, Math.max(0, name.lastIndexOf(".")));
}

/** Labels for boolean states. */
const STATE_LABELS: Readonly<Record<string, string>> = { true: "yes", false: "no" };

/** Whether a type's decimals suit a unit: 0.8 s needs more of them than 800 ms, and so may a number without a unit. */
function hasOwnDigits(type: AttributeType, index: number, unit: string): boolean {
	if (GENERIC_NUMBER_TYPES.includes(type.type)) return false;
	if (type.unit === null || type.fields[index]?.unit !== undefined) return true;
	const relation = relateUnits(unit, type.unit);
	return typeof relation === "object" && relation.scale < 10;
}

/** Formats one field in the user's display unit. `unit` is the attribute's unit, used if the field declares none. */
export function fieldText(type: AttributeType, index: number, value: number, unit: string | null): ValueText {
	const field = type.fields[index];
	if (field?.states !== undefined) {
		const state = field.states[value];
		if (state === undefined) return { text: "—", unit: "" };
		return { text: word(STATE_LABELS[String(state)] ?? String(state).replaceAll("_", " ")), unit: "" };
	}
	const shown = fieldUnit(type, index, unit);
	const number = toShown(shown, value);
	const digits = hasOwnDigits(type, index, shown.unit)
		? (field?.digits ?? type.digits)
		: fittingDigits(number);
	return { text: numberText(number, digits), unit: shown.unit };
}

/** Formats a sample's shown fields: a single value, or "x · y · z" with their common unit. */
export function sampleText(
	type: AttributeType,
	values: (index: number) => number,
	unit: string | null,
): ValueText {
	const texts = shownFields(type).map((index) => fieldText(type, index, values(index), unit));
	const first = texts[0];
	if (first === undefined) return { text: "", unit: "" };
	return { text: texts.map((entry) => entry.text).join(" · "), unit: first.unit };
}

/** Formats a structured value briefly: its title if it has one, or else truncated JSON. */
export function structuredText(value: JsonValue | undefined): string {
	if (value === undefined || value === null) return "—";
	if (typeof value === "boolean") return word(value ? "on" : "off");
	// Some manufacturers send states in upper case. Treat "ON" like any other state.
	if (typeof value === "string" && /^(ON|OFF|OPEN|CLOSED)$/.test(value)) return word(value.toLowerCase());
	if (typeof value !== "object") return String(value);
	if (!Array.isArray(value)) {
		const { title, artist, description } = value as Record<string, JsonValue | undefined>;
		if (typeof title === "string") {
			const more = artist ?? description;
			return typeof more === "string" ? `${title} — ${more}` : title;
		}
	}
	const text = JSON.stringify(value);
	return text.length > 160 ? `${text.slice(0, 159)}…` : text;
}
