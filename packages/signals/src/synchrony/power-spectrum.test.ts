import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { bandPower, powerSpectrum } from "./power-spectrum.ts";

describe("powerSpectrum", () => {
	it("rejects a segment length that is not a power of two, and returns undefined for a short signal", () => {
		expect(() => powerSpectrum(new Float64Array(200), 4, 100)).toThrow(RangeError);
		expect(powerSpectrum(new Float64Array(255), 4, 256)).toBeUndefined();
	});

	it("assigns an oscillation's power to its frequency band", () => {
		const signal = Float64Array.from(
			{ length: 1_024 },
			(_, i) => 900 + 30 * Math.sin((2 * Math.PI * 0.1 * i) / 4),
		);
		const spectrum = powerSpectrum(signal, 4, 256)!;
		expect(bandPower(spectrum, 0.04, 0.15)).toBeCloseTo(450, -0.5);
		expect(bandPower(spectrum, 0.15, 0.4)).toBeLessThan(1);
	});

	it("spreads the power of noise evenly", () => {
		const rng = new SeededRng(6);
		const spectrum = powerSpectrum(
			Float64Array.from({ length: 65_536 }, () => rng.normal(0, 3)),
			4,
			256,
		)!;
		expect(bandPower(spectrum, 0, 3)).toBeCloseTo(9, 0);
		expect(bandPower(spectrum, 0.5, 1)).toBeCloseTo(9 / 4, 0);
	});
});

it.each([2, 4, 8, 64, 128, 512])("agrees with the definition of the periodogram for %i samples", (size) => {
	const rng = new SeededRng(size);
	const signal = Float64Array.from({ length: size }, () => rng.normal(5, 3));
	const mean = signal.reduce((sum, value) => sum + value) / size;
	const taper = signal.map((_, i) => Math.sin((Math.PI * i) / size) ** 2);
	const energy = taper.reduce((sum, weight) => sum + weight ** 2, 0);
	const part = (wave: (angle: number) => number, k: number): number =>
		signal.reduce(
			(sum, value, i) => sum + (value - mean) * taper[i]! * wave((2 * Math.PI * k * i) / size),
			0,
		);
	const expected = Array.from({ length: size / 2 + 1 }, (_, k) => {
		const sides = k === 0 || k === size / 2 ? 1 : 2;
		return expect.closeTo((sides * (part(Math.cos, k) ** 2 + part(Math.sin, k) ** 2)) / (4 * energy), 9);
	});
	expect([...powerSpectrum(signal, 4, size)!.density]).toEqual(expected);
});
