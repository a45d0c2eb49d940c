import { expect, it } from "vitest";
import { Formula } from "./formula.ts";

it.each([
	["x", 1],
	["notch(x, 50)", 0],
	["notch(x, 60)", 1],
	["lowpass(x, 50)", Math.SQRT1_2],
	["notch(x / 1000 - 3, 50)", 0],
	["bandpower(x, 8, 12, 2s)", 0],
	["mean(x, 1s)", 0],
	["rms(x, 1s)", 1],
	["lowpass(abs(x), 1)", 1],
	["x - notch(x, 50)", 1],
])("%s passes %d of a tone of 50 Hz", (expression, gain) => {
	const formula = new Formula(expression, [{ name: "x", maxGapS: 2, rateHz: 250 }]);
	expect(formula.gainAt(50)).toBeCloseTo(gain, 1);
});
