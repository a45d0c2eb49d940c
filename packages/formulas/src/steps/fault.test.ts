import { withSeed } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { Formula } from "../formula.ts";
import { evaluate, type Row, type TestInput } from "../testing/evaluate.ts";

const wave = (hz: number, timeMs: number): number => Math.sin((2 * Math.PI * hz * timeMs) / 1_000);

/** Each part lasts 5 s. */
const PARTS: ((timeMs: number) => number)[] = [
	(ms) => wave(10.3, ms),
	(ms) => wave(10.3, ms) + 2 * wave(50, ms),
	(ms) => wave(10.3, ms) + 2 * wave(60, ms),
	(ms) => Math.min(0, wave(3.1, ms)),
	() => 0,
];

const rows = Array.from({ length: 6_250 }, (_, index): Row => {
	const timeMs = 4 * index;
	return [timeMs, 1_000 + PARTS[Math.floor(timeMs / 5_000)]!(timeMs)];
});
const input: TestInput = { name: "x", maxGapS: 2, rateHz: 250, rows };

const codesAt = (times: readonly number[], x: TestInput): (number | undefined)[] => {
	const results = new Map(evaluate("fault(x)", [x]));
	return times.map((timeMs) => results.get(timeMs));
};

it("is unknown for a second, and then has the documented codes", () => {
	expect(codesAt([996, 4_000, 9_000, 14_000, 19_000, 24_000], input)).toEqual([Number.NaN, 0, 1, 2, 3, 4]);
});

it("reveals nothing about a hidden range", () => {
	const hidden = [{ from: 5_000, until: 24_500 }];
	expect(codesAt([24_600, 24_996], { ...input, hidden })).toEqual([Number.NaN, Number.NaN]);
});

it("is unknown for a slow signal, and rejects an irregular one", () => {
	const slow = { ...input, rateHz: 10, rows: rows.filter((_, index) => index % 25 === 0) };
	expect(codesAt([24_000], slow)).toEqual([Number.NaN]);
	expect(() => new Formula("fault(x)", [{ name: "x", maxGapS: 2 }])).toThrow(/evenly sampled/);
});

it("has the same results in any range that starts one look-back earlier", () =>
	withSeed((rng) => {
		const lookBackMs = new Formula("fault(x)", [input]).lookBackMs("x");
		const fromMs = rng.int(lookBackMs, 24_000);
		const wanted = (x: TestInput): Row[] => evaluate("fault(x)", [x]).filter(([timeMs]) => timeMs >= fromMs);
		const part = rows.filter(([timeMs]) => timeMs >= fromMs - lookBackMs);
		expect(wanted({ ...input, rows: part })).toEqual(wanted(input));
	}));
