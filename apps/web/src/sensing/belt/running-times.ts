/** Between what was counted and the arrival there may be this much, in milliseconds, before counting begins anew. */
const GREATEST_LAG_MS = 1_500;

/** A sample is dated at most this far after its arrival, in milliseconds: the server takes more for a clock that is ahead. */
const MAX_LEAD_MS = 100;

/** Part of the lag that each message makes up for: clocks of belts drift, and the radio is late at times. */
const CORRECTION = 0.05;

/**
 * Gives the samples of messages that come late and in lumps their own times, by the lengths between them.
 *
 * The end of a message lies where the one before it and the lengths say, drawn gently towards the arrival.
 */
export class RunningTimes {
	#end = Number.NaN;

	/**
	 * Times of the samples of one message, which end with these lengths; all in milliseconds.
	 *
	 * @param lengths from each sample to the one before it, oldest first.
	 */
	place(lengths: readonly number[], arrivalMs: number): number[] {
		const total = lengths.reduce((sum, length) => sum + length, 0);
		if (total === 0) return lengths.map(() => arrivalMs);
		const lag = arrivalMs - (this.#end + total);
		// The second fails when the clock was set back.
		const isKnown = lag <= GREATEST_LAG_MS && this.#end - arrivalMs <= GREATEST_LAG_MS;
		const begin = isKnown ? this.#end : arrivalMs - total;
		const shift = isKnown ? Math.min(CORRECTION * lag, lag + MAX_LEAD_MS) : 0;
		let at = begin;
		const times = lengths.map((length) => {
			at += Math.max(1, length * (1 + shift / total));
			return at;
		});
		this.#end = at;
		return times;
	}
}
