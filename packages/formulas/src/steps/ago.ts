import { RowBuffer } from "./row-buffer.ts";
import type { Step } from "./step.ts";

/** Returns the value that held a fixed time before each row. */
export class Ago implements Step {
	readonly rows = new RowBuffer();
	readonly #operand: Float64Array;
	readonly #lengthMs: number;
	readonly #maxGapMs: number;

	/** @param maxGapMs how long a row holds if no other follows */
	constructor(operand: Float64Array, lengthMs: number, maxGapMs: number) {
		this.#operand = operand;
		this.#lengthMs = lengthMs;
		this.#maxGapMs = maxGapMs;
	}

	run(blockTimes: Float64Array, count: number, out: Float64Array): void {
		this.rows.append(blockTimes, this.#operand, count);
		const { end, times, values } = this.rows;
		let held = this.rows.start;
		for (let row = 0; row < count; row++) {
			const then = blockTimes[row]! - this.#lengthMs;
			while (held + 1 < end && times[held + 1]! <= then) held++;
			const ageMs = then - times[held]!;
			out[row] = ageMs >= 0 && ageMs < this.#maxGapMs ? values[held]! : Number.NaN;
		}
		this.rows.start = held;
	}
}
