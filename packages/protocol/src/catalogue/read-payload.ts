import { isRecord, type JsonRecord, type JsonValue } from "../json.ts";
import type { AttributeType, Field } from "./attribute-type.ts";
import { lookUp } from "./field-path.ts";
import { imuFromCsv } from "./imu-csv.ts";

/**
 * A sample in canonical form: a number for a scalar type, an array of components (NaN if missing) for a vector type, or
 * JSON for a structured type.
 */
export type Sample = number | Float64Array | JsonValue;

/** Reader for the individual components of a payload. */
export interface Components {
	/**
	 * Returns the component at `index` as a number, NaN if it is reported as missing, or undefined if `value` is
	 * invalid.
	 *
	 * @param unit the unit specified in the payload.
	 */
	read(index: number, value: unknown, unit: string | undefined): number | undefined;
}

const UNIT_KEYS: readonly string[] = ["unit", "units", "unit_of_measurement", "uom"];

/** Returns whether this payload key specifies the unit of the values. */
export function isUnitKey(key: string): boolean {
	return UNIT_KEYS.includes(key);
}

/** Returns the unit that a payload specifies for its values. */
export function payloadUnit(payload: unknown): string | undefined {
	if (!isRecord(payload)) return undefined;
	for (const key of UNIT_KEYS) {
		const unit = payload[key];
		if (typeof unit === "string" && unit !== "") return unit;
	}
	return undefined;
}

/** Extracts a type's components from a payload of any known shape. Returns undefined if there are none. */
export function readPayload(
	type: AttributeType,
	payload: unknown,
	event: string | undefined,
	components: Components,
): Sample | undefined {
	switch (type.shape) {
		case "scalar":
			return readScalar(type, payload, components);
		case "vector":
			return readVector(type, payload, event, components);
		case "structured":
			return readStructured(type, payload);
	}
}

function readScalar(type: AttributeType, payload: unknown, components: Components): number | undefined {
	if (!isRecord(payload)) return components.read(0, payload, undefined);
	const unit = payloadUnit(payload);
	const value =
		type.hundredths && payload.integer !== undefined
			? fromHundredths(payload, components)
			: lookUp(payload, type.fields[0]!);
	return components.read(0, value, unit);
}

function fromHundredths(payload: JsonRecord, components: Components): number | undefined {
	const integer = components.read(0, payload.integer, undefined);
	const decimal = components.read(0, payload.decimal ?? 0, undefined);
	if (integer === undefined || decimal === undefined) return undefined;
	return integer < 0 ? integer - decimal / 100 : integer + decimal / 100;
}

function readVector(
	type: AttributeType,
	payload: unknown,
	event: string | undefined,
	components: Components,
): Float64Array | undefined {
	if (type.text === "imu-csv" && typeof payload === "string") {
		return imuFromCsv(payload, type.fields.length)?.map((value, index) =>
			Number.isNaN(value) ? value : (components.read(index, value, undefined) ?? value),
		);
	}
	const sample = new Float64Array(type.fields.length).fill(Number.NaN);
	let readable = type.emptyIsSample === true && (isRecord(payload) || payload === null);
	if (isRecord(payload)) {
		const unit = payloadUnit(payload);
		for (let i = 0; i < sample.length; i++) {
			const value = components.read(i, lookUp(payload, type.fields[i]!), unit);
			if (value === undefined) continue;
			if (Math.abs(value) > (type.fields[i]!.limit ?? Number.POSITIVE_INFINITY)) return undefined;
			sample[i] = value;
			readable = true;
		}
	} else if (type.bare) {
		const value = components.read(0, payload, undefined);
		if (value === undefined) return undefined;
		sample[0] = value;
		readable = true;
	}
	if (event !== undefined) readable = setEvent(type.fields, sample, event, components) || readable;
	return readable ? sample : undefined;
}

function setEvent(
	fields: readonly Field[],
	sample: Float64Array,
	event: string,
	components: Components,
): boolean {
	const index = fields.findIndex((field) => field.name === "event");
	if (index < 0) return false;
	const value = components.read(index, event, undefined);
	if (value === undefined) return false;
	sample[index] = value;
	return true;
}

function readStructured(type: AttributeType, payload: unknown): JsonValue | undefined {
	if (type.text === "json" && typeof payload === "string") return parseRecord(payload);
	switch (typeof payload) {
		case "string":
		case "boolean":
			return payload;
		case "number":
			return Number.isFinite(payload) ? payload : undefined;
		case "object":
			return payload as JsonValue;
		default:
			return undefined;
	}
}

function parseRecord(text: string): JsonValue | undefined {
	try {
		const value: unknown = JSON.parse(text);
		return isRecord(value) ? (value as JsonValue) : undefined;
	} catch {
		// A string that is not JSON does not match this type. The caller decides how to handle it.
		return undefined;
	}
}
