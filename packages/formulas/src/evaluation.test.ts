import { describe, expect, it } from "vitest";
import { Formula } from "./formula.ts";
import { FORMULA_LIMITS } from "./limits.ts";
import { readFormula } from "./read-formula.ts";
import { evaluate, type Row, rowsOf, samplesOf, type TestInput, waveform } from "./testing/evaluate.ts";

/** Parses `seconds:value …`, in which `?` is unknown. */
const rows = (text: string): Row[] =>
	text.split(" ").map((row) => [1_000 * Number(row.split(":")[0]), Number(row.split(":")[1])]);

const readings = (name: string, maxGapS: number, text: string): TestInput => ({
	name,
	maxGapS,
	rows: rows(text),
});

describe("the times of the results", () => {
	it("are those of the samples and their expiries without a leading input", () => {
		const inputs = [readings("a", 10, "0:1 10:2 25:3"), readings("b", 30, "4:10")];
		expect(evaluate("a + b", inputs)).toEqual(rows("0:? 4:11 10:12 20:? 25:13 34:? 35:?"));
	});

	it("are those of the fastest even input", () => {
		const inputs = [{ ...waveform([10, 20], 1), name: "slow", maxGapS: 1 }, waveform([1, 2, 3, 4, 5], 2)];
		expect(new Formula("slow", inputs).lead?.name).toBe("x");
		expect(evaluate("slow + x", inputs)).toEqual(rows("0:11 0.5:12 1:23 1.5:24 2:?"));
	});

	it("include ticks, so a rate falls to zero when a meter stops reporting changes", () => {
		const results = new Map(evaluate("slope(x, 100s)", [readings("x", 1_000, "1:0 201:50")]));
		expect([201, 300, 302, 1_200, 1_201].map((s) => results.get(1_000 * s))).toEqual([
			0.5,
			0.5,
			0,
			0,
			Number.NaN,
		]);
		expect(results.has(203_000)).toBe(false);
	});

	it("skip the years between two samples", () => {
		const results = evaluate("ago(x, 2s)", [readings("x", 1, "0:1 1e9:2")]);
		expect(results).toEqual(rows("0:? 1:? 2:1 3:? 1e9:? 1000000001:? 1000000002:2 1000000003:?"));
	});

	it("are the first of each step with everyMs, and the time at which a kept value becomes unknown", () => {
		const input = readings("x", 5, "1:1 4:2 8:3 11:4 12:5 19:6 21:7");
		expect(evaluate("x", [input], { everyMs: 10_000 })).toEqual(rows("1:1 11:4 17:? 21:7 26:?"));
	});
});

describe("a hidden range", () => {
	const hidden = [{ from: 3_000, until: 5_000 }];

	it("ends the held sample, and its own samples do not hold after it", () => {
		const input = { ...readings("x", 60, "0:1 3:666 4:666 7:2"), hidden };
		expect(evaluate("x", [input])).toEqual(rows("0:1 3:? 7:2 67:?"));
	});

	it("makes a window unknown, which afterwards counts it as unknown time", () => {
		const input = { ...readings("x", 60, "0:1 4:666 5:4"), hidden };
		expect(evaluate("mean(x, 4s)", [input]).slice(0, 8)).toEqual(rows("0:? 1:? 2:1 3:? 4:? 5:1 6:2.5 7:4"));
	});

	it("is unknown to ago, even within the maximum gap of a waveform", () => {
		const input = { ...waveform([0, 1, 2, 666, 666, 5, 6, 7, 8], 1), maxGapS: 60, hidden };
		expect(evaluate("ago(x, 3s)", [input]).slice(3)).toEqual(rows("3:? 5:2 6:? 7:? 8:5"));
	});

	it("leaves the other inputs known", () => {
		const inputs = [{ ...readings("a", 9, "0:0"), hidden }, readings("b", 9, "0:0 4:1")];
		expect(evaluate("a or b", inputs)).toEqual(rows("0:0 3:? 4:1 13:?"));
	});

	it.each([1, null])("takes effect immediately if it is reported late (rate %s)", (rateHz) => {
		const evaluation = new Formula("x", [{ name: "x", maxGapS: 60, rateHz }]).start();
		evaluation.push("x", samplesOf(rows("4:1")));
		rowsOf(evaluation.advance(4_000));
		evaluation.hide("x", { from: 3_000, until: Number.POSITIVE_INFINITY });
		evaluation.push("x", samplesOf(rows("5:666")));
		expect(rowsOf(evaluation.advance(99_000))).toEqual([[4_000.001, Number.NaN]]);
	});
});

describe("a live evaluation", () => {
	const start = (rateHz?: number) =>
		new Formula("a + b", [
			{ name: "a", maxGapS: 60, rateHz },
			{ name: "b", maxGapS: 60 },
		]).start();

	it.each([1, undefined])("gives a delayed sample its result if no later one exists (rate %s)", (rateHz) => {
		const evaluation = start(rateHz);
		evaluation.push("b", samplesOf(rows("0:10")));
		rowsOf(evaluation.advance(5_000));
		expect(evaluation.push("a", samplesOf(rows("2:1")))).toBe(0);
		expect(rowsOf(evaluation.advance(6_000))).toEqual(rows("2:11"));
	});

	it("counts late samples, changes no result, and holds the newest", () => {
		const evaluation = start();
		evaluation.push("a", samplesOf(rows("5:1")));
		expect(rowsOf(evaluation.advance(5_000))).toEqual(rows("5:?"));
		expect(evaluation.push("b", samplesOf(rows("3:10 2:666")))).toBe(2);
		expect(evaluation.push("a", samplesOf(rows("5:666 6:2 ?:666 7:Infinity")))).toBe(2);
		expect(rowsOf(evaluation.advance(7_000))).toEqual(rows("6:12 7:?"));
	});

	it("names the missing inputs", () => {
		const evaluation = start(1);
		evaluation.push("a", samplesOf(rows("0:1")));
		rowsOf(evaluation.advance(0));
		expect(evaluation.missingInputs()).toEqual(["b"]);
		evaluation.push("b", samplesOf(rows("59:1")));
		rowsOf(evaluation.advance(60_000));
		expect(evaluation.missingInputs()).toEqual(["a"]);
	});

	it("limits the samples that wait, but not those of an input whose leading input is silent", () => {
		const evaluation = start(1);
		const values = new Float64Array(FORMULA_LIMITS.pendingSamples / 2 + 1);
		const times = new Float64Array(values.length);
		const pushFrom = (ms: number) => {
			for (let at = 0; at < times.length; at++) times[at] = ms + at;
			evaluation.push("b", { times, values });
		};
		pushFrom(0);
		expect(() => pushFrom(1e7)).toThrow("at most 4000000 samples");
		rowsOf(evaluation.advance(1e7));
		expect(() => pushFrom(2e7)).not.toThrow();
	});

	it("fails with the position of a window that irregular samples overfill", () => {
		const input = { ...waveform(new Array(101_000).fill(1), 100), rateHz: null };
		const error = { message: expect.stringContaining("100000 samples"), span: { position: 4, length: 13 } };
		expect(() => evaluate("1 + median(x, 1h)", [input])).toThrow(expect.objectContaining(error));
	});
});

describe("a stored read", () => {
	it("starts each input as early as it needs", () => {
		const formula = new Formula("mean(x, 3s) - goal", [waveform([], 250), { name: "goal", maxGapS: 86_400 }]);
		expect([formula.lookBackMs("x"), formula.lookBackMs("goal")]).toEqual([3_000, 86_403_000]);
	});

	it("can be stopped during a long look-back", async () => {
		const formula = new Formula("ago(x, 7d) + mean(x, 1s)", [{ name: "x", maxGapS: 86_400 }]);
		const open = () => ({ pages: [samplesOf(rows("0:1"))] });
		const stop = () => Promise.reject(new Error("the caller left"));
		const read = readFormula(formula, { from: 86_400_000, until: 86_401_000 }, open, stop);
		await expect(read.next()).rejects.toThrow("the caller left");
	});

	it("reads pages on demand, and closes its sources when the caller leaves", async () => {
		const events: string[] = [];
		async function* pages(name: string) {
			try {
				for (let second = 0; ; second++) {
					events.push(`${name} ${second}`);
					yield samplesOf(rows(`${second}:1`));
				}
			} finally {
				events.push(`${name} closed`);
			}
		}
		const formula = new Formula("a + b", [
			{ name: "a", maxGapS: 9 },
			{ name: "b", maxGapS: 9 },
		]);
		const range = { from: 1_000, until: Number.POSITIVE_INFINITY };
		for await (const block of readFormula(formula, range, (name) => ({ pages: pages(name) }))) {
			expect(rowsOf([block])).toEqual(rows("1:2"));
			break;
		}
		expect(events).toEqual(["a 0", "b 0", "a 1", "b 1", "a closed", "b closed"]);
	});
});
