import { MAX_WORN_SENSORS, type SensorSummary } from "@sensocto/protocol";
import { catalogued, heartRates } from "../../charts/readout/primary-attribute.ts";
import { sharedSources } from "../../stores/source-quality.ts";
import type { LensEntry } from "../../tiles/lens-entry.ts";

/** The measures shown for a person, each with the attribute types that provide it, in order of preference. */
const MEASURES = {
	heart: ["heartrate"],
	beats: ["ecg", "ppg", "heartrate", "rr"],
	breathing: ["respiration", "breathing_rate"],
	breaths: ["breathing_rate"],
	estimatedBreaths: ["estimated_breathing_rate"],
	motion: ["accelerometer", "imu"],
	battery: ["battery"],
} as const satisfies Readonly<Record<string, readonly string[]>>;

/** A measure that can be shown for a person. */
export type Measure = keyof typeof MEASURES;

/** A person whose heart or breathing is measured, with the signals of all their sensors. */
export interface PersonSignals {
	/** The signal that represents the person: a heart signal, a breathing signal, or the quality of a missing one. */
	readonly lead: LensEntry;
	/** The user or guest who owns the sensors, or null if unknown. */
	readonly ownerId: string | null;
	/** Name of the sensor that provides `lead`. */
	readonly name: string;
	readonly sensors: readonly SensorSummary[];
	readonly signals: Readonly<Partial<Record<Measure, LensEntry>>>;
}

/** Attribute types that only a body produces. */
const BODY_TYPES: readonly string[] = [...MEASURES.beats, ...MEASURES.breathing];

/**
 * Groups sensors by the person who wears them.
 *
 * Sensors with the same owner belong to one person. Sensors without an owner belong to one person if they share a
 * connector, such as a belt and the phone that reads it. If two sensors of a connector measure the same body signal,
 * each body sensor is a separate person and the other sensors are unassigned. A replayed sensor is always a separate
 * person, because its data is unrelated to the user who replays it.
 *
 * @param ownerOf returns the owner of a sensor, for a caller who knows better than the directory
 */
export function peopleOf(
	sensors: readonly SensorSummary[],
	ownerOf = (sensor: SensorSummary): string | null => sensor.owner_id ?? null,
): PersonSignals[] {
	const people = new Map<SensorSummary, PersonSignals>();
	const add = (own: readonly SensorSummary[], ownerId: string | null): void => {
		people.set(own.find(isBodySensor)!, personOf(own, ownerId));
	};
	for (const sensor of sensors) if (isReplayed(sensor) && isBodySensor(sensor)) add([sensor], null);
	const present = sensors.filter((sensor) => !isReplayed(sensor));
	for (const [ownerId, owned] of Map.groupBy(present, ownerOf)) {
		if (ownerId !== null && fitsOnePerson(owned.filter(isBodySensor), MAX_WORN_SENSORS)) {
			if (owned.some(isBodySensor)) add(owned, ownerId);
			continue;
		}
		for (const group of Map.groupBy(owned, ({ connector_id }) => connector_id).values()) {
			const bodies = group.filter(isBodySensor);
			if (bodies.length === 0) continue;
			if (fitsOnePerson(bodies, 1)) add(group, null);
			else for (const sensor of bodies) add([sensor], null);
		}
	}
	// Use the order of the sensors, which are sorted by name.
	return sensors.flatMap((sensor) => people.get(sensor) ?? []);
}

/** Returns the preferred body signal of each sensor that has one. */
export function bodySignals(sensors: readonly SensorSummary[]): LensEntry[] {
	return sensors.flatMap((sensor) => signalOf([sensor], BODY_TYPES) ?? []);
}

const isReplayed = ({ provenance }: SensorSummary): boolean => provenance === "replayed";

function isBodySensor(sensor: SensorSummary): boolean {
	return BODY_TYPES.some((type) => attributesByType(sensor).has(type)) || sharedSources(sensor).length > 0;
}

/** Whether the sensors can belong to one person: at most `max` measure the heart, and at most `max` breathing. */
function fitsOnePerson(bodies: readonly SensorSummary[], max: number): boolean {
	return [MEASURES.beats, MEASURES.breathing].every(
		(types: readonly string[]) =>
			bodies.filter((sensor) => types.some((type) => attributesByType(sensor).has(type))).length <= max,
	);
}

function personOf(sensors: readonly SensorSummary[], ownerId: string | null): PersonSignals {
	const signals: Partial<Record<Measure, LensEntry>> = {};
	for (const [measure, types] of Object.entries(MEASURES) as [Measure, readonly string[]][]) {
		const signal = signalOf(sensors, types);
		if (signal !== undefined) signals[measure] = signal;
	}
	const [heart] = heartRates(sensors);
	if (heart !== undefined)
		signals.heart = { sensorId: heart.sensor.sensor_id, attributeId: heart.attribute.attribute_id };
	const lead = signalOf(sensors, [...BODY_TYPES, "signal_quality"])!;
	const { sensor_name: name } = sensors.find(({ sensor_id }) => sensor_id === lead.sensorId)!;
	return { lead, ownerId, name, sensors, signals };
}

/** Returns the first signal of the first of these attribute types that the sensors have. */
export function signalOf(sensors: readonly SensorSummary[], types: readonly string[]): LensEntry | undefined {
	for (const type of types) {
		for (const sensor of sensors) {
			const attributeId = attributesByType(sensor).get(type);
			if (attributeId !== undefined) return { sensorId: sensor.sensor_id, attributeId };
		}
	}
	return undefined;
}

/**
 * Cache for `attributesByType`, because sensor lists update four times per second. A changed sensor is a new object, so
 * entries never go stale.
 */
const attributeCache = new WeakMap<SensorSummary, ReadonlyMap<string, string>>();

/** Maps each attribute type to the id of the sensor's first attribute of that type. */
function attributesByType(sensor: SensorSummary): ReadonlyMap<string, string> {
	let attributes = attributeCache.get(sensor);
	if (attributes === undefined) {
		const lastFirst = sensor.attributes.toReversed();
		attributes = new Map(lastFirst.map((one) => [catalogued(one).type, one.attribute_id]));
		attributeCache.set(sensor, attributes);
	}
	return attributes;
}
