import type { Minute } from "../reading/signal.ts";

/** The totals of one period. The extremes include a value that lasts from an earlier period. */
export interface Totals {
	count: number;
	sum: number;
	min: number;
	max: number;
	/** The integral of the value over `coveredMs`. */
	area: number;
	coveredMs: number;
}

/** Adds up minutes in time order. A value lasts until the next sample, unless that is more than `maxGapMs` later. */
export class PeriodTotals {
	readonly periods: readonly Totals[];
	readonly #edges: readonly number[];
	readonly #maxGapMs: number;
	/** The number of edges up to the previous minute. */
	#passed = 0;
	#previous: Minute | undefined;

	/** @param edges the start of each period and the end of the last one, in ms */
	constructor(edges: readonly number[], maxGapMs: number) {
		this.#edges = edges;
		this.#maxGapMs = maxGapMs;
		this.periods = edges.slice(1).map(() => ({
			count: 0,
			sum: 0,
			min: Number.POSITIVE_INFINITY,
			max: Number.NEGATIVE_INFINITY,
			area: 0,
			coveredMs: 0,
		}));
	}

	add(minute: Minute): void {
		const edges = this.#edges;
		if (this.#previous) this.#hold(this.#previous.last, this.#previous.lastMs, minute.firstMs);
		this.#previous = minute;
		while (this.#passed < edges.length && edges[this.#passed]! <= minute.firstMs) this.#passed++;
		const isInside = this.#passed > 0 && this.#passed < edges.length;
		if (isInside && minute.count > 0) addSamples(this.periods[this.#passed - 1]!, minute);
	}

	/** Keeps the last value from lasting through a time that the caller may not read. */
	interrupt(): void {
		this.#previous = undefined;
	}

	#hold(value: number, from: number, to: number): void {
		if (Number.isNaN(value) || to - from > this.#maxGapMs) return;
		const edges = this.#edges;
		for (
			let index = Math.max(0, this.#passed - 1);
			index < this.periods.length && edges[index]! < to;
			index++
		) {
			const totals = this.periods[index]!;
			const ms = Math.min(to, edges[index + 1]!) - Math.max(from, edges[index]!);
			totals.min = Math.min(totals.min, value);
			totals.max = Math.max(totals.max, value);
			totals.area += value * ms;
			totals.coveredMs += ms;
		}
	}
}

function addSamples(totals: Totals, { count, firstMs, hi, last, lastMs, lo, mean, n }: Minute): void {
	const sum = mean * count;
	totals.count += count;
	totals.sum += sum;
	totals.min = Math.min(totals.min, lo);
	totals.max = Math.max(totals.max, hi);
	if (n === 1) return;
	// A summary lacks the inner times, so its samples count as evenly spaced. The last one lasts until a later minute.
	const intervalMs = (lastMs - firstMs) / (n - 1);
	const isLastKnown = !Number.isNaN(last);
	totals.area += intervalMs * (isLastKnown ? sum - last : sum);
	totals.coveredMs += intervalMs * (isLastKnown ? count - 1 : count);
}
