import { isMissing } from "../reading/number-text.ts";
import { valueReader } from "../reading/value-reader.ts";
import type { AttributeType } from "./attribute-type.ts";
import { readNumber, readState } from "./read-number.ts";

/** State of a switch or a door. For a threshold's limits, on and open count as 1, off and closed as 0. */
export type SwitchState = "on" | "off" | "open" | "closed";

/** Parses the state of a switch or a door, in any form that devices send. Returns undefined for any other value. */
export function readSwitch(value: unknown): SwitchState | undefined {
	const word = typeof value === "string" ? value.trim().toLowerCase() : undefined;
	if (word === "open" || word === "closed") return word;
	return (["off", "on"] as const)[readState([false, true], value) ?? -1];
}

/**
 * Returns what a threshold's limits apply to, or null if the signal can have no limits. Of a vector with a main
 * component, such as a battery's level, they apply to that component.
 *
 * @param lastPayload The signal's latest value, which decides for a JSON signal.
 */
export function alarmScale(
	{ bare, fields, shape }: AttributeType,
	lastPayload: unknown,
): "number" | "on_off" | "open_closed" | null {
	if (shape === "structured") {
		const state = readSwitch(lastPayload ?? false);
		if (state === undefined) return readNumber(lastPayload) === undefined ? null : "number";
		return state === "on" || state === "off" ? "on_off" : "open_closed";
	}
	if (fields.length === 1 && fields[0]!.states?.length === 2) return "on_off";
	return shape === "scalar" || bare ? "number" : null;
}

/** The number or state that a threshold compares. NaN is an unknown value, and null any other value, such as text. */
export type AlarmLevel = number | SwitchState | null;

/** Returns the level of a sample. Hot path. */
export function alarmLevel(type: AttributeType, sample: unknown): AlarmLevel {
	if (type.shape === "structured")
		return readSwitch(sample) ?? readNumber(sample) ?? (isMissing(sample) ? Number.NaN : null);
	const value = (typeof sample === "number" ? sample : (sample as Float64Array)[0]) as number;
	const scale = alarmScale(type, undefined);
	if (scale === null) return sample instanceof Float64Array && sample.every(Number.isNaN) ? Number.NaN : null;
	if (scale === "number" || Number.isNaN(value)) return value;
	return value === readState(type.fields[0]!.states!, true) ? "on" : "off";
}

/** Returns the level of the payload that a sensor's summary lists as a signal's last value. */
export function lastLevel(type: AttributeType, payload: unknown): AlarmLevel {
	const sample = valueReader(type, { stated: null }).sample(payload);
	return sample === undefined ? null : alarmLevel(type, sample);
}

/** Returns the number that is compared with the limits. */
export function levelValue(level: AlarmLevel): number {
	return typeof level === "string" ? Number(level === "on" || level === "open") : (level ?? Number.NaN);
}

/** Returns the reason why a level cannot be compared with limits, or null if it can. */
export function whyUnusable(level: AlarmLevel): "not_a_number" | "unknown_value" | null {
	if (level === null) return "not_a_number";
	return Number.isNaN(level) ? "unknown_value" : null;
}
