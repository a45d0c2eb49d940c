import { describe, expect, it } from "vitest";
import { TimedBreaths } from "./timed-breaths.ts";

const RATE = 25;

/** Returns a deterministic generator of standard Gaussian noise. */
function noise(): () => number {
	let state = 42;
	const uniform = (): number => {
		state = (state * 16_807) % 2_147_483_647;
		return state / 2_147_483_647;
	};
	return () => Math.sqrt(-2 * Math.log(uniform())) * Math.cos(2 * Math.PI * uniform());
}

/** Adds the samples of a period in seconds. */
function feed(
	sample: (seconds: number) => number,
	toS: number,
	rate = RATE,
	breaths = new TimedBreaths(),
	fromS = 0,
): TimedBreaths {
	for (let i = fromS * rate; i < toS * rate; i++) breaths.push((1_000 * i) / rate, sample(i / rate));
	return breaths;
}

const wave = (bpm: number) => (s: number) => Math.sin((2 * Math.PI * bpm * s) / 60);

describe("TimedBreaths with evenly spaced samples", () => {
	it("returns no rate for a flat line, noise or drift", () => {
		for (const sample of [() => 3, noise(), (s: number) => s / 10]) {
			const breath = feed(sample, 120);
			expect(breath.rate).toBeUndefined();
		}
	});

	it.each([4, 25])("tells random drift from slow breathing on top of it at %i samples per second", (rate) => {
		const shareWithRate = (amplitude: number): number => {
			const [breath, random] = [new TimedBreaths(), noise()];
			let [drift, known] = [0, 0];
			for (let index = 0; index < 3_600 * rate; index++) {
				drift += random() / Math.sqrt(rate);
				breath.push((1_000 * index) / rate, drift + amplitude * wave(6)(index / rate));
				if (breath.rate !== undefined) known++;
			}
			return known / (3_600 * rate);
		};
		expect(shareWithRate(0)).toBeLessThan(0.02);
		expect(shareWithRate(4)).toBeGreaterThan(0.95);
	});

	it.each([4, 25, 125])(
		"returns no rate for a square wave or for steps at %i samples per second",
		(samplingRateHz) => {
			for (const value of [
				(seconds: number) => Math.sign(Math.sin(1.5 * seconds)),
				(seconds: number) => Math.floor(seconds / 4),
			]) {
				const breaths = feed(value, 120, samplingRateHz);
				expect(breaths.rate).toBeUndefined();
			}
		},
	);

	it.each([5, 8, 12, 18, 30, 45])(
		"measures %i breaths per minute regardless of unit, offset and polarity",
		(bpm) => {
			for (const [scale, level] of [
				[1, 0],
				[-400, 900],
				[0.001, -1],
			] as const) {
				const breath = feed((s) => level + scale * wave(bpm)(s), 90);
				expect(breath.rate! / bpm).toBeCloseTo(1, 1);
			}
		},
	);

	it.each([4, 10, 50])("works at %i samples per second with noise 10 dB below the signal", (rate) => {
		const random = noise();
		const breath = feed((s) => wave(15)(s) + 0.22 * random(), 90, rate);
		expect(Math.abs(breath.rate! - 15)).toBeLessThan(1.5);
	});

	it("expires the rate 15 s after the last breath", () => {
		const breath = feed(wave(15), 60);
		expect(breath.rate).toBeCloseTo(15, 0);
		feed(() => 0, 76, RATE, breath, 60);
		expect(breath.rate).toBeUndefined();
	});
});
