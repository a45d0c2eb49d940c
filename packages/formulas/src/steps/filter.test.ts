import { expect, it } from "vitest";
import { Formula } from "../formula.ts";
import { evaluate, type Row, waveform } from "../testing/evaluate.ts";

const VALUES = Array.from({ length: 200 }, (_, at) => 100 + ((at * 37) % 23) - at / 2);
const INPUT = waveform(VALUES, 250);

/** The results 5, 60 and 199 of `sosfilt(sos, x, zi=sosfilt_zi(sos) * x[0])` in SciPy 1.17.1. */
const SCIPY: [string, number[]][] = [
	["lowpass(x, 10)", [103.794068953, 83.508632469, 14.32027551]],
	["lowpass(x, 30, 1)", [106.651854156, 85.401492403, 11.777465755]],
	["lowpass(x, 30, 3)", [109.816333876, 82.418204075, 14.049161223]],
	["lowpass(x, 30, 8)", [100.95003367, 84.401225272, 14.736392842]],
	["lowpass(x, 30, 32)", [100.0, 95.415828713, 25.080766013]],
	["highpass(x, 0.5)", [-2.233708727, -13.521143764, -19.610745655]],
	["highpass(x, 20, 1)", [-8.522122072, -2.752720815, -9.187096721]],
	["highpass(x, 20, 4)", [-7.304264475, -5.434671707, -6.984076744]],
	["highpass(x, 20, 5)", [-4.610761665, -6.624979664, -6.173132487]],
	["bandpass(x, 8, 12)", [0.013988941, 1.137440389, 0.404515707]],
	["bandpass(x, 1, 100, 1)", [-2.747738559, -7.079184125, -27.962914681]],
	["bandpass(x, 1, 100, 2)", [-1.713373273, -1.886358725, -7.025307112]],
	["bandpass(x, 1, 100, 7)", [6.020455353, 2.430954939, -0.436180453]],
	["notch(x, 50)", [100.043722459, 80.545980628, 6.231986797]],
	["notch(highpass(x, 0.5), 50)", [-0.684649187, -14.971160328, -16.920752895]],
];

it.each(SCIPY)("%s equals SciPy", (expression, expected) => {
	const results = evaluate(expression, [INPUT]);
	expect([5, 60, 199].map((at) => results[at]![1])).toEqual(
		expected.map((value) => expect.closeTo(value, 7)),
	);
});

it("starts in the steady state of its first sample", () => {
	const flat = waveform([4_000, 4_000, 4_000], 250);
	for (const [, value] of evaluate("highpass(x, 0.5, 3)", [flat])) expect(value).toBeCloseTo(0, 9);
	for (const [, value] of evaluate("notch(lowpass(x, 30, 5), 50)", [flat]))
		expect(value).toBeCloseTo(4_000, 9);
});

const lowpass = (rows: readonly Row[], hidden = [{ from: 0, until: 0 }]) =>
	evaluate("lowpass(x, 10)", [{ ...INPUT, rows, hidden }]).map(([, value]) => value);

const delayedAfter100 = (ms: number) =>
	INPUT.rows.map(([time, value], at): Row => [at > 100 ? time + ms : time, value]);

it("bridges an interval below the maximum gap", () => {
	expect(lowpass(delayedAfter100(1_995))).toEqual(lowpass(INPUT.rows));
});

it.each([
	["the maximum gap", () => lowpass(delayedAfter100(1_996))],
	["an unknown value", () => lowpass(INPUT.rows.with(100, [400, Number.NaN]))],
	["a value that would overflow", () => lowpass(INPUT.rows.with(100, [400, 1.7e308]))],
	["a hidden range between two samples", () => lowpass(INPUT.rows, [{ from: 401, until: 402 }])],
])("restarts after %s", (_, results) => {
	expect(results().slice(-99)).toEqual(lowpass(INPUT.rows.slice(101)));
});

it("looks back until the slowest pole has decayed, and over one gap", () => {
	expect(new Formula("highpass(x, 0.5)", [INPUT]).lookBackMs("x")).toBe(9_340 + 2_000);
});
