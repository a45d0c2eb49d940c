import { describe, expect, it } from "vitest";
import { BreathRate } from "./breath-rate.ts";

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

function feed(breath: BreathRate, seconds: number, sample: (seconds: number) => number, rate = RATE): number {
	let breaths = 0;
	for (let i = 0; i < seconds * rate; i++) if (breath.push(sample(i / rate))) breaths++;
	return breaths;
}

const wave = (bpm: number) => (s: number) => Math.sin((2 * Math.PI * bpm * s) / 60);

describe("BreathRate", () => {
	it("rejects a sampling rate that is too low for breathing", () => {
		expect(() => new BreathRate({ samplingRateHz: 2 })).toThrow(RangeError);
		expect(() => new BreathRate({ samplingRateHz: Number.NaN })).toThrow(RangeError);
	});

	it("returns no rate for a flat line, noise or drift", () => {
		for (const sample of [() => 3, noise(), (s: number) => s / 10]) {
			const breath = new BreathRate({ samplingRateHz: RATE });
			feed(breath, 120, sample);
			expect(breath.rate).toBeUndefined();
		}
	});

	it.each([4, 25])("tells random drift from slow breathing on top of it at %i samples per second", (rate) => {
		const shareWithRate = (amplitude: number): number => {
			const [breath, random] = [new BreathRate({ samplingRateHz: rate }), noise()];
			let [drift, known] = [0, 0];
			for (let index = 0; index < 3_600 * rate; index++) {
				drift += random() / Math.sqrt(rate);
				breath.push(drift + amplitude * wave(6)(index / rate));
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
				const breaths = new BreathRate({ samplingRateHz });
				for (let index = 0; index < 120 * samplingRateHz; index++)
					breaths.push(value(index / samplingRateHz));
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
				const breath = new BreathRate({ samplingRateHz: RATE });
				feed(breath, 90, (s) => level + scale * wave(bpm)(s));
				expect(breath.rate! / bpm).toBeCloseTo(1, 1);
			}
		},
	);

	it.each([4, 10, 50])("works at %i samples per second with noise 10 dB below the signal", (rate) => {
		const random = noise();
		const breath = new BreathRate({ samplingRateHz: rate });
		feed(breath, 90, (s) => wave(15)(s) + 0.22 * random(), rate);
		expect(Math.abs(breath.rate! - 15)).toBeLessThan(1.5);
	});

	it("detects one breath per cycle", () => {
		const breath = new BreathRate({ samplingRateHz: RATE });
		const breaths = feed(breath, 60, wave(15));
		expect(Math.abs(breaths - 15)).toBeLessThanOrEqual(1);
	});

	it("expires the rate 15 s after the last breath", () => {
		const breath = new BreathRate({ samplingRateHz: RATE });
		feed(breath, 60, wave(15));
		expect(breath.rate).toBeCloseTo(15, 0);
		feed(breath, 16, () => 0);
		expect(breath.rate).toBeUndefined();
	});

	it("tolerates a short gap and resets after a long one", () => {
		const breath = new BreathRate({ samplingRateHz: RATE });
		feed(breath, 60, wave(15));
		feed(breath, 1, () => Number.NaN);
		expect(breath.rate).toBeCloseTo(15, 0);
		feed(breath, 3, () => Number.NaN);
		expect([breath.rate, breath.quality]).toEqual([undefined, 0]);
	});
});
