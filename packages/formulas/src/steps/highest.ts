import type { Step } from "./step.ts";
import type { WindowRows } from "./window-rows.ts";

const NONE = Number.NEGATIVE_INFINITY;

/** Returns `highest` if `value` is unknown. */
const higher = (highest: number, value: number): number => (value > highest ? value : highest);

/** Computes the highest value of a window with a queue of two stacks, in constant amortised time per row. */
export class Highest implements Step {
	readonly rows: WindowRows;
	readonly #operand: Float64Array;
	/** The highest of the last n older rows is at n. */
	#older = Float64Array.of(NONE);
	#newer = NONE;
	#newerRows = 0;

	constructor(operand: Float64Array, rows: WindowRows) {
		this.rows = rows;
		this.#operand = operand;
	}

	run(blockTimes: Float64Array, count: number, out: Float64Array): void {
		this.rows.slide(blockTimes, this.#operand, count);
		const { blockStart, edgeWeights, firsts, totalWeights, values } = this.rows;
		let split = blockStart - this.#newerRows;
		let newer = this.#newer;
		for (let row = 0; row < count; row++) {
			const index = blockStart + row;
			const first = firsts[row]!;
			if (first > split) {
				this.#restack(first, index);
				split = index;
				newer = NONE;
			}
			newer = higher(newer, values[index]!);
			const inner = higher(newer, this.#older[split - first]!);
			const highest = edgeWeights[row]! > 0 ? higher(inner, values[first - 1]!) : inner;
			out[row] = totalWeights[row]! > 0 ? highest : Number.NaN;
		}
		this.#newer = newer;
		this.#newerRows = blockStart + count - split;
	}

	#restack(first: number, end: number): void {
		const size = end - first + 1;
		if (this.#older.length < size) this.#older = new Float64Array(size + (size >> 3)).fill(NONE, 0, 1);
		const older = this.#older;
		const { values } = this.rows;
		for (let rows = 1; rows < size; rows++) older[rows] = higher(older[rows - 1]!, values[end - rows]!);
	}
}
