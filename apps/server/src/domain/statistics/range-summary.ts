import type { RangeSummary } from "@sensocto/protocol/schemas";
import type { Minute, Minutes, TimeRange } from "../reading/signal.ts";
import { digitsOf, rounded } from "./compute-periods.ts";

type Summand = Pick<Minute, "count" | "first" | "last" | "lo" | "hi" | "mean">;

/** A time range whose inclusive bounds may have fractions. */
export interface Selection extends TimeRange {
	/** The whole milliseconds that it touches and that the caller may read, in order. */
	readonly parts: readonly TimeRange[];
}

/** Summarises the samples of a selection. Whole minutes come from their summaries. */
export async function summariseRange(reader: Minutes, selection: Selection): Promise<RangeSummary> {
	const digits = digitsOf(reader.field);
	let count = 0;
	let sum = 0;
	let min = Number.POSITIVE_INFINITY;
	let max = Number.NEGATIVE_INFINITY;
	let first: number | undefined;
	let last: number | undefined;
	let isComplete = true;
	const add = (summand: Summand): void => {
		first ??= summand.first;
		last = summand.last;
		if (summand.count === 0) return;
		count += summand.count;
		sum += summand.mean * summand.count;
		min = Math.min(min, summand.lo);
		max = Math.max(max, summand.hi);
	};
	const addSample = (time: number, value: number): void => {
		if (time < selection.from || time > selection.to) return;
		add({ count: Number.isNaN(value) ? 0 : 1, first: value, last: value, lo: value, hi: value, mean: value });
	};
	for (const { from, to } of selection.parts) {
		// The first and the last millisecond can have samples outside the selection.
		await reader.readSamples({ from, to: from }, addSample);
		if (to - from > 1) await reader.read({ from: from + 1, to: to - 1 }, add);
		if (to > from) await reader.readSamples({ from: to, to }, addSample);
		if (await reader.hasExpired({ from, to })) isComplete = false;
	}
	return {
		count,
		first: rounded(first, digits),
		last: rounded(last, digits),
		min: rounded(min, digits),
		max: rounded(max, digits),
		mean: rounded(sum / count, digits),
		exact: isComplete,
	};
}
