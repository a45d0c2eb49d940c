import { finite, type Step } from "./step.ts";
import type { WindowRows } from "./window-rows.ts";

/** Numbers in a summary of some rows: their weight, their mean, and the weighted sum of their squared deviations. */
const FIELDS = 3;

/**
 * Computes the mean or the population's standard deviation of a window, in constant amortised time per row.
 *
 * Time is divided at the multiples of the window's length. A window consists of the end of the *older* segment, whose
 * summaries are computed from right to left when it is complete, and the start of the *newer* one. Summaries are merged
 * as in Chan, Golub and LeVeque (1979). It follows that:
 *
 * 1. No value is subtracted when it leaves the window, so it leaves no rounding error.
 * 2. The order of the operations depends only on the times, so every read gives the same bits.
 * 3. The mean of equal values is exactly that value.
 *
 * The merges are written out on local variables, which takes less than half the time of a shared function.
 */
export class Moments implements Step {
	readonly rows: WindowRows;
	readonly #operand: Float64Array;
	readonly #isSpread: boolean;
	/** The summary of the last n rows of the older segment starts at `FIELDS * n`. */
	#older = new Float64Array(FIELDS);
	readonly #newer = new Float64Array(FIELDS);
	/** Number of rows in the newer segment. */
	#newerRows = 0;
	#segmentEndMs = Number.NEGATIVE_INFINITY;

	constructor(operand: Float64Array, rows: WindowRows, measure: "mean" | "sd") {
		this.rows = rows;
		this.#operand = operand;
		this.#isSpread = measure === "sd";
	}

	run(blockTimes: Float64Array, count: number, out: Float64Array): void {
		this.rows.slide(blockTimes, this.#operand, count);
		// The first row starts a segment, as it does in a read that begins before the preceding gap.
		if (this.#newerRows === 0) this.#startSegment(0);
		for (let row = this.#continueSegment(0, count, out); row < count;) {
			this.#startSegment(row);
			row = this.#continueSegment(row, count, out);
		}
	}

	/** Computes the results from the row `start` on, and returns the first row that belongs to the next segment. */
	#continueSegment(start: number, count: number, out: Float64Array): number {
		const { blockStart, edgeWeights, firsts, ownRows, times, totalWeights, values, weights } = this.rows;
		const older = this.#older;
		const isSpread = this.#isSpread;
		const endMs = this.#segmentEndMs;
		const split = blockStart + start - this.#newerRows;
		let newerWeight = this.#newer[0]!;
		let newerMean = this.#newer[1]!;
		let newerSquares = this.#newer[2]!;
		let row = start;
		for (; row < count; row++) {
			const first = firsts[row]!;
			const index = blockStart + row;
			// Rounding can move the start of a window past the split just before the segment ends.
			if (index > split && (times[index]! >= endMs || first > split)) break;
			const newest = index + ownRows - 1;
			const newestWeight = newest >= split ? weights[newest]! : 0;
			if (newestWeight > 0) {
				const distance = values[newest]! - newerMean;
				const shift = distance * (newestWeight / (newerWeight + newestWeight));
				newerSquares += newerWeight * distance * shift;
				newerMean += shift;
				newerWeight += newestWeight;
			}
			if (totalWeights[row] === 0) {
				out[row] = Number.NaN;
				continue;
			}
			const at = FIELDS * (split - first);
			let weight = older[at]!;
			let mean = older[at + 1]!;
			let squares = older[at + 2]!;
			if (newerWeight > 0) {
				const distance = newerMean - mean;
				const shift = distance * (newerWeight / (weight + newerWeight));
				squares += newerSquares + weight * distance * shift;
				mean += shift;
				weight += newerWeight;
			}
			const edgeWeight = edgeWeights[row]!;
			if (edgeWeight > 0) {
				const distance = values[first - 1]! - mean;
				const shift = distance * (edgeWeight / (weight + edgeWeight));
				squares += weight * distance * shift;
				mean += shift;
				weight += edgeWeight;
			}
			out[row] = finite(isSpread ? Math.sqrt(squares / weight) : mean);
		}
		this.#newer[0] = newerWeight;
		this.#newer[1] = newerMean;
		this.#newer[2] = newerSquares;
		this.#newerRows += row - start;
		return row;
	}

	#startSegment(row: number): void {
		const { blockStart, firsts, lengthMs, times, values, weights } = this.rows;
		const split = blockStart + row;
		const first = firsts[row]!;
		const size = FIELDS * (split - first + 1);
		if (this.#older.length < size) this.#older = new Float64Array(size + (size >> 3));
		const older = this.#older;
		let weight = 0;
		let mean = 0;
		let squares = 0;
		for (let index = split - 1, at = FIELDS; index >= first; index--, at += FIELDS) {
			const added = weights[index]!;
			if (added > 0) {
				const distance = values[index]! - mean;
				const shift = distance * (added / (weight + added));
				squares += weight * distance * shift;
				mean += shift;
				weight += added;
			}
			older[at] = weight;
			older[at + 1] = mean;
			older[at + 2] = squares;
		}
		this.#newer.fill(0);
		this.#newerRows = 0;
		this.#segmentEndMs = (Math.floor(times[split]! / lengthMs) + 1) * lengthMs;
	}
}
