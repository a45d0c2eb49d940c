import {
	type AttributeSummary,
	type AttributeType,
	CATALOGUE,
	findAttributeType,
	HOUR_MS,
	present,
	type SensorSummary,
} from "@sensocto/protocol";
import { PLAYGROUND_START } from "./playground-clock.ts";
import { stepOf, syntheticNumbers, syntheticStructured } from "./synthetic-signal.ts";

/** A sensor that exists only in the browser tab. */
export interface SyntheticSensor {
	readonly summary: SensorSummary;
	readonly seed: number;
	/** Time of the last sample, in epoch ms. Absent if the sensor keeps sending. */
	readonly endsAt?: number;
}

const NAMES = ["Ada", "Ben", "Cleo", "Dario", "Eva", "Finn", "Gina", "Hugo", "Iris", "Jonas"];
const WORN = ["ecg", "heartrate", "respiration", "breathing_rate", "accelerometer", "battery"];

/** Sensor name for the attribute types of each lens. All other types share one sensor. */
const THEMES: Readonly<Record<string, string>> = {
	heartrate: "Pulse",
	hrv: "Pulse",
	pulse: "Pulse",
	spo2: "Pulse",
	motion: "Motion",
	skeleton: "Dancer",
	location: "Walk",
	environment: "Weather",
	marine: "Harbour",
	gaze: "Glasses",
	host: "Computer",
};

/** Returns ten people, sensors for the catalogue's remaining types, and a sensor for each tile state. */
export function syntheticSensors(): SyntheticSensor[] {
	const people = NAMES.map((name, seed) => sensor(`person-${seed + 1}`, name, seed, WORN.map(typeNamed)));
	const others = Map.groupBy(
		CATALOGUE.filter(({ type }) => !WORN.includes(type)),
		({ lens }) => THEMES[lens ?? ""] ?? "Other signals",
	);
	const devices = Array.from(others, ([name, types], index) =>
		sensor(name.toLowerCase().replaceAll(" ", "-"), name, NAMES.length + index, types),
	);
	return [...people, ...devices, ...problemSensors()];
}

/** Returns a stale sensor, an offline sensor and a sensor without values. */
function problemSensors(): SyntheticSensor[] {
	const types = ["temperature", "humidity"].map(typeNamed);
	const silent = sensor("silent", "Silent sensor", 30, types, PLAYGROUND_START - 120_000);
	const gone = sensor("gone", "Lost sensor", 31, types, PLAYGROUND_START - 300_000);
	const fresh = sensor("fresh", "New sensor", 32, types, 0);
	const lost = { status: "offline", last_seen_at: PLAYGROUND_START - 300_000 } as const;
	return [silent, { ...gone, summary: { ...gone.summary, ...lost } }, fresh];
}

function sensor(
	id: string,
	name: string,
	seed: number,
	types: readonly AttributeType[],
	endsAt?: number,
): SyntheticSensor {
	const summary: SensorSummary = {
		sensor_id: `playground-${id}`,
		sensor_name: name,
		sensor_type: "synthetic",
		connector_id: `playground-${id}`,
		connector_name: "Playground",
		provenance: "simulated",
		source: null,
		status: "online",
		online_since: PLAYGROUND_START - HOUR_MS,
		last_seen_at: PLAYGROUND_START,
		attention_level: "high",
		window_ms: 0,
		clock_offset_ms: 0,
		attributes: types.map((type) => attribute(type, seed, endsAt ?? PLAYGROUND_START)),
	};
	return { summary, seed, ...(endsAt !== undefined && { endsAt }) };
}

function attribute(type: AttributeType, seed: number, until: number): AttributeSummary {
	const step = stepOf(type);
	const timestamp = Math.floor(until / step) * step;
	return {
		attribute_id: type.type,
		attribute_type: type.type,
		display_name: null,
		unit: type.unit,
		sampling_rate: 1000 / step,
		interval_ms: type.delivery === "event" ? type.intervalMs : step,
		provenance: "simulated",
		derived_from: null,
		last_value: until === 0 ? null : { payload: payloadAt(type, seed, timestamp), timestamp },
		rate_hz: 1000 / step,
	};
}

function payloadAt(
	type: AttributeType,
	seed: number,
	time: number,
): NonNullable<AttributeSummary["last_value"]>["payload"] {
	if (type.shape === "structured") return syntheticStructured(type, seed, time);
	const numbers = syntheticNumbers(type, seed, time);
	return present(type, type.shape === "scalar" ? (numbers[0] ?? Number.NaN) : Float64Array.from(numbers));
}

function typeNamed(name: string): AttributeType {
	const type = findAttributeType(name);
	if (type === undefined) throw new Error(`The catalogue has no type "${name}".`);
	return type;
}
