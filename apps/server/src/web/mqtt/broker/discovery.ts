import { createHash } from "node:crypto";
import { type AttributeType, DEFAULT_OVERDUE_MS, isRecord, type JsonValue } from "@sensocto/protocol";
import type { LiveBatch } from "../../live-values/live-values.ts";
import { classesOf } from "./entity-classes.ts";

/** The topic level that marks this server's discovery messages. */
export const DISCOVERY_NODE = "sensocto";

/** Shortest time without a sample after which Home Assistant shows a measurement as unavailable, in s. */
const MIN_EXPIRY_S = 120;

/** Number of deliveries after which their intervals show how often a device sends. */
const KNOWN_DELIVERIES = 10;

/** An attribute's number of deliveries, and its longest interval in ms. */
export interface Pace {
	count: number;
	longestMs: number;
}

/**
 * Returns the time in s after which a measurement expires. It is long until the device's intervals are known. An
 * announcement without one would make an entity that has already expired available again.
 */
export function expiryOf({ count, longestMs }: Pace): number {
	return count < KNOWN_DELIVERIES ? DEFAULT_OVERDUE_MS / 1_000 : expiryAfter(longestMs);
}

/** Returns the expiry in s of a measurement whose longest interval is given in ms. */
export function expiryAfter(longestMs: number): number {
	// Powers of two, so that the announcement does not change with every longer interval.
	return MIN_EXPIRY_S * 2 ** Math.max(0, Math.ceil(Math.log2((3 * longestMs) / 1_000 / MIN_EXPIRY_S)));
}

/** Returns whether signals of a type get no entity, because Home Assistant stores every change. */
export const isTooFast = ({ delivery, shape, waveform }: AttributeType): boolean =>
	waveform === true || (shape === "vector" && delivery === "every");

/** A Home Assistant discovery message. */
export interface Discovery {
	readonly topic: string;
	readonly config: Readonly<Record<string, unknown>>;
}

/**
 * Returns the discovery messages of an attribute: one entity for a number, text or boolean, and one for each field of a
 * vector. Returns none for fast signals and for other structures.
 */
export function discoveriesOf(
	prefix: string,
	stateTopic: string,
	batch: LiveBatch,
	expiry: number,
	declines = false,
): Discovery[] {
	const { attributeId, attributeName, samples, sensorId, sensorName, type } = batch;
	const { unit, value } = samples.findLast((sample) => sample.value !== null) ?? {};
	if (value === undefined || isTooFast(type)) return [];

	const entity = (state: JsonValue | undefined, field?: string, fieldUnit = unit): Discovery[] => {
		if (typeof state === "object" || state === undefined) return [];
		const id = idOf(field === undefined ? [sensorId, attributeId] : [sensorId, attributeId, field]);
		const path = field === undefined ? "value_json.value" : `(value_json.value or {}).get('${field}')`;
		const isSwitch = typeof state === "boolean";
		// Home Assistant rejects a longer state.
		const shown = typeof state === "string" ? `(${path} | string)[:255]` : path;
		const config = {
			name: [attributeName ?? attributeId, field ?? []].flat().join(" "),
			unique_id: `sensocto_${id}`,
			state_topic: stateTopic,
			// A template renders booleans as Python does.
			value_template: `{{ ${shown} if value else None }}`,
			// An empty message clears the state.
			availability_topic: stateTopic,
			availability_template: "{{ 'online' if value else 'offline' }}",
			...(isSwitch && { payload_on: "True", payload_off: "False" }),
			...(typeof state === "number" && {
				...classesOf({
					subject: `${type.type} ${attributeId}`,
					attributeName,
					sensorName,
					unit: fieldUnit,
					hasFixedUnit: type.hasFixedUnit,
					declines,
				}),
				...(type.delivery !== "event" && { expire_after: expiry }),
			}),
			...deviceOf(sensorId, sensorName),
		};
		return [
			{ topic: `${prefix}/${isSwitch ? "binary_sensor" : "sensor"}/${DISCOVERY_NODE}/${id}/config`, config },
		];
	};

	if (type.shape !== "vector" || !isRecord(value)) return entity(value);
	return type.fields.flatMap((field) =>
		entity(value[field.name] as JsonValue, field.name, field.unit ?? unit),
	);
}

/** Returns the fields of a discovery message that assign its entity to a sensor's device. */
export function deviceOf(sensorId: string, name: string): object {
	return { device: { identifiers: [`sensocto_${idOf([sensorId])}`], name }, origin: { name: "Sensocto" } };
}

/** Returns a readable id in the characters that Home Assistant allows. The hash keeps similar ids apart. */
export function idOf(parts: readonly string[]): string {
	const hash = createHash("sha256").update(JSON.stringify(parts)).digest("hex").slice(0, 12);
	return `${parts
		.join("_")
		.replace(/[^\w-]/g, "_")
		.slice(0, 80)}_${hash}`;
}
