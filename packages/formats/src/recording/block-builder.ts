import type { JsonValue } from "@sensocto/protocol";
import type { SampleBlock, Signal } from "./recording.ts";

/** Maximum number of samples per block. */
export const BLOCK_SAMPLES = 4_096;

/**
 * Collects the samples of one signal into blocks.
 *
 * Samples that share a timestamp are given unique times, in their original order.
 */
export class BlockBuilder {
	readonly signal: Signal;
	readonly #stride: number;
	/** Whether the samples are JSON values instead of numbers. */
	readonly isJson: boolean;
	#times = new Float64Array(BLOCK_SAMPLES);
	#numbers: Float64Array;
	#values: JsonValue[] = [];
	#length = 0;
	/** Whether any two consecutive samples have the same time. */
	#repeats = false;

	constructor(signal: Signal, kind: "numbers" | "json" = "numbers") {
		this.signal = signal;
		this.isJson = kind === "json";
		this.#stride = signal.fields?.length ?? 1;
		this.#numbers = new Float64Array(this.isJson ? 0 : BLOCK_SAMPLES * this.#stride);
	}

	/** Whether {@link take} must be called before the next sample. */
	get isFull(): boolean {
		return this.#length === BLOCK_SAMPLES;
	}

	get isEmpty(): boolean {
		return this.#length === 0;
	}

	pushNumber(time: number, value: number): void {
		this.#numbers[this.#length] = value;
		this.#pushTime(time);
	}

	/** Adds a multi-field sample, with the values in field order. */
	pushFields(time: number, values: ArrayLike<number>): void {
		this.#numbers.set(values, this.#length * this.#stride);
		this.#pushTime(time);
	}

	pushJson(time: number, value: JsonValue): void {
		// Copy the string, because a substring keeps the entire chunk that it was sliced from in memory.
		this.#values.push(typeof value === "string" ? (JSON.parse(JSON.stringify(value)) as string) : value);
		this.#pushTime(time);
	}

	/**
	 * Removes and returns the collected samples. Unless `isEnd` is set, trailing samples with equal times are held back.
	 */
	take(isEnd = false): SampleBlock | undefined {
		let count = this.#length;
		if (this.#repeats && !isEnd) {
			while (count > 0 && this.#times[count - 1] === this.#times[this.#length - 1]) count--;
			if (count === 0) count = this.#length;
		}
		if (count === 0) return undefined;
		const times = this.#times.slice(0, count);
		const next = count < this.#length ? this.#times[count] : undefined;
		const isSpread = this.#repeats && spread(times, next, this.isJson);
		const block = { signal: this.signal, times, values: this.#takeValues(count), isSpread };
		this.#times.copyWithin(0, count, this.#length);
		this.#length -= count;
		this.#repeats = this.#length > 1;
		return block;
	}

	#pushTime(time: number): void {
		if (this.#length > 0 && time === this.#times[this.#length - 1]) this.#repeats = true;
		this.#times[this.#length] = time;
		this.#length++;
	}

	#takeValues(count: number): Float64Array | readonly JsonValue[] {
		if (this.isJson) return this.#values.splice(0, count);
		const values = this.#numbers.slice(0, count * this.#stride);
		this.#numbers.copyWithin(0, count * this.#stride, this.#length * this.#stride);
		return values;
	}
}

/** Yields the remaining samples of each builder. */
export function* lastBlocks(builders: Iterable<BlockBuilder>): Generator<SampleBlock> {
	for (const builder of builders) {
		const block = builder.take(true);
		if (block !== undefined) yield block;
	}
}

/**
 * Maximum interval in ms between packets, or between the ticks of a coarse clock. A tick of exactly one minute is also
 * accepted.
 */
const MAX_TICK_MS = 2_000;

/** Returns whether numbers that share timestamps this many ms apart are spread evenly between them. */
export const isClockTick = (stepMs: number): boolean => stepMs <= MAX_TICK_MS || stepMs === 60_000;

/**
 * Makes equal timestamps unique, and returns whether there were any. Numbers from a coarse clock or with per-packet
 * timestamps are spread evenly up to the next tick. Texts and other numbers are simultaneous events, and move by less
 * than 1 ms.
 */
function spread(times: Float64Array, next: number | undefined, isText: boolean): boolean {
	const groups: { from: number; count: number; until: number }[] = [];
	for (let from = 0, to = 1; from < times.length; from = to++) {
		while (to < times.length && times[to] === times[from]) to++;
		const until = (times[to] ?? next ?? Number.NaN) - times[from]!;
		if (to - from > 1)
			groups.push({ from, count: to - from, until: until > 0 ? until : Number.POSITIVE_INFINITY });
	}
	const shared = groups.reduce((sum, { count }) => sum + count, 0);
	let tick = groups.map(({ until }) => until).sort((a, b) => a - b)[(groups.length - 1) >> 1] ?? 1;
	if (tick === Number.POSITIVE_INFINITY) tick = times[0]! % 1_000 === 0 ? 1_000 : 1;
	const isClock = !isText && shared > 2 && shared >= times.length / 4 && isClockTick(tick);
	for (const { count, from, until } of groups) {
		const span = isClock ? (until <= 1.5 * tick ? until : tick) : Math.min(until, 1);
		for (let at = 1; at < count; at++) times[from + at] = times[from]! + (at * span) / count;
	}
	return groups.length > 0;
}
