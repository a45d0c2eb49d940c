import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { attributeType, CATALOGUE, findAttributeType } from "../catalogue/catalogue.ts";
import { present } from "../catalogue/present.ts";
import { PROPERTY_RUNS } from "../property-runs.ts";
import { ValueReader } from "./value-reader.ts";

/** Reads values in order with one reader for the type, using its canonical unit or a declared one. */
function read(name: string, unit: string | null, ...payloads: unknown[]): unknown[] {
	const type = attributeType(name);
	const reader = new ValueReader(type, { stated: unit ?? type.unit });
	return payloads.map((payload) => {
		const sample = reader.sample(payload);
		return sample === undefined ? "refused" : present(type, sample);
	});
}

describe("an attribute's values", () => {
	it("are gaps where the device has no value", () => {
		const missing = [
			"nan",
			null,
			"",
			"--",
			"unavailable",
			"unknown",
			"none",
			"error",
			{ value: "n/a" },
			Number.NaN,
		];
		expect(read("moisture", null, ...missing)).toEqual(missing.map(() => null));
		expect(read("heartrate", null, ...missing)).toEqual(missing.map(() => null));
		expect(read("battery", null, "unavailable", { level: null })).toEqual([{}, {}]);
		expect(read("geolocation", null, { latitude: null, longitude: null })).toEqual([{}]);
	});

	it("are parsed from strings, and rejected if a comma is ambiguous", () => {
		expect(read("soil", null, "41.5", " 71 ", "21,5", "1 013,2", "1,234", "warm")).toEqual([
			...[41.5, 71, 21.5, 1013.2, "refused", "refused"],
		]);
		expect(read("geolocation", null, { lat: "47,05", lon: "8.31" })).toEqual([
			{ latitude: 47.05, longitude: 8.31 },
		]);
	});

	it.each([
		["temperature", null, { value: 68, unit: "F" }, 20],
		["temperature", "°F", { value: 20, unit: "celsius" }, 68],
		["temperature", "K", "20 °C", 293.15],
		["pressure", null, { value: 101_325, unit: "Pa" }, 1013.25],
		["pressure", "mmHg", { pressure: 101.325, unit: "kPa" }, 759.999891726],
		["ecg", null, { value: 850, unit: "µV" }, 0.85],
		["speed", "km/h", { speed: 10, unit: "m/s" }, 36],
		["speed", null, { speed: 10, units: "kn" }, 5.14444444444],
		["rr", null, { value: 0.812, unit: "s" }, 812],
		["heading", null, { value: Math.PI, unit: "rad" }, 180],
	])("of %s (%s) are converted from the unit they specify: %j", (name, unit, payload, value) => {
		expect(read(name, unit, payload)).toEqual([value]);
	});

	it("are converted for each component of a vector that has this unit", () => {
		expect(read("accelerometer", null, { x: 1, y: 0, z: -1, unit: "g" })).toEqual([
			{ x: 9.80665, y: 0, z: -9.80665 },
		]);
		expect(read("accelerometer", "g", { x: 1, y: 0, z: -1 })).toEqual([{ x: 1, y: 0, z: -1 }]);
		// An IMU's accelerometer is reported in m/s², regardless of the unit that the device declared.
		expect(read("imu", "g", { acc: { x: 1, y: 0, z: 0 }, gyro: { x: 1, y: 0, z: 0 } })).toEqual([
			{ accelerometer: { x: 9.80665, y: 0, z: 0 }, gyroscope: { x: 1, y: 0, z: 0 } },
		]);
		expect(read("battery", null, { level: 80, voltage: 3.9, unit: "%" })).toEqual([
			{ level: 80, voltage: 3.9 },
		]);
	});

	it("belong in a further attribute if their unit cannot be converted", () => {
		const reader = new ValueReader(attributeType("temperature"), { stated: "°C" });
		expect(["hPa", "Grad"].map((unit) => reader.decide(unit).action)).toEqual(["separate", "separate"]);
		expect(read("geolocation", null, { lat: 1, lon: 2, alt: "5 V" })).toEqual([
			{ latitude: 1, longitude: 2 },
		]);
	});

	it("are never rescaled because of their size", () => {
		expect(read("spo2", null, 0.97, 1, 98)).toEqual([0.97, 1, 98]);
		expect(read("battery", null, 0.79, { level: 0.57 })).toEqual([{ level: 0.79 }, { level: 0.57 }]);
		expect(read("humidity", null, 0.61, { value: 0.61, unit: "ratio" })).toEqual([0.61, 61]);
	});

	it("are no position if a coordinate is out of range", () => {
		const positions = [
			{ lat: 90.5, lon: 8 },
			{ lat: 47, lon: 4e7 },
			{ lat: -90, lon: 359 },
		];
		expect(read("gps", null, ...positions)).toEqual([
			"refused",
			"refused",
			{ latitude: -90, longitude: 359 },
		]);
	});

	it("are unknown if the device sends a sentinel value", () => {
		expect(read("heartrate", null, 0, 72, -999, 65_535)).toEqual([null, 72, null, null]);
		expect(read("speed", null, -1, 0, 1)).toEqual([null, 0, 1]);
		expect(read("speed", "km/h", -1, -3.6, 3.6)).toEqual([null, null, 3.6]);
		expect(read("spo2", null, 127, { value: 127 })).toEqual([null, null]);
		expect(read("temperature", null, -127, -9999, 21)).toEqual([null, null, 21]);
		expect(read("gps", null, { lat: 1, lon: 2, speed: -1, course: -1, accuracy: -1, altitude: -1 })).toEqual([
			{ latitude: 1, longitude: 2, altitude: -1 },
		]);
	});

	it("keep numbers that are sentinels for other types but plausible for this one", () => {
		expect(read("counter", null, 65_535, -999, 0)).toEqual([65_535, -999, 0]);
		expect(read("light", null, 65_535)).toEqual([65_535]);
		expect(read("pressure", "Pa", 65_535, -999)).toEqual([65_535, null]);
		expect(read("eeg", null, -999, 65_535)).toEqual([-999, 65_535]);
	});

	it("are the same as a bare number and in every other form (property)", async () => {
		const scalars = CATALOGUE.filter(
			(type) => type.shape === "scalar" && type.fields[0]!.states === undefined,
		);
		const value = fc.oneof(
			fc.double({ noNaN: true, min: -70_000, max: 70_000 }).map((each) => each + 0),
			fc.constantFrom(0, 1, 0.5, -1, 127, -999),
		);
		const units = fc.constantFrom(null, "°F", "Pa", "km/h", "µV", "ratio");
		await fc.assert(
			fc.property(
				fc.constantFrom(...scalars),
				units,
				fc.array(value, { minLength: 1, maxLength: 5 }),
				(type, unit, values) => {
					const [bare, asText, inObject] = [1, 2, 3].map(
						() => new ValueReader(type, { stated: unit ?? type.unit }),
					);
					for (const each of values) {
						const number = bare!.number(each);
						expect(asText!.sample(String(each))).toBe(number);
						expect(inObject!.sample({ value: each })).toBe(number);
					}
				},
			),
			{ numRuns: PROPERTY_RUNS },
		);
	});

	it("are read from an [x, y, z] array", () => {
		expect(read("gravity", null, [0, 0, 9.81])).toEqual([{ x: 0, y: 0, z: 9.81 }]);
	});
});

it("finds a type for every signal that a channel can carry", () => {
	for (const name of ["eeg_1", "ecg_1", "ekg_1", "emg_1", "eog_1", "ppg_1", "eda_1"])
		expect(findAttributeType(name)?.waveform).toBe(true);
});
