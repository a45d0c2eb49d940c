import type { KnownAttribute, KnownAttributes } from "@sensocto/formats/messages";
import { readAttributeName, typeOfAttribute } from "@sensocto/protocol";
import { payloadAt } from "../../domain/delivery/codecs/rows-fragment.ts";
import type { SensorIndexPart } from "../../domain/sensor-index/part.ts";
import type { SensorRecord } from "../../domain/sensor-index/sensor-record.ts";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";

/** Returns the attribute lookup for one message. It covers only the sensors that the sender may feed. */
export function knownAttributes(
	{ ownership, registry, idResolver }: Pick<SensorIndexPart, "ownership" | "registry" | "idResolver">,
	sender: Identity,
): KnownAttributes {
	const records = new Map<string, SensorRecord | undefined>();
	return (sensorId, name) => {
		if (!records.has(sensorId)) {
			const id = idResolver.resolveForFeeding(sender, sensorId);
			records.set(sensorId, may(sender, "feed", ownership.resource(id)) ? registry.lookup(id) : undefined);
		}
		const record = records.get(sensorId);
		const id = record && readAttributeName(name)?.id;
		return id === undefined ? undefined : attributeOf(record!, id);
	};
}

function attributeOf({ lastSummary, store }: SensorRecord, id: string): KnownAttribute | undefined {
	const live = store?.get(id);
	// A value must keep its stated unit unless the reader is known to give that unit to a bare number.
	const deviceUnit = live === undefined || live.reader.units.settle ? "" : live.meta.deviceUnit;
	if (live !== undefined && live.ring.length > 0) {
		const { meta, ring, type } = live;
		return {
			type,
			unit: meta.unit,
			deviceUnit,
			last: { payload: payloadAt(live, ring.head - 1), timestamp: ring.lastTime },
		};
	}
	const past = lastSummary?.attributes.find(({ attribute_id }) => attribute_id === id);
	const last = past?.last_value ?? null;
	if (live !== undefined) return { type: live.type, unit: live.meta.unit, deviceUnit, last };
	return past && { type: typeOfAttribute(past), unit: past.unit, deviceUnit, last };
}
