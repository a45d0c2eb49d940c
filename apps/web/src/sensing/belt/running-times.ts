/** Between what was counted and the arrival there may be this much, in milliseconds, before counting begins anew. */
const GREATEST_LAG_MS = 1_500;

/** Part of the lag that each message makes up for: clocks of belts drift, and the radio is late at times. */
const CORRECTION = 0.05;

/**
 * Gives the samples of messages that come late and in lumps their own times, by the lengths between them.
 *
 * The end of a message lies where the one before it and the lengths say, drawn gently towards the arrival.
 */
export class RunningTimes {
	readonly #maxLeadMs: number;
	#end = Number.NaN;

	/**
	 * @param maxLeadMs how far after its arrival a sample is dated at most. Messages are squeezed to keep to it, so that it is
	 * not for waveforms.
	 */
	constructor(maxLeadMs = Number.POSITIVE_INFINITY) {
		this.#maxLeadMs = maxLeadMs;
	}

	/**
	 * Times of the samples of one message, which end with these lengths; all in milliseconds.
	 *
	 * @param lengths from each sample to the one before it, oldest first.
	 */
	place(lengths: readonly number[], arrivalMs: number): number[] {
		const total = lengths.reduce((sum, length) => sum + length, 0);
		const lag = arrivalMs - (this.#end + total);
		const shift = Math.min(CORRECTION * lag, lag + this.#maxLeadMs);
		const isKnown = Math.abs(lag - shift) <= GREATEST_LAG_MS && total + shift >= -GREATEST_LAG_MS;
		const begin = isKnown ? this.#end : arrivalMs - total;
		const stretch = isKnown && total > 0 ? 1 + shift / total : 1;
		let at = begin;
		const times = lengths.map((length) => {
			at += Math.max(1, length * stretch);
			return at;
		});
		this.#end = at;
		return times;
	}
}
