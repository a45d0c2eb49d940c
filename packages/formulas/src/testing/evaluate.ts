import { Formula, type FormulaOptions } from "../formula.ts";
import type { FormulaInput } from "../formula-input.ts";
import type { Block, TimeRange } from "../samples.ts";

export type Row = readonly [time: number, value: number];

/** An input with all of its samples. */
export interface TestInput extends FormulaInput {
	readonly rows: readonly Row[];
	readonly hidden?: readonly TimeRange[];
}

export const samplesOf = (rows: readonly Row[]): Block => ({
	times: Float64Array.from(rows, ([time]) => time),
	values: Float64Array.from(rows, ([, value]) => value),
});

export function rowsOf(blocks: Iterable<Block>): Row[] {
	const rows: Row[] = [];
	for (const { times, values } of blocks)
		for (const [at, time] of times.entries()) rows.push([time, values[at]!]);
	return rows;
}

/** Returns all results of an expression. */
export function evaluate(expression: string, inputs: readonly TestInput[], options?: FormulaOptions): Row[] {
	const evaluation = new Formula(expression, inputs, options).start();
	for (const { hidden = [], name, rows } of inputs) {
		evaluation.push(name, samplesOf(rows));
		for (const range of hidden) evaluation.hide(name, range);
	}
	return rowsOf(evaluation.advance(Number.POSITIVE_INFINITY));
}

/** Returns an evenly sampled input `x` that starts at time 0. */
export function waveform(values: readonly number[], rateHz: number): TestInput {
	return { name: "x", maxGapS: 2, rateHz, rows: values.map((value, at) => [(1_000 * at) / rateHz, value]) };
}
