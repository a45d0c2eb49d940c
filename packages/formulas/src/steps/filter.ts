import { Biquad } from "@sensocto/signals";
import type { Section } from "./butterworth.ts";
import type { Step } from "./step.ts";

/** A huge value counts as unknown. It could make the state infinite, from which a filter never recovers. */
const isUsable = (value: number): boolean => Math.abs(value) <= 1e150;

/** Returns the first row after `start` that is unknown or follows a gap, or else `count`. */
function endOfRun(
	times: Float64Array,
	values: Float64Array,
	start: number,
	count: number,
	maxGapMs: number,
): number {
	let row = start + 1;
	while (row < count && isUsable(values[row]!) && times[row]! - times[row - 1]! < maxGapMs) row++;
	return row;
}

/** Runs sections in series. They start in the steady state of the first value after an unknown value or a gap. */
export class Filter implements Step {
	readonly #operand: Float64Array;
	readonly #sections: readonly Biquad[];
	readonly #maxGapMs: number;
	/** Time of the previous row, or −Infinity if its value was unknown. */
	#previousMs = Number.NEGATIVE_INFINITY;

	constructor(operand: Float64Array, sections: readonly Section[], maxGapMs: number) {
		this.#operand = operand;
		this.#sections = sections.map(({ a, b }) => Biquad.of(b, a));
		this.#maxGapMs = maxGapMs;
	}

	run(times: Float64Array, count: number, out: Float64Array): void {
		const operand = this.#operand;
		out.set(operand.subarray(0, count));
		for (let row = 0; row < count;) {
			if (!isUsable(operand[row]!)) {
				out[row++] = Number.NaN;
				continue;
			}
			const continues = row === 0 && times[0]! - this.#previousMs < this.#maxGapMs;
			const end = endOfRun(times, operand, row, count, this.#maxGapMs);
			if (!continues) out[row] = this.#restart(operand[row]!);
			this.#continue(out, continues ? row : row + 1, end);
			row = end;
		}
		this.#previousMs = isUsable(operand[count - 1]!) ? times[count - 1]! : Number.NEGATIVE_INFINITY;
	}

	#restart(first: number): number {
		let value = first;
		for (const section of this.#sections) {
			section.reset(value);
			value = section.push(value);
		}
		return value;
	}

	#continue(column: Float64Array, start: number, end: number): void {
		if (start === end) return;
		const values = start === 0 ? column : column.subarray(start, end);
		const sections = this.#sections;
		for (let index = 0; index < sections.length; index += 2) {
			if (index + 1 < sections.length) sections[index]!.filterWith(sections[index + 1]!, values, end - start);
			else sections[index]!.filter(values, end - start);
		}
	}
}
