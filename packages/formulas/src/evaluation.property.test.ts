import { withSeed } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { Formula } from "./formula.ts";
import { readFormula } from "./read-formula.ts";
import { evaluate, type Row, rowsOf, samplesOf, type TestInput } from "./testing/evaluate.ts";
import { randomExpression, randomInputs, SPAN_MS, START_MS } from "./testing/random-formulas.ts";

const RUNS = Number(process.env.FORMULA_RUNS ?? 40);

const FILTERS = [
	"lowpass(a, 5, 1)",
	"notch(highpass(a, 1, 3), 6)",
	"bandpower(a - b, 2, 4, 1s)",
	"lowpass(ago(a, 3s), 2)",
];

const within = (rows: readonly Row[], from: number, until: number) =>
	rows.filter(([time]) => time >= from && time < until);

/** Compares rows faster than `toEqual`, and reports only the first difference. */
function expectRows(rows: readonly Row[], expected: readonly Row[], label: string, tolerance = 0) {
	const isSame = ([time, value]: Row, other?: Row) =>
		time === other?.[0] && (Object.is(value, other[1]) || Math.abs(value - other[1]) <= tolerance);
	const at = rows.findIndex((row, index) => !isSame(row, expected[index]));
	expect(rows[at], label).toEqual(expected[at]);
	expect(rows.length, label).toBe(expected.length);
}

it("gives the same bits for any batching", () =>
	withSeed((rng) => {
		for (let run = 0; run < RUNS; run++) {
			const hasLead = rng.chance(0.5);
			const inputs = randomInputs(rng, hasLead);
			const expression = hasLead && rng.chance(0.4) ? rng.pick(FILTERS) : randomExpression(rng);
			const options = { everyMs: rng.pick([null, null, 700]) };
			const evaluation = new Formula(expression, inputs, options).start();
			for (const { hidden = [], name } of inputs) for (const range of hidden) evaluation.hide(name, range);
			const pushed = inputs.map(() => 0);
			const rows: Row[] = [];
			for (let now = START_MS; now < START_MS + SPAN_MS; now += rng.pick([1, 50, 1_000, 15_000])) {
				for (const [at, input] of inputs.entries()) {
					const start = pushed[at]!;
					const aheadMs = now + rng.pick([0, 0, 5_000]);
					while ((input.rows[pushed[at]!]?.[0] ?? Infinity) <= aheadMs) pushed[at]!++;
					expect(evaluation.push(input.name, samplesOf(input.rows.slice(start, pushed[at])))).toBe(0);
				}
				rows.push(...rowsOf(evaluation.advance(now)));
			}
			for (const [at, input] of inputs.entries())
				evaluation.push(input.name, samplesOf(input.rows.slice(pushed[at])));
			rows.push(...rowsOf(evaluation.advance(Number.POSITIVE_INFINITY)));
			expectRows(rows, evaluate(expression, inputs, options), expression);
		}
	}));

it("gives the same results for any range and any pages", () =>
	withSeed(async (rng) => {
		for (let run = 0; run < RUNS; run++) {
			const hasLead = rng.chance(0.5);
			const inputs = randomInputs(rng, hasLead);
			const hasFilter = hasLead && rng.chance(0.4);
			const expression = hasFilter ? rng.pick(FILTERS) : randomExpression(rng);
			const options = { everyMs: rng.pick([null, null, 7_000]) };
			const whole = evaluate(expression, inputs, options);
			for (let part = 0; part < 3; part++) {
				const from = START_MS + 500 * rng.int(0, SPAN_MS / 400);
				const until = from + 500 * rng.int(0, 200);
				const blocks = readFormula(
					new Formula(expression, inputs, options),
					{ from, until },
					(name, range) => {
						const { hidden = [], rows } = inputs.find((input) => input.name === name)!;
						const rest = within(rows, range.from, range.until);
						const pages = [];
						while (rest.length > 0) pages.push(samplesOf(rest.splice(0, rng.pick([0, 1, 30, 2_000]))));
						return { pages, hidden: hidden.filter((each) => each.until > range.from) };
					},
				);
				const kept = [];
				for await (const block of blocks) kept.push(structuredClone(block));
				expectRows(rowsOf(kept), within(whole, from, until), expression, hasFilter ? 1e-5 : 0);
			}
		}
	}));

it("gives the same bits after a gap, whether or not the read starts before that gap", () =>
	withSeed((rng) => {
		const rows: Row[] = Array.from({ length: 200 }, (_, index) => [START_MS + 50 * index, rng.normal(20, 5)]);
		const input = { name: "a", maxGapS: 2, rateHz: 20, rows };
		const earlier = evaluate("sd(a, 3s)", [{ ...input, rows: [[START_MS - 60_000, 1], ...rows] }]);
		expectRows(evaluate("sd(a, 3s)", [input]), earlier.slice(1), "sd");
	}));

it("gives results that do not depend on hidden samples", () =>
	withSeed((rng) => {
		const withoutHidden = (input: TestInput): TestInput => ({
			...input,
			rows: input.rows.filter(
				([time]) => !input.hidden?.some(({ from, until }) => time >= from && time < until),
			),
		});
		for (let run = 0; run < RUNS; run++) {
			const inputs = randomInputs(rng, rng.chance(0.5));
			const expression = randomExpression(rng);
			expectRows(evaluate(expression, inputs), evaluate(expression, inputs.map(withoutHidden)), expression);
		}
	}));
