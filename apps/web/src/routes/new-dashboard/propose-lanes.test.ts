import { type SensorSummary, VIEW_LIMITS } from "@sensocto/protocol";
import { viewSchema } from "@sensocto/protocol/schemas";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { proposeLanes } from "./propose-lanes.ts";

const SIGNALS = {
	temperature: {},
	humidity: {},
	battery: {},
	heartrate: {},
	ecg: {},
	geolocation: {},
	accelerometer: {},
	firmware: {},
	door: { attribute_type: "structured" },
	force: { attribute_type: "numeric", interval_ms: 10 },
	fan: { attribute_type: "structured", control: { kind: "switch" } },
};

type Name = keyof typeof SIGNALS;

const sensorOf = (names: readonly Name[], index: number): SensorSummary =>
	({
		sensor_id: `s${index}`,
		attributes: names.map((name) => ({
			attribute_id: name,
			attribute_type: name,
			interval_ms: 1_000,
			derived_from: null,
			...SIGNALS[name],
		})),
	}) as SensorSummary;

it.each<[Name[][], string]>([
	[[["temperature", "door"]], "temperature value 1, temperature line 3, door 4"],
	[
		[["battery", "firmware", "heartrate", "ecg"], ["force"]],
		"battery value 2, heartrate value 2, ecg 4, force 4",
	],
	[
		[
			["temperature", "humidity", "fan"],
			["temperature", "humidity", "battery"],
		],
		"temperature value 2, humidity value 2, temperature value 2, humidity value 1, battery value 1, fan 4",
	],
	[[["geolocation", "accelerometer"], ["geolocation"]], "accelerometer 4, geolocation 2, geolocation 2"],
	[[["firmware"], []], ""],
])("proposes lanes for %j", (sensors, expected) => {
	const lanes = proposeLanes(sensors.map(sensorOf));
	const texts = lanes.map(({ attribute_id, show, width }) =>
		[attribute_id, show, width].filter(Boolean).join(" "),
	);
	expect(texts.join(", ")).toBe(expected);
});

it("proposes a valid view with full rows, and with every measurement that fits", async () => {
	const names = fc.subarray(Object.keys(SIGNALS).filter((name) => name !== "firmware") as Name[], {
		minLength: 1,
	});
	await fc.assert(
		fc.property(fc.array(names, { minLength: 1, maxLength: 70, size: "max" }), (sensors) => {
			const { lanes } = viewSchema.parse({
				name: "A",
				window_ms: null,
				lanes: proposeLanes(sensors.map(sensorOf)),
			});
			const shown = new Set(lanes.map(({ attribute_id, sensor_id }) => `${sensor_id}/${attribute_id}`));
			expect(shown.size).toBe(Math.min(VIEW_LIMITS.lanes, sensors.flat().length));
			let used = 0;
			for (const { width = 4 } of lanes) {
				expect(used + width).toBeLessThanOrEqual(4);
				used = (used + width) % 4;
			}
			expect(used).toBe(0);
		}),
	);
});
