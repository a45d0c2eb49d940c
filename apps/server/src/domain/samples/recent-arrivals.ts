/** Frames that follow each other more closely count as one arrival, in ms. */
export const MIN_ARRIVAL_GAP_MS = 500;

const LENGTH = 16;

/** The server times of an attribute's last arrivals. Timestamps cannot replace them, because a logger uploads in batches. */
export class RecentArrivals {
	readonly #times: number[] = [];
	#next = 0;
	#last = Number.NEGATIVE_INFINITY;

	/** The times in ms, oldest first. */
	get times(): number[] {
		return this.#times.toSorted((a, b) => a - b);
	}

	/** Hot path. */
	add(arrived: number): void {
		if (Math.abs(arrived - this.#last) < MIN_ARRIVAL_GAP_MS) return;
		this.#last = arrived;
		this.#times[this.#next] = arrived;
		this.#next = (this.#next + 1) % LENGTH;
	}
}
