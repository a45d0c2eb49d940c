import * as fc from "fast-check";
import { expect, it } from "vitest";
import { axisTicks, decimalsInView, extentInView, readingText } from "./value-scale.ts";

function readings(values) {
	const extent = [Math.min(...values), Math.max(...values)];
	const decimals = decimalsInView([values], extent, extent[1] - extent[0]);
	return values.map((value) => readingText(value, decimals));
}

it.each([
	[[250.12, 250.38], "250.12 250.38"],
	[[250.12, 250.38].map(Math.fround), "250.12 250.38"],
	[[250.12, 9_000], "250.12 9,000.00"],
	[[0, 1], "0 1"],
	[[1_234_567.89], "1,234,567.89"],
	[[Math.PI, Math.E], "3.1416 2.7183"],
	[[1.5e-12, -2.25e-12], "1.50e-12 -2.25e-12"],
])("reads %j as %s", (values, expected) => {
	expect(readings(values).join(" ")).toBe(expected);
});

it("reads points differently that are a pixel apart, and labels each axis with distinct ticks", async () => {
	const number = (min, max) => fc.double({ min, max, noNaN: true });
	await fc.assert(
		fc.property(
			number(-1e4, 1e4),
			number(1, 10),
			fc.integer({ min: -14, max: 9 }),
			(offset, factor, exponent) => {
				const span = factor * 10 ** exponent;
				const low = offset * span;
				expect(new Set(readings([low, low + span / 600, low + span])).size).toBe(3);
				expect(new Set(axisTicks([low, low + span], 2.4).map(({ text }) => text)).size).toBeGreaterThan(1);
			},
		),
	);
});

it("scales to a sample outside the window only if a line leads to it", () => {
	const x = [1, 5, 11, 12, 25, 30];
	const window = { fromMs: 10, toMs: 20 };
	expect(extentInView(x, [[-99, null, 1, 2, null, 99]], window)).toEqual([1, 2]);
	expect(extentInView(x, [[-99, -1, undefined, undefined, 3, 99]], window)).toEqual([-1, 3]);
	expect(extentInView(x, [[1, 1, null, null, 1, 1]], window)).toBeUndefined();
});

it("does not take round extremes for round samples", () => {
	expect(decimalsInView([[-1, 1]], [-1, 1], 2, true)).toBe(3);
});
