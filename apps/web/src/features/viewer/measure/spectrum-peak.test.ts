import { expect, it } from "vitest";
import { peakBin, powerOfBand } from "./spectrum-peak.ts";

it.each([
	["a rhythm below much stronger drift", [500, 9_000, 800, 900, 60, 5, 2, 40, 70, 3], 8],
	["a slow tone", [0, 1, 4, 1, 0, 0], 2],
	["only drift", [500, 9_000, 800, 900, 60, 5], undefined],
])("finds the peak of %s", (_, density, expected) => {
	expect(peakBin(density)).toBe(expected);
});

it("counts a bin at the border in only one of two bands", () => {
	const density = [1, 2, 4, 8, 16];
	expect([powerOfBand(density, 0.5, 0, 1), powerOfBand(density, 0.5, 1, 9)]).toEqual([1.5, 14]);
});
