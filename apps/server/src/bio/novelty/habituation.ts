import { backoffMs, HOUR_MS } from "@sensocto/protocol";

/** Suppression period after the first alarm of a kind, and its maximum, in ms. */
const QUIET = { firstMs: 30_000, maxMs: 900_000 };

/** Time without an alarm after which the suppression period resets, in ms. */
const FORGET_MS = HOUR_MS;

/** An alarm bypasses the extended suppression if its score is this many times the highest one reported so far. */
const BYPASS_FACTOR = 1.5;

/**
 * Exponential backoff for repeated alarms.
 *
 * The suppression period doubles with each alarm, up to 15 minutes, and resets after an hour without alarms. A stream
 * with a recurring anomaly, such as a slamming door, therefore requests attention a few times per hour instead of
 * continuously.
 */
export class Habituation {
	#reportedAt = Number.NEGATIVE_INFINITY;
	#repeats = 0;
	#maxScore = 0;

	/**
	 * Returns whether to report an alarm, and records the alarm if so.
	 *
	 * @param now server time in ms.
	 * @param score deviation of the value in standard deviations, or 1 for alarms that have no magnitude.
	 */
	shouldReport(now: number, score: number): boolean {
		const sinceMs = now - this.#reportedAt;
		if (sinceMs >= FORGET_MS) {
			this.#repeats = 0;
			this.#maxScore = score;
		} else {
			if (sinceMs <= QUIET.firstMs) return false;
			if (sinceMs <= backoffMs(QUIET, this.#repeats) && score < BYPASS_FACTOR * this.#maxScore) return false;
			this.#repeats++;
			this.#maxScore = Math.max(this.#maxScore, score);
		}
		this.#reportedAt = now;
		return true;
	}
}
