import { withSeed } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { evaluate, type Row, waveform } from "../testing/evaluate.ts";
import { randomReadings, randomWaveform } from "../testing/random-formulas.ts";

type Piece = { value: number; weight: number };

const weightOf = (pieces: Piece[]) => pieces.reduce((sum, { weight }) => sum + weight, 0);
const mean = (pieces: Piece[], of = (value: number) => value) =>
	pieces.reduce((sum, { value, weight }) => sum + of(value) * weight, 0) / weightOf(pieces);

const MEASURES: Record<string, (pieces: Piece[]) => number> = {
	mean,
	rms: (pieces) => Math.sqrt(mean(pieces, (value) => value ** 2)),
	lowest: (pieces) => Math.min(...pieces.map(({ value }) => value)),
	highest: (pieces) => Math.max(...pieces.map(({ value }) => value)),
	sd(pieces) {
		const centre = mean(pieces);
		return Math.sqrt(mean(pieces, (value) => (value - centre) ** 2));
	},
	median: (pieces) => quantile(pieces, 0.5),
};

function quantile(pieces: Piece[], share: number): number {
	let rest = weightOf(pieces) * share;
	for (const { value, weight } of pieces.toSorted((a, b) => a.value - b.value)) {
		rest -= weight;
		if (weight > 0 && rest <= 1e-6) return value;
	}
	return Number.NaN;
}

/** Returns the known values in the window of a row, each with its weight in ms. */
function piecesOf(rows: Row[], at: number, lengthMs: number, rateHz?: number | null): Piece[] {
	const opensAt = rows[at]![0] - lengthMs;
	const pieces: Piece[] = [];
	for (let index = at; index >= 0; index--) {
		const [time, value] = rows[index]!;
		const heldMs = index === at ? 0 : rows[index + 1]![0] - Math.max(time, opensAt);
		if (!rateHz) pieces.push({ value, weight: heldMs });
		else if (time > opensAt) pieces.push({ value, weight: 1_000 / rateHz });
		if (time <= opensAt) break;
	}
	return pieces.filter(({ value }) => !Number.isNaN(value));
}

describe.each([
	["with a leading input", randomWaveform, [50, 130, 1_000, 2_500]],
	["without a leading input", randomReadings, [300, 4_000, 20_000, 90_000]],
])("a window %s", (_, randomInput, lengths) => {
	it.each([0, 0.1, 0.4, 1])("equals a plain computation of the quantile %s", (share) =>
		withSeed((rng) => {
			const lengthMs = rng.pick(lengths);
			const input = { ...randomInput(rng, "x"), hidden: [] };
			const call = `quantile(x, ${share}, ${lengthMs}ms)`;
			const rows = evaluate(`if(1, x, ${call})`, [input]);
			const expected = rows.map(([time], at) => {
				const pieces = piecesOf(rows, at, lengthMs, input.rateHz);
				return [time, weightOf(pieces) < lengthMs / 2 ? Number.NaN : quantile(pieces, share)];
			});
			expect(evaluate(call, [input])).toEqual(expected);
		}),
	);

	it.each([...Object.keys(MEASURES), "ago"])("equals a plain computation of %s", (measure) =>
		withSeed((rng) => {
			for (const lengthMs of lengths) {
				const input = { ...randomInput(rng, "x"), hidden: [] };
				const call = `${measure}(x, ${lengthMs}ms)`;
				// This expression has the same rows, and the value of x.
				const rows = evaluate(`if(1, x, ${call})`, [input]);
				const expected = rows.map(([time], at) => {
					if (measure === "ago") {
						let index = at;
						while (index >= 0 && rows[index]![0] > time - lengthMs) index--;
						const isExpired = index < 0 || (input.rateHz && time - lengthMs - rows[index]![0] >= 2_000);
						return isExpired ? Number.NaN : rows[index]![1];
					}
					const pieces = piecesOf(rows, at, lengthMs, input.rateHz);
					return weightOf(pieces) < lengthMs / 2 ? Number.NaN : MEASURES[measure]!(pieces);
				});
				const results = evaluate(call, [input]).map(([, value]) => value);
				const wrong = expected.findIndex(
					(value, at) => !Object.is(value, results[at]) && !(Math.abs(value - results[at]!) < 1e-9),
				);
				expect(results[wrong], `${call}, row ${wrong}`).toBe(expected[wrong]);
				expect(results).toHaveLength(rows.length);
			}
		}),
	);
});

it.each(Object.keys(MEASURES))("%s forgets a huge value completely", (measure) => {
	const values = Array.from({ length: 100 }, (_, at) => 20 + (at % 7) / 10);
	for (const rateHz of [1, null]) {
		const last = (spike: number) =>
			evaluate(`${measure}(x, 10s)`, [{ ...waveform(values.with(33, spike), 1), rateHz }]).slice(44);
		for (const spike of [1e30, -1e308]) expect(last(spike)).toEqual(last(20));
	}
});

it("gives a constant signal exactly its value as the mean, and no deviation", () => {
	const flat = waveform(new Array(300).fill(20.1), 10);
	const results = evaluate("mean(x, 7s) == x and sd(x, 7s) == 0", [flat]).slice(34);
	expect(new Set(results.map(([, value]) => value))).toEqual(new Set([1]));
});

it("takes the lower of two middle values", () => {
	expect(evaluate("median(x, 4s)", [waveform([4, 1, 3, 2], 1)]).at(-1)).toEqual([3_000, 2]);
});

it("computes the largest median over ascending values", () => {
	const ramp = waveform(
		Array.from({ length: 120_000 }, (_, at) => at),
		1_000,
	);
	expect(evaluate("x - median(x, 100s)", [ramp]).at(-1)).toEqual([119_999, 50_000]);
});
