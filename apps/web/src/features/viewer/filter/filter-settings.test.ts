import { Formula } from "@sensocto/formulas";
import { cleanEeg, expressionOf, settingsOf } from "@sensocto/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";

it("reads the settings that it writes", async () => {
	const settings = fc.record({
		highpass: fc.constantFrom("", "0.05", "8"),
		notch: fc.constantFrom("", "50", "50 60"),
		lowpass: fc.constantFrom("", "0.5", "100"),
		mean: fc.constantFrom("", "20ms", "1min"),
	});
	await fc.assert(fc.property(settings, (each) => void expect(settingsOf(expressionOf(each))).toEqual(each)));
});

it.each([
	"abs(x)",
	"highpass(x, 1, 4)",
	"highpass(lowpass(x, 30), 1)",
	"mean(mean(x, 1s), 2s)",
	"mean(x, 1s) - mean(x, 2s)",
])("has no settings for %s", (expression) => expect(settingsOf(expression)).toBeUndefined());

it.each([
	[250, "lowpass(notch(notch(highpass(x, 0.5), 50), 60), 40)"],
	[120, "lowpass(notch(highpass(x, 0.5), 50), 40)"],
	[100, "lowpass(highpass(x, 0.5), 40)"],
	[82, "lowpass(highpass(x, 0.5), 40)"],
	[80, "highpass(x, 0.5)"],
])("cleans an EEG at %d Hz with a filter that the engine accepts", (rateHz, expected) => {
	expect(cleanEeg(rateHz)).toBe(expected);
	expect(new Formula(expected, [{ name: "x", maxGapS: 2, rateHz }]).lookBackMs("x")).toBeLessThan(20_000);
});
