/**
 * Finds the maxima of a stream that have no larger peak within `guard` samples.
 *
 * Invariants:
 * 1. Peaks are reported in time order.
 * 2. Two peaks are at least `guard` samples apart.
 * 3. A peak is reported `guard` samples after it occurred.
 */
export class PeakPicker {
	/** Height of the most recently reported peak. */
	height = 0;
	readonly #guard: number;
	#now = -1;
	#previous = Number.POSITIVE_INFINITY;
	#index = -1;
	#value = 0;

	constructor(guard: number) {
		this.#guard = guard;
	}

	/** Index of the first sample that can confirm a peak. */
	get dueAt(): number {
		return (this.#index < 0 ? this.#now + 1 : this.#index) + this.#guard;
	}

	/** Adds one sample. Returns the sample index of a newly confirmed peak, or -1. */
	push(x: number): number {
		this.#now++;
		const rising = x > this.#previous;
		this.#previous = x;
		if (rising && (this.#index < 0 || x > this.#value)) {
			this.#index = this.#now;
			this.#value = x;
			return -1;
		}
		if (this.#index < 0 || this.#now - this.#index < this.#guard) return -1;
		const peak = this.#index;
		this.height = this.#value;
		this.#index = -1;
		return peak;
	}

	reset(): void {
		this.#now = -1;
		this.#previous = Number.POSITIVE_INFINITY;
		this.#index = -1;
	}
}
