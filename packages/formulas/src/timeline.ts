import { InputQueue } from "./input-queue.ts";
import type { Plan } from "./language/compile.ts";
import type { Samples, TimeRange } from "./samples.ts";

/** How long the other inputs' samples are kept for a leading input that is late, in ms. */
const MAX_LEAD_DELAY_MS = 10_000;

/** Distance between two times that are stored as different, in ms. */
const RESOLUTION_MS = 0.001;

interface HiddenRange extends TimeRange {
	readonly input: InputQueue;
}

/**
 * Aligns the inputs in rows: it decides the times of the results, and the value of each input at those times. Invariants:
 *
 * 1. The times of the rows ascend strictly.
 * 2. No block spans the start of a hidden range, so an input is hidden in the rows before its `hiddenUntil`.
 * 3. There are no ticks after all windows have emptied, so a long time without samples costs nothing.
 */
export class Timeline {
	/** The times of the current block. Each input has its values in its `column`. */
	readonly times: Float64Array;
	readonly inputs: readonly InputQueue[];
	readonly #plan: Plan;
	readonly #lead: InputQueue | null;
	/** The ranges that have not started. When they are sorted, the earliest is last. */
	readonly #hidden: HiddenRange[] = [];
	#isSorted = true;
	/** No further row can have this time or an earlier one. */
	#settledMs = Number.NEGATIVE_INFINITY;

	constructor(plan: Plan, blockRows: number) {
		this.times = new Float64Array(blockRows);
		this.#plan = plan;
		this.inputs = plan.inputs.map((input) => new InputQueue(input));
		this.#lead = plan.lead === null ? null : this.inputs[plan.lead.index]!;
	}

	/** Returns the number of late samples. */
	push(index: number, samples: Samples): number {
		return this.inputs[index]!.push(samples, this.#settledMs);
	}

	hide(index: number, { from, until }: TimeRange): void {
		if (!(from <= until)) throw new RangeError(`expected a range of times, got ${from} to ${until}`);
		if (from === until) return;
		this.#hidden.push({ input: this.inputs[index]!, from, until });
		this.#isSorted = false;
	}

	/** Returns the time before which a column over these inputs is hidden in the current block. */
	hiddenUntil(indexes: Iterable<number>): number {
		let until = this.#lead?.hiddenUntil ?? Number.NEGATIVE_INFINITY;
		for (const index of indexes) until = Math.max(until, this.inputs[index]!.hiddenUntil);
		return until;
	}

	/** Fills the next block with rows up to `throughMs`, and returns their number. Returns 0 when none is left. */
	next(throughMs: number): number {
		if (!this.#isSorted) this.#hidden.sort((a, b) => b.from - a.from || a.until - b.until);
		this.#isSorted = true;
		for (;;) {
			const hidden = this.#hidden.at(-1);
			const count = this.#fill(throughMs, hidden?.from ?? Number.POSITIVE_INFINITY);
			if (count > 0) return count;
			if (hidden === undefined || hidden.from > throughMs) break;
			this.#hidden.pop();
			if (this.#startHiding(hidden)) return 1;
		}
		if (this.#lead !== null) this.#settle(throughMs - MAX_LEAD_DELAY_MS);
		return 0;
	}

	#settle(time: number): void {
		this.#settledMs = Math.max(this.#settledMs, time);
		for (const input of this.inputs) input.consume(this.#settledMs);
	}

	#fill(throughMs: number, beforeMs: number): number {
		// Late samples get no rows, but hold from now on.
		this.#settle(this.#settledMs);
		const lead = this.#lead;
		const count =
			lead === null ? this.#fillAtChanges(throughMs, beforeMs) : this.#fillAtLead(lead, throughMs, beforeMs);
		if (count > 0) this.#settledMs = this.times[count - 1]!;
		return count;
	}

	#fillAtLead(lead: InputQueue, throughMs: number, beforeMs: number): number {
		const { times } = this;
		const count = lead.consumeAsRows(times, throughMs, beforeMs);
		for (const input of this.inputs) {
			if (input === lead) continue;
			for (let row = 0; row < count; row++) input.column[row] = input.consume(times[row]!);
		}
		return count;
	}

	#fillAtChanges(throughMs: number, beforeMs: number): number {
		let previousMs = this.#settledMs;
		for (let row = 0; row < this.times.length; row++) {
			let time = this.#nextTick(previousMs);
			for (const input of this.inputs) time = Math.min(time, input.nextChange(previousMs));
			if (time > throughMs || time >= beforeMs) return row;
			this.times[row] = time;
			for (const input of this.inputs) input.column[row] = input.consume(time);
			previousMs = time;
		}
		return this.times.length;
	}

	#nextTick(afterMs: number): number {
		const { lookBackMs, tickMs } = this.#plan;
		if (tickMs === null) return Number.POSITIVE_INFINITY;
		const tick = (Math.floor(afterMs / tickMs) + 1) * tickMs;
		if (!(tick > afterMs)) return Number.POSITIVE_INFINITY;
		for (const input of this.inputs) if (tick < input.expiresAt + lookBackMs) return tick;
		return Number.POSITIVE_INFINITY;
	}

	/** Returns whether the start of the range became a block of one row. */
	#startHiding({ from, input, until }: HiddenRange): boolean {
		const time = from > this.#settledMs ? from : this.#settledMs + RESOLUTION_MS;
		const wasHidden = from < input.hiddenUntil;
		input.hide(time, until);
		if (input !== this.#lead || wasHidden || !Number.isFinite(time)) return false;
		// The leading input has no sample here. Without an unknown row, filters and `ago` would bridge a short range.
		this.times[0] = time;
		for (const each of this.inputs) each.column[0] = Number.NaN;
		this.#settledMs = time;
		return true;
	}
}
