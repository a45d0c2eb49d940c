import { CATALOGUE, readAttributes } from "@sensocto/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { at, liveSensors, TestDevice } from "../testing/live-sensors.ts";
import { COMPONENTS, ScannedBatch, ScannedRow } from "./scanned-batch.ts";
import { asScanned } from "./scanned-columns.ts";
import type { Sensor } from "./sensor.ts";

const RUNS = Number(process.env.PROPERTY_RUNS ?? 300);

const batchOf = (row: Partial<ScannedRow>): ScannedBatch =>
	new ScannedBatch([Object.assign(new ScannedRow(), { attributeId: "x", gapMs: Infinity }, row)], () => []);

/** The ingestion paths for a value of a known attribute, fast paths first. */
const WAYS: Readonly<Record<string, (sensor: Sensor, value: number, time: number) => void>> = {
	"a number read by its bytes": (sensor, value, time) => void sensor.ingestNumber("x", value, time, time),
	"columns read by their bytes": (sensor, value, time) =>
		void sensor.ingestScanned(
			{
				count: 1,
				t0: time,
				ids: ["x"],
				ends: Int32Array.of(1),
				offsets: Float64Array.of(0),
				values: Float64Array.of(value),
			},
			time,
		),
	"a batch read by its bytes": (sensor, sample, time) =>
		void sensor.ingestScanned(batchOf({ sample, time }), time),
	"decoded columns": (sensor, value, time) =>
		void sensor.ingestScanned(asScanned({ t0: time, columns: { x: { dt: 0, v: [value] } } }), time),
	"a measurement": (sensor, value, time) => void sensor.ingest([at("x", value, time)], time),
	"a number as text": (sensor, value, time) => void sensor.ingest([at("x", String(value), time)], time),
	"an object": (sensor, value, time) => void sensor.ingest([at("x", { value }, time)], time),
	"a list": (sensor, value, time) => void sensor.ingest([at("x", [value], time)], time),
};

const attribute = fc.constantFrom(
	{ attribute_type: "heartrate" },
	{ attribute_type: "spo2" },
	{ attribute_type: "humidity" },
	{ attribute_type: "temperature", unit: "°F" },
	{ attribute_type: "speed", unit: "km/h" },
	{ attribute_type: "pressure", unit: "Pa" },
	{ attribute_type: "ecg", unit: "µV" },
	{ attribute_type: "numeric" },
);
const value = fc.oneof(
	fc.constantFrom(0, 1, 0.5, 0.97, -1, -3.6, 127, -127, -999, 65_535, 2 ** 24 + 1, 2 ** 32 - 1),
	fc.double({ noNaN: true, noDefaultInfinity: true }).map((each) => each + 0),
	fc.integer({ min: 0, max: 120 }),
);

describe("all ingestion paths store the same value", () => {
	it("for every kind of attribute, unit and marker (property)", async () => {
		await fc.assert(
			fc.property(attribute, fc.array(value, { minLength: 1, maxLength: 6 }), async (declared, values) => {
				const { join, stored } = await liveSensors();
				const found: Record<string, unknown[]> = {};
				for (const [way, send] of Object.entries(WAYS)) {
					const record = await join(way, new TestDevice(), readAttributes({ x: declared }));
					stored.length = 0;
					for (const [index, each] of values.entries()) send(record.sensor!, each, 1_000 * (index + 1));
					found[way] = stored.map(([, , sample]) => sample);
				}
				const [first] = Object.values(found);
				expect(found).toEqual(Object.fromEntries(Object.keys(WAYS).map((way) => [way, first])));
			}),
			{ numRuns: RUNS },
		);
	});

	it("for every type of plain vector (property)", async () => {
		const types = CATALOGUE.filter(
			({ fields, shape }) => shape === "vector" && fields.every(({ name }) => COMPONENTS.includes(name)),
		);
		const numbers = fc.array(value, { minLength: COMPONENTS.length, maxLength: COMPONENTS.length });
		const units = fc.constantFrom(undefined, "g", "°/s", "rad");
		await fc.assert(
			fc.property(fc.constantFrom(...types), units, numbers, async ({ fields, type }, unit, values) => {
				const { join, stored } = await liveSensors();
				const { sensor } = await join(
					"s",
					new TestDevice(),
					readAttributes({ x: { attribute_type: type, unit } }),
				);
				const indexes = fields.map(({ name }) => COMPONENTS.indexOf(name));
				const mask = indexes.reduce((bits, k) => bits | (1 << k), 0);
				const list = indexes.map((k) => values[k]);
				const object = Object.fromEntries(fields.map(({ name }, k) => [name, list[k]]));
				sensor!.ingestScanned(batchOf({ mask, components: Float64Array.from(values), time: 1 }), 1);
				sensor!.ingest([at("x", object, 2), at("x", mask === 0b111 ? list : object, 3)], 3);
				expect(stored.map(([, , sample]) => sample)).toEqual(Array(3).fill(stored[0]![2]));
			}),
			{ numRuns: RUNS },
		);
	});
});
