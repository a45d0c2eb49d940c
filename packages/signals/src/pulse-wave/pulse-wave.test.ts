import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { WaveformIntervals } from "../hrv/waveform-intervals.ts";
import { PulseWave } from "./pulse-wave.ts";

/** Simulated camera frames of a finger: beats with a smaller second wave, slow drift, noise and uneven frame times. */
class Finger {
	readonly frames: { timeMs: number; brightness: number }[] = [];
	readonly intervals: number[] = [];

	constructor(seed: number, seconds: number, perMinute: number) {
		const chance = new SeededRng(seed);
		let [began, length] = [0, 0];
		for (let timeMs = 0; timeMs < seconds * 1_000; timeMs += 33 + 3 * chance.normal()) {
			if (timeMs >= began + length) {
				began += length;
				// The heart rate rises during inhalation.
				length = (60_000 / perMinute) * (1 + 0.08 * Math.sin(began / 700));
				this.intervals.push(length);
			}
			const since = timeMs - began;
			const bump = (at: number, width: number) => Math.exp(-(((since - at) / width) ** 2));
			const filling = bump(150, 70) + 0.35 * bump(400, 90);
			const drift = 5 * Math.sin(timeMs / 3_000);
			this.frames.push({ timeMs, brightness: 200 + drift - 3 * filling + 0.1 * chance.normal() });
		}
	}
}

describe("PulseWave", () => {
	it("measures the heart rate and beat intervals within seconds", () => {
		for (const [seed, perMinute] of [50, 65, 80, 110, 140].entries()) {
			const finger = new Finger(seed + 1, 40, perMinute);
			const pulse = new PulseWave();
			const lengths: number[] = [];
			for (const { brightness, timeMs } of finger.frames) {
				for (const { beat } of pulse.push(timeMs, brightness)) if (beat) lengths.push(beat.lengthMs);
				if (timeMs > 20_000) expect(Math.abs(pulse.heartRate! / perMinute - 1)).toBeLessThan(0.08);
			}
			expect(lengths.length).toBeGreaterThan((perMinute / 60) * 20);
			const errors = lengths.map((length) =>
				Math.min(...finger.intervals.map((true_) => Math.abs(true_ - length))),
			);
			expect(errors.toSorted((a, b) => a - b)[errors.length >> 1], `${perMinute}/min`).toBeLessThan(15);
		}
	});

	it("reports no heart rate after the finger is lifted", () => {
		const chance = new SeededRng(5);
		const pulse = new PulseWave();
		const finger = new Finger(1, 15, 70);
		for (const { brightness, timeMs } of finger.frames) pulse.push(timeMs, brightness);
		expect(pulse.heartRate).toBeDefined();
		let rates = 0;
		for (let timeMs = 15_000; timeMs < 75_000; timeMs += 33) {
			pulse.push(timeMs, 90 + 3 * chance.normal());
			if (timeMs > 20_000 && pulse.heartRate !== undefined) rates++;
		}
		expect(rates).toBe(0);
	});

	/** Returns the heart rate at each frame after the first 6 s, and the intervals. */
	function play(frames: Finger["frames"], colours: (brightness: number, timeMs: number) => number[]) {
		const pulse = new PulseWave();
		const rates: number[] = [];
		const lengths: number[] = [];
		for (const { brightness, timeMs } of frames) {
			for (const { beat } of pulse.push(timeMs, colours(brightness, timeMs)))
				if (beat) lengths.push(beat.lengthMs);
			if (timeMs > 6_000) rates.push(pulse.heartRate ?? 0);
		}
		return {
			lengths,
			rates,
			trueShare: rates.filter((rate) => Math.abs(rate - 70) < 4).length / rates.length,
		};
	}

	it("changes the colour when red clips, without doubling a beat", () => {
		const { frames, intervals } = new Finger(1, 40, 70);
		const { lengths, trueShare } = play(frames, (light, timeMs) => [
			timeMs < 20_000 ? light : 255,
			light / 4,
			0,
		]);
		expect(trueShare).toBe(1);
		expect(lengths.length).toBeGreaterThan(intervals.length - 7);
		expect(lengths.length).toBeLessThan(intervals.length);
	});

	it("continues through steps of the exposure", () => {
		const { frames } = new Finger(2, 40, 70);
		expect(play(frames, (light, timeMs) => [timeMs % 10_000 < 5_000 ? light : 0.8 * light]).trueShare).toBe(
			1,
		);
	});

	it("reports no wrong interval if frames are dropped", () => {
		const frames = new Finger(3, 40, 70).frames.filter(({ timeMs }) => timeMs % 5_000 < 4_700);
		const { lengths, trueShare } = play(frames, (light) => [light]);
		expect(trueShare).toBeGreaterThan(0.9);
		expect(lengths.length).toBeGreaterThan(25);
		for (const length of lengths) expect(Math.abs(length - 857)).toBeLessThan(85);
	});

	it.each([1, 2, 3])("bridges a stall of 0.1 s per second without moving the beats (seed %i)", (seed) => {
		const { frames } = new Finger(seed, 60, 70);
		const whole = play(frames, (light) => [light]).lengths;
		const stalled = frames.filter((_, index) => index % 30 >= 3);
		const { lengths } = play(stalled, (light) => [light]);
		const rmssd = (all: number[]): number =>
			Math.hypot(...all.slice(1).map((length, index) => length - all[index]!)) / Math.sqrt(all.length - 1);
		expect(lengths.length).toBeGreaterThan(0.93 * whole.length);
		expect(Math.abs(rmssd(lengths) / rmssd(whole) - 1)).toBeLessThan(0.08);
	});

	it("reports the long intervals of an irregular rhythm", () => {
		const beats = [0];
		for (let beat = 1; beat < 70; beat++) beats.push(beats.at(-1)! + (beat % 10 === 0 ? 1_300 : 800));
		const frames = Array.from({ length: 1_750 }, (_, frame) => {
			const timeMs = frame * 33;
			const since = timeMs - beats.findLast((at) => at <= timeMs)!;
			return { timeMs, brightness: 200 - 3 * Math.exp(-(((since - 150) / 70) ** 2)) };
		});
		const { lengths } = play(frames, (light) => [light]);
		expect(lengths.filter((length) => Math.abs(length - 1_300) < 20)).toHaveLength(6);
	});

	it("rejects light that sways at the rate of a heart", () => {
		const { rates } = play(new Finger(4, 30, 70).frames, (_, timeMs) => [200 + 3 * Math.sin(timeMs / 140)]);
		expect(Math.max(...rates)).toBe(0);
	});

	it("withdraws the heart rate within 3 s after the last beat", () => {
		const { rates } = play(new Finger(5, 23, 70).frames, (light, timeMs) => [timeMs < 20_000 ? light : 200]);
		expect(rates.at(-100)).toBeGreaterThan(0);
		expect(rates.at(-1)).toBe(0);
	});

	it("returns 30 readings per second at any frame rate and resets after a pause", () => {
		for (const hz of [24, 30, 60]) {
			const pulse = new PulseWave();
			const times: number[] = [];
			for (let frame = 0; frame < 5 * hz; frame++)
				times.push(...pulse.push((frame * 1_000) / hz, 100).map(({ timeMs }) => timeMs));
			expect(times.length).toBeCloseTo(120, -1);
			for (const [index, time] of times.slice(1).entries())
				expect(time - times[index]!).toBeCloseTo(1_000 / 30, 6);
			expect(pulse.push(60_000, 100)).toEqual([]);
		}
	});
});

it("does not count a reflected wave as a beat after a movement", () => {
	const times = Float64Array.from({ length: 9_000 }, (_, index) => 10 * index);
	let [beatMs, intervalMs] = [0, 800];
	const values = times.map((ms) => {
		if (ms >= beatMs + intervalMs) {
			beatMs += intervalMs;
			intervalMs = 800 + 40 * Math.sin(beatMs / 700);
		}
		const bump = (at: number, rise: number, fall: number): number =>
			Math.exp(-(((ms - beatMs - at) / (ms - beatMs < at ? rise : fall)) ** 2));
		const movement = ms > 8_000 && ms < 11_000 ? Math.sin((2 * Math.PI * 2.8 * ms) / 1_000) : 0;
		return 500 + 300 * (bump(150, 60, 100) + 0.3 * bump(520, 75, 130) + movement);
	});
	const detector = new WaveformIntervals(100, undefined, "ppg");
	detector.push(times, values);
	const last = detector.runs.flat().slice(-60);
	expect(last.filter((ms) => Math.abs(ms - 800) < 50)).toHaveLength(60);
});
