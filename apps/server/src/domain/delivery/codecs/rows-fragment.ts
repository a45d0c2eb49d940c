import { type JsonValue, present } from "@sensocto/protocol";
import { storageKind } from "../../samples/attribute.ts";
import type { StreamSource } from "../topics/stream-source.ts";
import type { LateSample } from "../topics/topic-lane.ts";
import { plainRows } from "./plain-rows.ts";
import { shortFloat } from "./wire-number.ts";

/**
 * Encodes one attribute's samples in the row format of legacy viewers: `M`, or `[M, …]` if every sample is delivered.
 *
 * `M` is `{sensor_id, attribute_id, payload, timestamp}`. Latest-wins attributes send only their newest sample.
 */
export function rowsFragment(
	sensorId: string,
	attribute: StreamSource,
	from: number,
	to: number,
	late: readonly LateSample[] | null,
): string {
	const every = attribute.type.delivery !== "latest";
	const ids = `"sensor_id":${JSON.stringify(sensorId)},"attribute_id":${JSON.stringify(attribute.id)}`;
	const row = (timestamp: number, payload: JsonValue): string => {
		const fields = Number.isFinite(payload)
			? `"payload":${payload}`
			: JSON.stringify(asSent(payload)).slice(1, -1);
		// Clients of this format accept only integer milliseconds.
		return `{${ids},${fields},"timestamp":${Math.floor(timestamp)}}`;
	};
	if (!every) return to > 0 ? row(attribute.ring.timeAt(to - 1), payloadAt(attribute, to - 1)) : "null";
	const plain = late === null ? plainRows(ids, attribute, from, to) : undefined;
	if (plain !== undefined) return plain;
	const rows: string[] = [];
	for (const sample of late ?? []) rows.push(row(sample.time, presentParts(attribute, sample.values)));
	for (let position = from; position < to; position++) {
		rows.push(row(attribute.ring.timeAt(position), payloadAt(attribute, position)));
	}
	return `[${rows.join(",")}]`;
}

/** For buttons, moves the event out of the payload: the payload is the value, and `event` is a sibling field. */
function asSent(payload: JsonValue): { payload: JsonValue; event?: JsonValue } {
	if (typeof payload !== "object" || payload === null || Array.isArray(payload)) return { payload };
	const { event, value } = payload;
	return event === undefined || value === undefined ? { payload } : { payload: value, event };
}

/** Returns the sample at a ring position in the form of a device's payload. */
export function payloadAt(attribute: StreamSource, position: number): JsonValue {
	const { ring } = attribute;
	if (ring.stride === 1) return presentParts(attribute, [ring.valueAt(position)]);
	const parts: unknown[] = [];
	for (let k = 0; k < ring.stride; k++) parts.push(ring.valueAt(position, k));
	return presentParts(attribute, parts);
}

function presentParts(attribute: StreamSource, parts: readonly unknown[]): JsonValue {
	const { type } = attribute;
	if (type.shape === "structured") return parts[0] as JsonValue;
	const short = storageKind(type) === 32;
	if (type.shape === "scalar")
		return present(type, short ? shortFloat(parts[0] as number) : (parts[0] as number));
	const numbers = Float64Array.from(parts as number[], (value) => (short ? shortFloat(value) : value));
	// A sample with no known component is sent as null (unknown), not as an empty object.
	if (numbers.every((number) => !Number.isFinite(number))) return null;
	return present(type, type.shape === "vector" ? numbers : numbers[0]!);
}
