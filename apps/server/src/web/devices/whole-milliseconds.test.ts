import { describe, expect, it } from "vitest";
import { NOW } from "../payloads/testing.ts";
import { ChannelRig } from "./testing/channel-rig.ts";

/** Sends one sample for each time, which is in ms since 1970. */
type Way = (rig: ChannelRig, times: readonly number[]) => Promise<unknown>;

const seconds = (ms: number): number => ms / 1_000;

const batch =
	(write: (ms: number) => number | string): Way =>
	(rig, times) =>
		rig.send(
			"measurements_batch",
			times.map((ms, payload) => ({ attribute_id: "level", payload, timestamp: write(ms) })),
		);

const records =
	(key: string, write: (ms: number) => number | string): Way =>
	(rig, times) =>
		rig.publish(times.map((ms, level) => ({ [key]: write(ms), level })));

const ROUNDED: Record<string, Way> = {
	"seconds on a channel": batch(seconds),
	"seconds as text on a channel": batch((ms) => seconds(ms).toFixed(6)),
	"records in seconds": records("timestamp", seconds),
	"records with another time field": records("measured_at", seconds),
	"a time axis in seconds": (rig, times) =>
		rig.publish({ time: times.map(seconds), level: [...times.keys()] }),
	"pairs in seconds": (rig, times) => rig.publish({ level: times.map((ms, level) => [seconds(ms), level]) }),
	"CSV in seconds": (rig, times) =>
		rig.publish(`time,level\n${times.map((ms, level) => `${seconds(ms)},${level}\n`).join("")}`),
	SenML: (rig, times) => rig.publish(times.map((ms, v) => ({ n: "level", v, t: seconds(ms) }))),
};

const TRUNCATED: Record<string, Way> = {
	"milliseconds on a channel": batch(Number),
	"records in microseconds": records("timestamp", (ms) => ms * 1_000),
	"line protocol without a precision": (rig, times) =>
		rig.publish(times.map((ms, level) => `tank level=${level} ${ms * 1_000}000`).join("\n")),
};

/** Returns the stored times of samples that are `stepMs` apart, in ms since a minute ago. */
async function storedTimes(way: Way, count: number, stepMs: number): Promise<number[]> {
	const rig = await ChannelRig.start();
	await way(
		rig,
		Array.from({ length: count }, (_, index) => NOW - 60_000 + 0.75 + index * stepMs),
	);
	return rig.times.map((time) => time + 60_000);
}

// A device that repeats a sample after an upgrade must meet the time at which version 1.2 has stored it.
// Long messages are passed on as columns.
describe.each([3, 40])("a message of %i samples", (count) => {
	const from = (firstMs: number, stepMs: number): number[] =>
		Array.from({ length: count }, (_, index) => firstMs + index * stepMs);

	it.each(Object.entries(ROUNDED))("is rounded to milliseconds as %s", async (_, way) => {
		expect(await storedTimes(way, count, 100)).toEqual(from(1, 100));
	});

	it.each(Object.entries(TRUNCATED))("is truncated to milliseconds as %s", async (_, way) => {
		expect(await storedTimes(way, count, 100)).toEqual(from(0, 100));
	});

	it.each(Object.entries(ROUNDED))("keeps the fractions of a fast signal as %s", async (_, way) => {
		expect(await storedTimes(way, count, 0.25)).toEqual(from(0.75, 0.25));
	});
});
