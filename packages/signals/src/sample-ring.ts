/**
 * Ring buffer of a stream's most recent samples, addressed by their index in the stream.
 *
 * Invariants:
 * 1. The capacity is a power of two and at least the requested size.
 * 2. `at(i)` returns sample `i` if `next - capacity <= i < next`.
 */
export class SampleRing {
	readonly #values: Float64Array;
	readonly #mask: number;
	#next = 0;

	constructor(atLeast: number) {
		const capacity = 2 ** Math.ceil(Math.log2(Math.max(2, atLeast)));
		this.#values = new Float64Array(capacity);
		this.#mask = capacity - 1;
	}

	/** Index of the next sample. */
	get next(): number {
		return this.#next;
	}

	/** Index of the oldest sample in the buffer. */
	get oldest(): number {
		return Math.max(0, this.#next - this.#values.length);
	}

	push(x: number): void {
		this.#values[this.#next++ & this.#mask] = x;
	}

	/** Adds the first `count` samples. */
	append(samples: Float64Array, count: number): void {
		const values = this.#values;
		const mask = this.#mask;
		const next = this.#next;
		for (let i = 0; i < count; i++) values[(next + i) & mask] = samples[i]!;
		this.#next += count;
	}

	at(i: number): number {
		return this.#values[i & this.#mask]!;
	}

	reset(): void {
		this.#values.fill(0);
		this.#next = 0;
	}
}
