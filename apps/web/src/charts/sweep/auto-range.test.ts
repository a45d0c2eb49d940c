import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { AutoRange, defaultMinSpan } from "./auto-range.ts";

it("uses a tenth of the display range, or ten steps of the last digit, as the minimum span", () => {
	const temperature = { digits: 1, display: [30, 42], unit: "°C" } as const;
	expect(defaultMinSpan(temperature, "°C")).toBeCloseTo(1.2, 10);
	expect(defaultMinSpan(temperature, null)).toBe(1);
	expect(defaultMinSpan(temperature, "°F")).toBeCloseTo(2.16, 10);
	expect([0, 1, 3].map((digits) => defaultMinSpan({ digits, unit: null }, null))).toEqual([10, 1, 0.01]);
});

describe("AutoRange", () => {
	it("ignores empty data", () => {
		expect(new AutoRange(1).include(Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY)).toBe(false);
		expect(new AutoRange(1).include(Number.NaN, Number.NaN)).toBe(false);
	});

	it("always contains the last included values", async () => {
		await fc.assert(
			fc.property(
				fc.array(fc.tuple(fc.integer({ min: -1000, max: 1000 }), fc.nat(500)), { minLength: 1 }),
				(steps) => {
					const range = new AutoRange(1);
					for (const [low, height] of steps) {
						range.include(low, low + height);
						expect(range.min).toBeLessThanOrEqual(low);
						expect(range.max).toBeGreaterThanOrEqual(low + height);
					}
				},
			),
		);
	});

	it("applies the minimum span to a flat signal", () => {
		const range = new AutoRange(2);
		range.include(18.4, 18.4);
		expect(range.max - range.min).toBeCloseTo(2.32, 6);
	});

	it("stays at the minimum span while the signal is flat", () => {
		const range = new AutoRange(2);
		range.include(18.4, 18.4);
		for (let i = 0; i < 20; i++) expect(range.include(18.4, 18.4)).toBe(false);
	});

	it("grows immediately and shrinks only after 8 consecutive small checks", () => {
		const range = new AutoRange(0.1);
		range.include(0, 10);
		expect(range.include(0, 11)).toBe(true);
		const checks = Array.from({ length: 8 }, () => range.include(4, 6));
		expect(checks).toEqual([false, false, false, false, false, false, false, true]);
		expect(range.max).toBeLessThan(7);
	});

	it("does not shrink while the plot is frozen", () => {
		const range = new AutoRange(0.1);
		range.include(0, 10);
		for (let i = 0; i < 20; i++) expect(range.include(4, 6, false)).toBe(false);
	});

	it("restarts the shrink count when the signal becomes large again", () => {
		const range = new AutoRange(0.1);
		range.include(0, 10);
		for (let i = 0; i < 7; i++) range.include(4, 6);
		range.include(0, 10);
		expect(range.include(4, 6)).toBe(false);
	});
});
