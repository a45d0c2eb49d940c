import type { Readings } from "@sensocto/formats/messages";
import { formatPath } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { readPayload } from "./read-payload.ts";
import { emptyMessage, listValues, NOW } from "./testing.ts";

function read(payload: unknown, known?: Parameters<typeof emptyMessage>[0]): Readings {
	const message = emptyMessage(known);
	readPayload(typeof payload === "string" ? payload : JSON.stringify(payload), message, { sensorId: "s" });
	return message;
}

describe("the report to the sender", () => {
	it.each([
		{ probes: [{ t: 1 }, { t: 2 }] },
		{ time: [NOW - 1_000, NOW], a: [5, 6] },
		"a,b\n1,2",
		"# comment\n\nair t=1",
	])("is empty if there was no guess and no error: %j", (payload) => {
		const { notes, problem, unread } = read(payload);
		expect([[...notes], unread, problem]).toEqual([[], [], undefined]);
	});

	it("includes text in lists, unless the signal is known", () => {
		const payload = { air: { co2: 1, modes: ["eco", null] } };
		const { ignored, unread } = read(payload);
		expect([unread, ignored].map((fields) => fields.map(({ path }) => formatPath(path)))).toEqual([
			["$.air.modes[0]"],
			["$.air.modes[1]"],
		]);
		expect(listValues(read(payload, { "s air_modes_1": ["structured"] }))).toContain('s air_modes_1="eco"');
	});

	it("includes the envelope around a preset's readings, and secrets in SenML", () => {
		const uplink = { deviceInfo: { devEui: "a1" }, dr: 5, object: { soil: 14 } };
		expect(read(uplink).ignored.map(({ path }) => formatPath(path))).toEqual(["$.deviceInfo", "$.dr"]);
		const pack = read([
			{ n: "password", vs: "hunter2" },
			{ bs: 100, n: "energy", s: 5 },
		]);
		expect([listValues(pack), pack.ignored.length]).toEqual([["s energy_sum=105 @0"], 1]);
	});

	it("is limited to 50 fields and 5 notes", () => {
		const message = emptyMessage();
		for (let n = 0; n < 60; n++) {
			message.skip("unread", undefined, n);
			message.note(String(n));
		}
		expect([message.unread.length, message.notes.size]).toEqual([50, 5]);
	});
});

describe("a sensor's readings", () => {
	it("pass a table's invalid time on, so that the channel rejects only that row", () => {
		expect(
			read("time,a\nsoon,1\n5,2")
				.sensor("s")
				.readings.map(({ time }) => time),
		).toEqual(["soon", 5]);
	});

	it("keep the order and the extra fields of measurements in the channel's format", () => {
		const payload = [NOW, NOW - 1].map((timestamp) => ({ attribute_id: "a", payload: 1, timestamp, seq: 7 }));
		expect(read(payload).sensor("s").events()).toEqual([{ event: "measurements_batch", payload }]);
	});

	it("count the values of valid columns", () => {
		expect(read({ t0: 1, columns: { ecg: { dt: 4, v: [1, 2] }, bad: { v: "abc" } } }).sensor("s").count).toBe(
			2,
		);
	});

	it("name the gateway through which a device sends", () => {
		expect(read([1, 2].map((device_id) => ({ device_id, a: 1 }))).sensors).toMatchObject([
			{ id: "s/1", name: "1", gateway: "s" },
			{ id: "s/2", name: "2", gateway: "s" },
		]);
	});
});

it("starts a new batch after 10 000 values, including those within a chunk", () => {
	const sizes = (count: number, payload: unknown, start = NOW): number[] => {
		const sensor = emptyMessage().sensor("s");
		for (let n = 0; n < count; n++)
			sensor.addMeasurement({ attribute_id: "ecg", payload, timestamp: start + n });
		return sensor.events().map((event) => (event.payload as unknown[]).length);
	};
	expect(sizes(10_001, 1)).toEqual([10_000, 1]);
	expect(sizes(250, Array(99).fill(1))).toEqual([100, 100, 50]);
	expect(sizes(250, Array(99).fill(1), 1), "an uptime").toEqual([250]);
});
