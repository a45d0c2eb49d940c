import { type AttributeSummary, type JsonValue, LIMITS, present, typeOfAttribute } from "@sensocto/protocol";
import type { SensorStore, StoredAttribute, StoredSensor } from "../../storage/history/sensor-store.ts";
import type { DisplaySettingsStore } from "./display-settings.ts";
import type { Registry } from "./registry.ts";
import { type LastSummary, type SensorIdentity, SensorRecord } from "./sensor-record.ts";

/** Maximum number of offline sensors in lists. The most recently seen are retained. */
export const KNOWN_SENSORS = 10_000;

/** Fills the registry with stored sensors, offline, each with its last known values. */
export async function loadKnownSensors(
	store: SensorStore,
	registry: Registry<SensorRecord>,
	names?: Pick<DisplaySettingsStore, "apply">,
): Promise<void> {
	for (const sensor of await store.loadRecent(KNOWN_SENSORS)) registerStored(sensor, registry, names);
}

/** Adds a stored sensor to the registry as offline, with its last known values. */
export function registerStored(
	sensor: StoredSensor,
	registry: Registry<SensorRecord>,
	names?: Pick<DisplaySettingsStore, "apply">,
): SensorRecord {
	const record = registry.register(sensor.sensorId, (order) => toRecord(sensor, order));
	names?.apply(record);
	if (record.sensor === null) record.lastSummary = toSummary(sensor);
	recallInterruptions(record, sensor);
	return record;
}

/** Adds a stored sensor's interrupted attributes to its record. */
export function recallInterruptions(record: SensorRecord, { attributes }: StoredSensor): void {
	for (const { attributeId, isInterrupted } of attributes) if (isInterrupted) record.interrupt(attributeId);
}

/** Returns the last known state of a stored sensor. */
export function toSummary(sensor: StoredSensor): LastSummary {
	const attributes = sensor.attributes.map(toAttribute);
	const { clockOffsetMs = null, clockSetMs = null } = sensor;
	return { attributes, window_ms: 0, clock_offset_ms: clockOffsetMs, clock_set_ms: clockSetMs };
}

/** Adds the stored attributes that a record's last summary lacks. */
export function withStoredAttributes(last: LastSummary | null, stored: LastSummary): LastSummary {
	const known = last ?? { ...stored, attributes: [] };
	const ids = new Set(known.attributes.map(({ attribute_id }) => attribute_id));
	const past = stored.attributes.filter(({ attribute_id }) => !ids.has(attribute_id));
	return { ...known, attributes: [...known.attributes, ...past].slice(0, LIMITS.attributesPerSensor) };
}

/** Returns the identity that a stored sensor's device last reported. */
export function identityOf(sensor: StoredSensor): SensorIdentity {
	return {
		name: sensor.name,
		type: sensor.type,
		connectorId: sensor.connectorId ?? sensor.sensorId,
		connectorName: sensor.connectorName ?? "Unknown",
		connectorType: sensor.connectorType,
		provenance: sensor.provenance === "derived" ? "real" : sensor.provenance,
		source: sensor.source,
	};
}

/** Returns an offline record of a stored sensor. */
export function toRecord(sensor: StoredSensor, order: number): SensorRecord {
	const record = new SensorRecord(sensor.sensorId, order, identityOf(sensor));
	record.lastSeenAt = sensor.lastSeenMs;
	record.isStored = true;
	return record;
}

function toAttribute(attribute: StoredAttribute): AttributeSummary {
	const type = typeOfAttribute(named(attribute));
	const rate = attribute.samplingRateHz ?? 1_000 / type.intervalMs;
	return {
		attribute_id: attribute.attributeId,
		attribute_type: attribute.attributeType,
		display_name: attribute.displayName,
		unit: attribute.unit,
		sampling_rate: rate,
		interval_ms: Math.round(1_000_000 / rate) / 1_000,
		provenance: attribute.provenance,
		derived_from: attribute.derivedFrom,
		last_value:
			attribute.last === null
				? null
				: { timestamp: attribute.last.timestamp, payload: payloadOf(attribute, attribute.last.sample) },
		rate_hz: 0,
	};
}

function named({ attributeId, attributeType }: StoredAttribute): {
	attribute_id: string;
	attribute_type: string;
} {
	return { attribute_id: attributeId, attribute_type: attributeType };
}

function payloadOf(attribute: StoredAttribute, sample: unknown): JsonValue {
	if (typeof sample === "number") return Number.isFinite(sample) ? sample : null;
	if (!Array.isArray(sample) || attribute.stride === 1) return sample as JsonValue;
	return present(typeOfAttribute(named(attribute)), Float64Array.from(sample as number[]));
}
