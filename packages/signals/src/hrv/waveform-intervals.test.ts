import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { recordedEcg } from "../fixtures/recorded-ecg.ts";
import { resample } from "../fixtures/resample.ts";
import { syntheticEcg } from "../fixtures/synthetic-ecg.ts";
import { analyseHrv } from "./analyse-hrv.ts";
import { type Waveform, WaveformIntervals } from "./waveform-intervals.ts";

describe("WaveformIntervals", () => {
	const { samplingRateHz, signal } = recordedEcg.calm();
	function runsOf(values: Float64Array, rateHz: number, timeOf = (ms: number) => ms): number[][] {
		const times = values.map((_, index) => timeOf((index * 1_000) / rateHz));
		const intervals = new WaveformIntervals(rateHz);
		for (let from = 0; from < times.length; from += 7_001)
			intervals.push(times.subarray(from, from + 7_001), values.subarray(from, from + 7_001));
		return intervals.runs;
	}

	it.each([1_000, 5_000])("finds the same beats at %d Hz as at 250 Hz", (rateHz) => {
		const [slow, fast] = [
			runsOf(signal, samplingRateHz),
			runsOf(resample(signal, samplingRateHz, rateHz), rateHz),
		];
		expect(slow.flat().length).toBeGreaterThan(110);
		expect(fast.map(({ length }) => length)).toEqual(slow.map(({ length }) => length));
		expect(analyseHrv(fast).hrv!.rmssd / analyseHrv(slow).hrv!.rmssd).toBeCloseTo(1, 1);
	});

	it("ends a run at missing samples and at unknown values", () => {
		const values = signal.map((value, index) => (index > 20_000 && index < 20_100 ? Number.NaN : value));
		const runs = runsOf(values, samplingRateHz, (ms) => (ms > 40_000 ? ms + 300 : ms));
		expect(runs).toHaveLength(3);
		expect(Math.max(...runs.flat())).toBeLessThan(1_200);
	});

	it("leaves out beats in heavy noise", () => {
		const noisy = recordedEcg.noise0dB();
		const toMs = (index: number): number => (index * 1_000) / noisy.samplingRateHz;
		const intervals = new WaveformIntervals(noisy.samplingRateHz);
		intervals.push(
			noisy.signal.map((_, index) => toMs(index)),
			noisy.signal,
		);
		const used = intervals.ends.flat();
		expect(used.length).toBeLessThan(0.55 * noisy.beats.length);
		const wrong = used.filter((ms) => noisy.beats.every((beat) => Math.abs(toMs(beat) - ms) > 100));
		expect(wrong.length).toBeLessThanOrEqual(1);
	});
});

const SECONDS = 180;
/** Times in s of beats whose intervals follow a breath. */
const BEATS = [0.5];
while (BEATS.at(-1)! < SECONDS - 2) BEATS.push(BEATS.at(-1)! + 0.85 + 0.025 * Math.sin(1.5 * BEATS.at(-1)!));
const TRUTH = analyseHrv([BEATS.slice(1).map((at, j) => 1_000 * (at - BEATS[j]!))]).hrv!;

const sampled = (rateHz: number, value: (seconds: number) => number) =>
	Float64Array.from({ length: SECONDS * rateHz }, (_, index) => value(index / rateHz));
const ecg = (rateHz: number, ectopic = (_beat: number) => false) =>
	syntheticEcg(
		BEATS.map((at, j) => ({ at, ectopic: ectopic(j) })),
		SECONDS,
		rateHz,
	);
/** A fast rise and a slow fall, followed by a reflected wave. */
const pulse = (rateHz: number) =>
	sampled(rateHz, (seconds) =>
		BEATS.filter((at) => seconds > at && seconds < at + 2).reduce((sum, at) => {
			const age = (seconds - at) / 0.07;
			return sum + age ** 2 * Math.exp(-age) + 0.12 * Math.exp(-((age - 6) ** 2) / 2);
		}, 0),
	);

function analyse(
	waveform: Waveform,
	values: Float64Array,
	rateHz: number,
	timeOf = (index: number) => (1_000 * index) / rateHz,
) {
	let heartRates = 0;
	const intervals = new WaveformIntervals(
		rateHz,
		(_time, _interval, rate) => rate > 0 && heartRates++,
		waveform,
	);
	intervals.push(
		values.map((_, index) => timeOf(index)),
		values,
	);
	return { ...analyseHrv(intervals.runs, intervals), heartRates };
}

function expectTruth({ hrv }: ReturnType<typeof analyse>): void {
	expect(hrv!.rmssd / TRUTH.rmssd).toBeCloseTo(1, 1);
	expect(hrv!.mean_hr).toBeCloseTo(TRUTH.mean_hr, 0);
}

it("finds the weak and the irregular beats of a pulse wave", () => {
	const rng = new SeededRng(1);
	const values = Array.from({ length: 100 }, (_, beat) => {
		const size = beat % 10 === 9 ? 0.2 : 1;
		const length = beat % 10 === 8 ? 130 : rng.int(65, 140);
		return Array.from({ length }, (_, index) => size * (index / 8) ** 2 * Math.exp(-index / 8));
	}).flat();
	const intervals = new WaveformIntervals(125, undefined, "ppg");
	intervals.push(
		Float64Array.from(values, (_, index) => 8 * index),
		Float64Array.from(values),
	);
	expect(intervals.runs.flat().length).toBeGreaterThan(92);
	expect(intervals.runs.flat().length).toBeLessThan(100);
});

describe.each([
	["ecg", 130, ecg],
	["ppg", 25, pulse],
	["ppg", 125, pulse],
] as const)("the beats of %s at %d Hz", (waveform, rateHz, signal) => {
	it("are timed between the samples, in either polarity", () => {
		for (const sign of [1, -1])
			expectTruth(
				analyse(
					waveform,
					signal(rateHz).map((value) => sign * value),
					rateHz,
				),
			);
	});

	it("ignore the jitter of packets that are stamped on arrival", () => {
		const rng = new SeededRng(1);
		const delays = Array.from({ length: 2 * SECONDS }, () => rng.int(0, 100));
		const timeOf = (index: number) => (1_000 * index) / rateHz + delays[Math.floor((1.8 * index) / rateHz)]!;
		expectTruth(analyse(waveform, signal(rateHz), rateHz, timeOf));
	});

	it("use the true sampling rate, and do not span a lost packet", () => {
		const timeOf = (index: number) => (1_000 * index) / rateHz + (index > 90.1 * rateHz ? 300 : 0);
		const intervals = new WaveformIntervals(1.02 * rateHz, undefined, waveform);
		intervals.push(
			signal(rateHz).map((_, index) => timeOf(index)),
			signal(rateHz),
		);
		const analysis = { ...analyseHrv(intervals.runs, intervals), heartRates: 0 };
		expectTruth(analysis);
		expect(analysis.gaps).toBe(1);
	});

	it.each<[string, (seconds: number) => number]>([
		["mains hum", (seconds) => Math.sin(2 * Math.PI * 50 * seconds + 1)],
		["a square wave", (seconds) => Math.sign(Math.sin(7 * seconds))],
		["drift", (seconds) => Math.sin(0.1 * seconds)],
		["drift in steps", (seconds) => Math.floor(1.2 * seconds)],
	])("are not found in %s", (_name, value) => {
		const rng = new SeededRng(1);
		const values = sampled(rateHz, (seconds) => value(seconds) + rng.int(-5, 5) / 1_000);
		expect(analyse(waveform, values, rateHz)).toMatchObject({ problem: "no_heartbeat", heartRates: 0 });
	});
});

it.each([50.02, 59.97])("finds the beats of a pulse wave under hum of %d Hz", (hz) => {
	const values = pulse(125).map((value, index) => value + 0.5 * Math.sin((2 * Math.PI * hz * index) / 125));
	expectTruth(analyse("ppg", values, 125));
});

it("leaves out beats of another shape that are on time", () => {
	const analysis = analyse(
		"ecg",
		ecg(250, (beat) => beat % 10 === 9),
		250,
	);
	expectTruth(analysis);
	expect([analysis.corrected_share!.toFixed(1), analysis.abnormal_share]).toEqual(["0.1", 0]);
});

it("times a complex with two similar peaks at the same point", () => {
	const first = syntheticEcg(
		BEATS.map((at) => ({ at })),
		SECONDS,
		500,
	);
	const values = first.map(
		(value, index) => value + (1 + 0.15 * Math.sin(index / 300)) * (first[index - 20] ?? 0),
	);
	expectTruth(analyse("ecg", values, 500));
});
