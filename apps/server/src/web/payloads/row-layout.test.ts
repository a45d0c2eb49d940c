import { layoutOf } from "@sensocto/formats/messages";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { readPayload } from "./read-payload.ts";
import { emptyMessage, NOW } from "./testing.ts";

const KEYS = "temp_f time t date a b ecg battery lat lon id channel nodeid value unit name token".split(" ");

const cell = fc.oneof(
	{ weight: 12, arbitrary: fc.constantFrom(0, 1, 2.5, 200, NOW, NOW / 1_000) },
	fc.constantFrom(null, "2027-01-01", "on", "7"),
);
const tables = fc
	.uniqueArray(fc.constantFrom(...KEYS), { maxLength: 4 })
	.chain((keys) =>
		fc.array(fc.record(Object.fromEntries(["ts", ...keys].map((key) => [key, cell]))), { minLength: 2 }),
	);

function read(rows: object[]) {
	const message = emptyMessage();
	readPayload(JSON.stringify(rows), message, { sensorId: "s" });
	const { notes, sensors, unread } = message;
	return { notes, unread, sensors: sensors.map((sensor) => [sensor.id, sensor.events()]) };
}

it("reads rows by a layout exactly as it would interpret each of them", async () => {
	await fc.assert(
		fc.property(tables, (rows) => {
			// A field that is not stored rules out a layout.
			expect(read(rows)).toEqual(read(rows.map((row) => ({ ...row, password: 1 }))));
		}),
		{ numRuns: Number(process.env.PROPERTY_RUNS ?? 300) },
	);
});

it("has a layout for columns with a unit in their name", () => {
	const message = emptyMessage();
	readPayload('[{"ts":1,"temp_f":70}]', message, { sensorId: "s" });
	const sensor = message.sensor("s");
	expect(layoutOf({ ts: 1, temp_f: 70 }, sensor, sensor.readings, NOW)?.({ ts: 2, temp_f: 71 })).toBe(true);
	expect(sensor.readings[1]).toEqual({ name: "temp_f", time: 2, value: 71 });
	expect(sensor.columns.declared("temp_f")?.unit).toBe("°F");
});
