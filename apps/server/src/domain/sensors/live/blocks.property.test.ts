import { readAttributes } from "@sensocto/protocol";
import { SeededRng } from "@sensocto/testkit";
import * as fc from "fast-check";
import { afterEach, expect, it, vi } from "vitest";
import { recordedEcg } from "../../../../../../packages/signals/src/fixtures/recorded-ecg.ts";
import { DeviceClock } from "../../samples/times/device-clock.ts";
import { SampleTimes } from "../../samples/times/sample-times.ts";
import { liveSensors, TestDevice } from "../testing/live-sensors.ts";
import { asScanned } from "./scanned-columns.ts";

const RUNS = Number(process.env.PROPERTY_RUNS ?? 40);
const START = Date.UTC(2026, 0, 1);
const SECONDS = 70;
const RECORDINGS = { ectopic: recordedEcg.ectopic(), noisy: recordedEcg.noise0dB() };

/** Each changes the samples of one frame, and returns any number of frames. */
const FAULTS = {
	lost: () => [],
	resent: (frame) => [frame, frame],
	swapped: (frame) => [frame.slice(frame.length >> 1), frame.slice(0, frame.length >> 1)],
	jitter: (frame, random) => [frame.map(([time, value]) => [time + Math.round(6 * random()) / 2, value])],
	packets: (frame) => [frame.map(([, value], k) => [frame[k - (k % 8)][0], value])],
	bursts: (frame) => [frame.map(([, value], k) => [Math.floor(frame[k - (k % 8)][0]) + (k % 8), value])],
	holes: (frame, random) => [frame.filter(() => random() > 0.1)],
	markers: (frame, random) => [frame.map(([time, value]) => [time, random() < 0.2 ? -999 : value])],
	percent: (frame, random) => [frame.map(([time, value]) => [time, random() < 0.2 ? 50 : value])],
};

const story = fc.record({
	recording: fc.constantFrom(...Object.keys(RECORDINGS)),
	type: fc.constantFrom("ecg", "ecg", "ecg", "respiration", "humidity", "spo2", "rr"),
	rateHz: fc.constantFrom(2, 125, 250, 256, 360, 1_000),
	declaredHz: fc.constantFrom(undefined, 250),
	frameSamples: fc.constantFrom(5, 25, 250, 3_000),
	source: fc.constantFrom("stream", "numbered"),
	faults: fc.subarray(Object.keys(FAULTS), { maxLength: 2 }),
	seed: fc.nat(),
});

const SLOWER_THAN_DECLARED = {
	recording: "ectopic",
	type: "respiration",
	rateHz: 2,
	declaredHz: 250,
	frameSamples: 5,
	source: "stream",
	faults: [],
	seed: 0,
};

function framesOf({ faults, frameSamples, rateHz, recording, seed }) {
	const { samplingRateHz, signal } = RECORDINGS[recording];
	const rng = new SeededRng(seed);
	const random = () => rng.next();
	const samples = Array.from({ length: SECONDS * rateHz }, (_, k) => [
		START + (k * 1_000) / rateHz,
		signal[Math.floor((k * samplingRateHz) / rateHz) % signal.length],
	]);
	const frames = [];
	for (let at = 0; at < samples.length; at += frameSamples) {
		const frame = samples.slice(at, at + frameSamples);
		const fault = faults.find(() => random() < 0.05);
		frames.push(...(fault === undefined ? [frame] : FAULTS[fault](frame, random)));
	}
	return frames.filter((frame) => frame.length > 0);
}

/** Returns what the history, an alarm and the memory have received, by signal. */
async function play(told) {
	const { join, root, stored, watchers } = await liveSensors();
	const alarm = [];
	watchers.set("s", [
		{ sample: (id, time, _, sample, offsetMs) => alarm.push([id, time, sample, offsetMs]) },
	]);
	const declared = { attribute_type: told.type, sampling_rate: told.declaredHz };
	const { sensor, store } = await join("s", new TestDevice(), readAttributes({ x: declared }));
	const clock = Object.assign(new DeviceClock(), { source: told.source });
	let arrived = START;
	for (const frame of framesOf(told)) {
		arrived = Math.max(arrived, frame.at(-1)[0]);
		const column = { dt: frame.map(([time]) => time - START), v: frame.map(([, value]) => value) };
		clock.observeFrame(frame.at(-1)[0], arrived, "x", frame[0][0]);
		sensor.ingestScanned(asScanned({ t0: START, columns: { x: column } }), arrived, clock);
	}
	const memory = [...store.values()].map(({ id, intervalMs, packetPace, ring }) => {
		const newest = Array.from({ length: Math.min(ring.length, 1_000) }, (_, k) => ring.head - 1 - k);
		return [id, intervalMs, packetPace, newest.map((at) => [ring.timeAt(at), ring.valueAt(at)])];
	});
	await root.stop();
	const bySignal = (rows) => rows.toSorted(([a], [b]) => a.localeCompare(b)).map(String);
	return { history: bySignal(stored), alarm: bySignal(alarm), memory, duplicates: clock.duplicates };
}

afterEach(() => vi.restoreAllMocks());

it(
	"stores, derives and checks the same values in blocks as one by one (property)",
	async () => {
		const { placeBlock } = SampleTimes.prototype;
		await fc.assert(
			fc.property(story, async (told) => {
				const inBlocks = await play(told);
				SampleTimes.prototype.placeBlock = () => false;
				const single = await play(told).finally(() => Object.assign(SampleTimes.prototype, { placeBlock }));
				const differs = (part) => single[part].findIndex((row, k) => row !== inBlocks[part][k]);
				expect([differs("history"), differs("alarm")]).toEqual([-1, -1]);
				expect([inBlocks.history.length, inBlocks.alarm.length]).toEqual([
					single.history.length,
					single.alarm.length,
				]);
				expect([inBlocks.memory, inBlocks.duplicates]).toEqual([single.memory, single.duplicates]);
			}),
			{ numRuns: RUNS, examples: [[SLOWER_THAN_DECLARED]] },
		);
	},
	3_000 * RUNS,
);

it("passes an ordinary ECG in blocks, also with an alarm", async () => {
	const place = vi.spyOn(SampleTimes.prototype, "place");
	const told = {
		recording: "ectopic",
		type: "ecg",
		rateHz: 256,
		frameSamples: 25,
		source: "stream",
		faults: [],
	};
	const { alarm, history } = await play({ ...told, seed: 1 });
	expect(place.mock.contexts.filter(({ runs }) => runs.attribute.id === "x")).toHaveLength(1);
	expect(alarm).toHaveLength(history.length);
	expect(history.filter((row) => row.startsWith("x_rr,")).length).toBeGreaterThan(50);
});
