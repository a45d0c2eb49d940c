import { describe, expect, it } from "vitest";
import { Biquad } from "./biquad.ts";

/** Returns a filter's steady-state amplitude for a unit sine wave. */
function gain(push: (x: number) => number, frequencyHz: number, samplingRateHz: number): number {
	const cycles = Math.ceil(40 * Math.max(1, frequencyHz));
	const samples = Math.round((cycles * samplingRateHz) / frequencyHz);
	let peak = 0;
	for (let i = 0; i < samples; i++) {
		const y = push(Math.sin((2 * Math.PI * frequencyHz * i) / samplingRateHz));
		if (i > samples / 2) peak = Math.max(peak, Math.abs(y));
	}
	return peak;
}

const through = (filter: Biquad) => (x: number) => filter.push(x);

describe("Biquad", () => {
	it.each([0, -3, 180, 200, Number.NaN])(
		"rejects a corner frequency of %s Hz at a sampling rate of 360 Hz",
		(corner) => {
			expect(() => Biquad.lowPass(360, corner)).toThrow(RangeError);
		},
	);

	it("filters a block with two filters as it would with one after the other", () => {
		const pair = () => [Biquad.highPass(360, 1), Biquad.of([1, 1, 0], [3, -1, 0])] as const;
		const samples = Float64Array.from({ length: 50 }, (_, index) => (index * 37) % 23);
		const [first, second] = pair();
		const expected = samples.slice();
		for (const filter of [first, second]) filter.filter(expected, 50);
		const [blockFirst, blockSecond] = pair();
		blockFirst.filterWith(blockSecond, samples, 20);
		blockFirst.filterWith(blockSecond, samples.subarray(20), 30);
		expect(samples).toEqual(expected);
	});

	it("rejects a quality factor of 0", () => {
		expect(() => Biquad.notch(360, 50, 0)).toThrow(RangeError);
	});

	it("has a gain of 1/√2 at the corner of a low-pass and a high-pass", () => {
		expect(gain(through(Biquad.lowPass(360, 20)), 20, 360)).toBeCloseTo(Math.SQRT1_2, 2);
		expect(gain(through(Biquad.highPass(360, 20)), 20, 360)).toBeCloseTo(Math.SQRT1_2, 2);
	});

	it("rolls off at 12 dB per octave, or 24 dB in fourth order", () => {
		expect(gain(through(Biquad.lowPass(2000, 20)), 80, 2000)).toBeCloseTo(1 / 16, 2);
		const [first, second] = Biquad.lowPass4(2000, 20);
		expect(gain((x) => second.push(first.push(x)), 40, 2000)).toBeCloseTo(1 / 16, 2);
	});

	it("passes the centre of a band and attenuates distant frequencies", () => {
		expect(gain(through(Biquad.bandPass(360, 12, 1)), 12, 360)).toBeCloseTo(1, 1);
		expect(gain(through(Biquad.bandPass(360, 12, 1)), 1, 360)).toBeLessThan(0.1);
	});

	it("removes mains hum and passes other frequencies", () => {
		expect(gain(through(Biquad.notch(360, 50, 5)), 50, 360)).toBeLessThan(0.01);
		expect(gain(through(Biquad.notch(360, 50, 5)), 20, 360)).toBeGreaterThan(0.95);
	});

	it("does not ring when it starts at the level of its input", () => {
		const low = Biquad.lowPass(360, 20);
		const high = Biquad.highPass(360, 1);
		low.reset(-7);
		high.reset(-7);
		for (let i = 0; i < 100; i++) {
			expect(low.push(-7)).toBeCloseTo(-7, 9);
			expect(high.push(-7)).toBeCloseTo(0, 9);
		}
	});
});
