import type { AttributeType } from "../catalogue/attribute-type.ts";
import { OTHER_NUMBER, STRUCTURED } from "../catalogue/catalogue.ts";
import { normalise } from "../catalogue/normalise.ts";
import { payloadUnit } from "../catalogue/read-payload.ts";
import { readText } from "../ids.ts";
import { isRecord } from "../json.ts";
import { LIMITS } from "../limits.ts";
import { unitSymbol } from "../units/convert-unit.ts";
import { isNumberText, readNumberText } from "./number-text.ts";
import { unfold } from "./unfold.ts";
import { valueReader } from "./value-reader.ts";

/**
 * Determines an attribute's type from its first value. Uses the type suggested by the name if the value matches it,
 * and otherwise the value's own type. So `light: 300` is a light, `light: "on"` is text, and a blind's `position` is a
 * number.
 */
export function typeByValue(suggested: AttributeType, payload: unknown): AttributeType {
	if (hasFormOf(suggested, payload)) return suggested;
	return hasFormOf(OTHER_NUMBER, payload) ? OTHER_NUMBER : STRUCTURED;
}

/** Returns the symbol of the unit that a value states, after its number or in a member such as `unit`. */
export function unitByValue(payload: unknown): string | undefined {
	const value = isRecord(payload) ? payload.value : payload;
	const text = typeof value === "string" && isNumberText(value) ? readNumberText(value) : undefined;
	const unit = (typeof text === "object" ? text.unit : undefined) ?? payloadUnit(payload);
	return unit === undefined ? undefined : readText(unitSymbol(unit), LIMITS.unitLength);
}

/** Returns whether a value has the shape of a type, ignoring its unit. */
function hasFormOf(type: AttributeType, payload: unknown): boolean {
	const parts = unfold(type, payload);
	if (parts !== undefined) {
		const [first] = parts.values;
		return parts.leads.length > 0 || first === payload || first === undefined || hasFormOf(type, first);
	}
	if (type.shape === "scalar" && typeof payload === "string") {
		if (isNumberText(payload)) return true;
	}
	return (
		normalise(type, payload) !== undefined ||
		valueReader(type, { stated: null }).sample(payload) !== undefined
	);
}
