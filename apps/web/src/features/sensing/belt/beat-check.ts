import { isIntervalOfRate } from "@sensocto/signals";
import type { HeartRateMeasurement } from "./heart-rate-measurement.ts";

/** A strap computes its intervals if this many in a row fit the heart rate, while that changes this many times. */
const COMPUTED = { intervals: 8, rateChanges: 2 } as const;
/** A strap has no intervals if it sends this many heart rates without one. */
const MAX_BARE_RATES = 10;

/** The number of intervals after which a strap that computes them has usually been recognised. */
export const CHECKED_INTERVALS = COMPUTED.intervals + 2;

/** Recognises a strap that sends no intervals, or only 60 000 divided by its heart rate. */
export class BeatCheck {
	#bareRates = 0;
	#hasIntervals = false;
	/** The latest consecutive intervals that fit the heart rate. */
	#fitting = { intervals: 0, rateChanges: 0, rate: 0 };

	get isRateOnly(): boolean {
		if (!this.#hasIntervals) return this.#bareRates >= MAX_BARE_RATES;
		return this.#fitting.intervals >= COMPUTED.intervals && this.#fitting.rateChanges >= COMPUTED.rateChanges;
	}

	push({ intervals, rate }: HeartRateMeasurement): void {
		if (rate === 0) return;
		if (intervals.length === 0) this.#bareRates++;
		else this.#hasIntervals = true;
		for (const interval of intervals) {
			const last = this.#fitting;
			this.#fitting = isIntervalOfRate(interval, rate)
				? {
						intervals: last.intervals + 1,
						rateChanges: last.rateChanges + Number(last.intervals > 0 && rate !== last.rate),
						rate,
					}
				: { intervals: 0, rateChanges: 0, rate };
		}
	}
}
