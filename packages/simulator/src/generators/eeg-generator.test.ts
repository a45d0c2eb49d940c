import { expect, it } from "vitest";
import { EegEyesGenerator, EegGenerator } from "./eeg-generator.ts";

/** Samples in 0.4 s, whose spectrum has a line at 10 Hz that is 2.5 Hz wide. */
const BLOCK = 100;
const RATE_HZ = 250;

it.each([1, 2, 3])("has several times the alpha power while the eyes are closed, with seed %i", (seed) => {
	const [eeg, eyes] = [new EegGenerator(seed, 100 + seed), new EegEyesGenerator(seed)];
	const powers: Record<string, number> = { open: 0, closed: 0 };
	for (let first = 0; first < 60 * RATE_HZ; first += BLOCK) {
		let [real, imaginary] = [0, 0];
		for (let index = first; index < first + BLOCK; index++) {
			const value = eeg.sample(index, 2e8 + index / RATE_HZ);
			real += value * Math.cos((2 * Math.PI * 10 * index) / RATE_HZ);
			imaginary += value * Math.sin((2 * Math.PI * 10 * index) / RATE_HZ);
		}
		powers[eyes.sample(first, 2e8 + first / RATE_HZ)]! += real ** 2 + imaginary ** 2;
	}
	expect(powers.open).toBeGreaterThan(0);
	expect(powers.closed).toBeGreaterThan(5 * powers.open!);
});
