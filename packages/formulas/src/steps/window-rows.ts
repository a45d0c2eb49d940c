import { BLOCK_ROWS } from "../limits.ts";
import { RowBuffer } from "./row-buffer.ts";

/** Allowance for rounding when a weight is compared with half of another. */
export const WEIGHT_TOLERANCE = 1e-6;

/**
 * The rows of a sliding window, and their weights. The window of the row at `index` consists of:
 *
 * - the *inner* rows from `firsts[row]` up to but excluding `index + ownRows`, each with its entry in `weights`;
 * - the *edge*, which is the row before them, with `edgeWeights[row]` for the time that it held into the window.
 *
 * With a leading input, each known row weighs 1, and there is no edge. Otherwise, a row weighs the time until the next
 * one, in ms. An unknown row weighs 0.
 */
export class WindowRows extends RowBuffer {
	readonly lengthMs: number;
	/** 1 if a row is an inner row of its own window, and 0 if it has not held for any time yet. */
	readonly ownRows: 0 | 1;
	weights: Float64Array = new Float64Array(0);
	/** Index of the current block's first row. The following columns have an entry for each row of that block. */
	blockStart = 0;
	readonly firsts = new Int32Array(BLOCK_ROWS);
	readonly edgeWeights = new Float64Array(BLOCK_ROWS);
	/** Weight of the known values, or 0 if they cover less than half of the window. */
	readonly totalWeights = new Float64Array(BLOCK_ROWS);
	readonly #minWeight: number;
	/** Number of rows from the first inner row of the latest window to the end. */
	#keptRows = 0;
	#innerWeight = 0;

	constructor(lengthMs: number, rateHz: number | null) {
		super();
		this.lengthMs = lengthMs;
		this.ownRows = rateHz === null ? 0 : 1;
		this.#minWeight = (lengthMs / 2 - WEIGHT_TOLERANCE) * (rateHz === null ? 1 : rateHz / 1_000);
	}

	/** Appends a block, and finds the window of each of its rows. The rows of the previous window stay readable. */
	slide(blockTimes: Float64Array, blockValues: Float64Array, count: number): void {
		this.append(blockTimes, blockValues, count);
		this.blockStart = this.end - count;
		const first = this.blockStart - this.#keptRows;
		if (this.ownRows === 1) this.#slideByCount(first, count);
		else this.#slideByTime(first, count);
		this.#keptRows = this.end - this.firsts[count - 1]!;
		this.start = Math.max(this.start, this.firsts[count - 1]! - 1);
	}

	protected override moveTo(capacity: number): void {
		this.weights = this.moved(this.weights, capacity);
		super.moveTo(capacity);
	}

	#slideByCount(previousFirst: number, count: number): void {
		const { blockStart, firsts, lengthMs, times, totalWeights, values, weights } = this;
		const minWeight = this.#minWeight;
		let first = previousFirst;
		let weight = this.#innerWeight;
		for (let row = 0; row < count; row++) {
			const index = blockStart + row;
			const opensAt = times[index]! - lengthMs;
			const ownWeight = Number.isNaN(values[index]!) ? 0 : 1;
			weights[index] = ownWeight;
			weight += ownWeight;
			for (; first < index && times[first]! <= opensAt; first++) weight -= weights[first]!;
			firsts[row] = first;
			totalWeights[row] = weight >= minWeight ? weight : 0;
		}
		this.#innerWeight = weight;
	}

	#slideByTime(previousFirst: number, count: number): void {
		const { blockStart, edgeWeights, firsts, lengthMs, start, times, totalWeights, values, weights } = this;
		let first = previousFirst;
		let weight = this.#innerWeight;
		for (let row = 0; row < count; row++) {
			const index = blockStart + row;
			const opensAt = times[index]! - lengthMs;
			if (index > start) {
				weights[index - 1] = Number.isNaN(values[index - 1]!) ? 0 : times[index]! - times[index - 1]!;
				weight += weights[index - 1]!;
			}
			for (; first < index && times[first]! <= opensAt; first++) weight -= weights[first]!;
			const edgeWeight = first > start && weights[first - 1]! > 0 ? times[first]! - opensAt : 0;
			firsts[row] = first;
			edgeWeights[row] = edgeWeight;
			totalWeights[row] = weight + edgeWeight >= this.#minWeight ? weight + edgeWeight : 0;
		}
		this.#innerWeight = weight;
	}
}
