import { placeTimes, Readings, timeZones } from "@sensocto/formats/messages";
import { describe, expect, it } from "vitest";
import { readPayload } from "./read-payload.ts";
import { NOW } from "./testing.ts";

/** Returns a function that sends readings of these ages, and returns the ages at which they are stored. Times are in s. */
function device(learned = new Map<string, number>()) {
	let now = NOW;
	const offsetOf = timeZones(() => now, learned);
	return (hours: number, ages: readonly number[], at = 0, key = "time") => {
		now = NOW + at * 1_000;
		const rows = ages.map((age) => ({
			[key]: new Date(now + (hours * 3_600 - age) * 1_000).toISOString().slice(0, 19),
			a: 1,
		}));
		const message = new Readings(now, () => undefined);
		readPayload(JSON.stringify(rows.length === 1 ? rows[0] : rows), message, { sensorId: "s" });
		const sensor = message.sensor("s");
		placeTimes(sensor, message, offsetOf);
		return sensor.readings.map(({ time }) => (now - (time as number)) / 1_000);
	};
}

describe.each([-8, -2.5, 0, 1, 5.5, 13])("a device that is %d hours ahead of UTC", (hours) => {
	it("has its current readings, batches and backlog placed alike", () => {
		const send = device();
		expect(send(hours, [2])).toEqual([2]);
		expect(send(hours, [900, 600, 1], 10)).toEqual([900, 600, 1]);
		for (const age of [7_200, 3_610, 3_600, 1_000]) expect(send(hours, [age], 20)).toEqual([age]);
	});

	it("follows daylight saving time, backwards after a minute unless the change is exact", () => {
		const send = device();
		send(hours, [0]);
		expect([send(hours - 1, [20], 10), send(hours - 1, [20], 70), send(hours, [0], 80)]).toEqual([
			[3_620],
			[20],
			[0],
		]);
		expect(send(hours - 1, [0], 90)).toEqual([hours === 0 ? 3_600 : 0]);
	});

	it("keeps its zone after a backlog that begins exactly an hour ago", () => {
		const send = device();
		send(hours, [0]);
		send(hours, [3_600], 1);
		expect([send(hours, [3_540], 2), send(hours, [600], 3)]).toEqual([[3_540], [600]]);
	});
});

it("does not keep a zone that the start of a backlog has suggested", () => {
	const send = device();
	send(0, [3_600]);
	expect(send(0, [2_400], 1)).toEqual([2_400]);
});

it("reads a field that is named after UTC as UTC", () => {
	expect(device()(0, [3_600], 0, "time_utc")).toEqual([3_600]);
});

it("applies a learned zone to a backlog after a restart, and still follows summer time", () => {
	const learned = new Map<string, number>();
	device(learned)(2, [0]);
	expect(device(learned)(2, [7_200], 10)).toEqual([7_200]);
	expect(device(learned)(1, [1], 20)).toEqual([1]);
	expect(device(learned)(1, [900], 30)).toEqual([900]);
	expect(device(learned)(2, [1], 40)).toEqual([1]);
});

it.each(
	[
		{ time: "2026-07-01T12:00:00", tz: "Europe/Berlin", a: 1 },
		[{ time: "2026-07-01T12:00:00", timezone: "+02:00", a: 1 }],
		{ timezone: "Europe/Berlin", hourly: { time: ["2026-07-01T12:00:00"], a: [1] } },
	].map((body) => JSON.stringify(body)),
)("applies the zone that a field states: %s", (text) => {
	const message = new Readings(NOW, () => undefined);
	readPayload(text, message, { sensorId: "s" });
	const sensor = message.sensor("s");
	placeTimes(sensor, message, () => 3_600_000);
	expect(sensor.readings.find(({ value }) => value === 1)!.time).toBe(Date.UTC(2026, 6, 1, 10));
});
