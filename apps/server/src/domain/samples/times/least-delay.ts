/** Delays are compared within buckets of this length, in ms. A drift of 200 ppm amounts to 2 ms per bucket. */
const BUCKET_MS = 10_000;

/**
 * The smallest delay of the last 10–20 s.
 *
 * Arrival time minus device time equals the clock's offset plus a non-negative delay. The minimum is therefore the best
 * bound, as in NTP's clock filter.
 */
export class LeastDelay {
	/** The minimum in ms. */
	ms: number;
	/** The minimum when the current bucket began, in ms. */
	earlierMs: number;
	/** The attribute whose sample had the minimum, or null if it is not from a sample. */
	attributeId: string | null;
	#bucketStart = Number.NEGATIVE_INFINITY;
	#bucketMs: number;
	#bucketAttributeId: string | null;

	constructor(ms: number, attributeId: string | null = null) {
		this.ms = ms;
		this.earlierMs = ms;
		this.attributeId = attributeId;
		this.#bucketMs = Number.POSITIVE_INFINITY;
		this.#bucketAttributeId = attributeId;
	}

	/** Records a delay in ms. The first one replaces the initial value. Hot path. */
	add(delayMs: number, arrived: number, attributeId: string | null): void {
		if (arrived - this.#bucketStart >= BUCKET_MS) {
			this.earlierMs = this.ms;
			this.ms = this.#bucketMs;
			this.attributeId = this.#bucketAttributeId;
			this.#bucketMs = Number.POSITIVE_INFINITY;
			this.#bucketStart = arrived;
		}
		if (delayMs >= this.#bucketMs) return;
		this.#bucketMs = delayMs;
		this.#bucketAttributeId = attributeId;
		if (delayMs > this.ms) return;
		this.ms = delayMs;
		this.attributeId = attributeId;
	}
}
