import { type FormulaInput, maxGapMsOf } from "./formula-input.ts";
import { BLOCK_ROWS, FORMULA_LIMITS } from "./limits.ts";
import type { Samples } from "./samples.ts";
import { RowBuffer } from "./steps/row-buffer.ts";
import { finite } from "./steps/step.ts";

const NEVER = Number.NEGATIVE_INFINITY;

/** The samples of one input that wait for their rows, and the sample that currently holds. */
export class InputQueue {
	/** The input's value in each row of the current block. */
	readonly column = new Float64Array(BLOCK_ROWS);
	/** End of the hidden ranges that have started. */
	hiddenUntil = NEVER;
	/** The time at which the latest consumed sample expires, even if a hidden range cuts it short. */
	expiresAt = NEVER;
	readonly #maxGapMs: number;
	readonly #pending = new RowBuffer();
	#newestMs = NEVER;
	#held = Number.NaN;
	#heldUntil = NEVER;

	constructor(input: FormulaInput) {
		this.#maxGapMs = maxGapMsOf(input);
	}

	/** Copies samples, and returns how many of them are not later than both their predecessors and `settledMs`. */
	push(samples: Samples, settledMs: number): number {
		const count = samples.times.length;
		const pending = this.#pending;
		if (samples.values.length !== count)
			throw new RangeError(`expected ${count} values for ${count} times, got ${samples.values.length}`);
		if (pending.size + count > FORMULA_LIMITS.pendingSamples)
			throw new RangeError(`expected at most ${FORMULA_LIMITS.pendingSamples} samples between two advances`);
		pending.reserve(count);
		const { end, times, values } = pending;
		times.set(samples.times, end);
		values.set(samples.values, end);
		const isOrderly = isAscendingAndFinite(times, values, end, end + count, this.#newestMs);
		pending.end = isOrderly ? end + count : this.#tidy(end, end + count);
		if (pending.end > end) this.#newestMs = times[pending.end - 1]!;
		let firstDue = end;
		while (firstDue < pending.end && times[firstDue]! <= settledMs) firstDue++;
		this.#dropHidden();
		return count - (pending.end - firstDue);
	}

	/** Ends the held sample at `from`, and ignores the samples before `until`. */
	hide(from: number, until: number): void {
		this.hiddenUntil = Math.max(this.hiddenUntil, until);
		this.#held = Number.NaN;
		this.#heldUntil = from;
		this.#dropHidden();
	}

	/** Returns the time of the next sample or expiry. The samples up to `afterMs` must have been consumed. */
	nextChange(afterMs: number): number {
		const { end, start, times } = this.#pending;
		const sampleMs = start < end ? times[start]! : Number.POSITIVE_INFINITY;
		return this.#heldUntil > afterMs ? Math.min(sampleMs, this.#heldUntil) : sampleMs;
	}

	/** Consumes the samples up to a time, and returns the value that holds then. */
	consume(time: number): number {
		const pending = this.#pending;
		for (; pending.start < pending.end && pending.times[pending.start]! <= time; pending.start++) {
			this.#held = pending.values[pending.start]!;
			this.expiresAt = pending.times[pending.start]! + this.#maxGapMs;
			this.#heldUntil = this.expiresAt;
		}
		return time < this.#heldUntil ? this.#held : Number.NaN;
	}

	/** Consumes a block of samples up to `throughMs` and before `beforeMs` as rows, and returns their number. */
	consumeAsRows(rowTimes: Float64Array, throughMs: number, beforeMs: number): number {
		const { end, start, times, values } = this.#pending;
		let stop = Math.min(end, start + rowTimes.length);
		const isDue = (index: number): boolean => times[index]! <= throughMs && times[index]! < beforeMs;
		if (stop === start || !isDue(start)) return 0;
		if (!isDue(stop - 1)) for (stop = start + 1; isDue(stop);) stop++;
		rowTimes.set(times.subarray(start, stop));
		this.column.set(values.subarray(start, stop));
		this.#pending.start = stop - 1;
		this.consume(times[stop - 1]!);
		return stop - start;
	}

	/** Returns whether a known value holds at a time that is not before the consumed samples. */
	isKnownAt(time: number): boolean {
		const { end, start, times, values } = this.#pending;
		const last = times.subarray(start, end).findLastIndex((each) => each <= time);
		if (last < 0) return time < this.#heldUntil && !Number.isNaN(this.#held);
		return time < times[start + last]! + this.#maxGapMs && !Number.isNaN(values[start + last]!);
	}

	/** Removes the new samples that are out of order, makes infinite values unknown, and returns the new end. */
	#tidy(start: number, end: number): number {
		const { times, values } = this.#pending;
		let newestMs = this.#newestMs;
		let kept = start;
		for (let index = start; index < end; index++) {
			const time = times[index]!;
			if (!(time > newestMs && Number.isFinite(time))) continue;
			newestMs = time;
			times[kept] = time;
			values[kept] = finite(values[index]!);
			kept++;
		}
		return kept;
	}

	#dropHidden(): void {
		const pending = this.#pending;
		while (pending.start < pending.end && pending.times[pending.start]! < this.hiddenUntil) pending.start++;
	}
}

function isAscendingAndFinite(
	times: Float64Array,
	values: Float64Array,
	start: number,
	end: number,
	afterMs: number,
): boolean {
	if (start === end) return true;
	if (!(times[start]! > afterMs && Number.isFinite(times[end - 1]!))) return false;
	let sum = values[start]!;
	for (let index = start + 1; index < end; index++) {
		if (!(times[index]! > times[index - 1]!)) return false;
		sum += values[index]!;
	}
	return Number.isFinite(sum);
}
