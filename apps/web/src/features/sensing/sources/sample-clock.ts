/** Time after the first estimate of the server's clock in which it still improves quickly, in ms. */
const SETTLING_MS = 3_000;

/**
 * Largest change of the offset per elapsed time. It moves a beat by less than the 5 ms within which the server treats
 * its time as exact. A slow link only lowers the estimate, so the offset falls no faster than clocks drift.
 */
const SLEW = { up: 0.0025, down: 0.0002 } as const;

/** An estimate that is this far from the offset means that the device has slept or a clock was set, in ms. */
const STEP_MS = 2_000;

/** Time for which a much lower estimate must last, in ms. A backlog of frames also causes one, but briefly. */
const SET_BACK_MS = 60_000;

/** Range of the plausible ages of an event, in ms. A busy device handles events late, and a camera's clock can lead. */
const AGE_MS = { min: -2_000, max: 60_000 } as const;

/**
 * The clock on which a device measures, and its conversion to server time.
 *
 * 1. Measuring times come from the monotonic clock alone, so neither the link nor the load affects an interval.
 * 2. Once it has settled, the conversion changes gradually. It steps only after a sleep, or after a clock was set.
 */
export class SampleClock {
	readonly #monotonic: () => number;
	readonly #serverNow: () => number | undefined;
	/** The device's date at the monotonic time 0. */
	readonly #originMs: number;
	/** Server time minus measuring time, in ms. */
	#offsetMs = 0;
	#updatedAt = 0;
	#settledAt: number | undefined;
	/** The last time at which the estimate was not far below the offset. */
	#confirmedAt = 0;

	/**
	 * @param monotonic returns ms on the `Event.timeStamp` clock
	 * @param serverNow returns the estimated server time in epoch ms, or undefined before the server has responded
	 * @param dateMs the device's current date in epoch ms
	 */
	constructor(monotonic: () => number, serverNow: () => number | undefined, dateMs: number) {
		this.#monotonic = monotonic;
		this.#serverNow = serverNow;
		this.#originMs = dateMs - monotonic();
	}

	/** Returns the current measuring time in ms. */
	now(): number {
		return this.#originMs + this.#monotonic();
	}

	/** Returns the measuring time of an event's `timeStamp`. Implausible values, which some browsers report, count as now. */
	at(timeStamp: number): number {
		const ageMs = this.#monotonic() - timeStamp;
		const isPlausible = timeStamp > 0 && ageMs > AGE_MS.min && ageMs < AGE_MS.max;
		return isPlausible ? this.#originMs + timeStamp : this.now();
	}

	/** Converts a recent measuring time to server time in epoch ms. */
	toServer(timeMs: number): number {
		this.#update();
		return timeMs + this.#offsetMs;
	}

	#update(): void {
		const estimate = this.#serverNow();
		if (estimate === undefined) return;
		const now = this.now();
		const errorMs = estimate - now - this.#offsetMs;
		const elapsedMs = now - this.#updatedAt;
		this.#updatedAt = now;
		this.#settledAt ??= now + SETTLING_MS;
		const isStep = now < this.#settledAt || errorMs > STEP_MS;
		const isSetBack = errorMs < -STEP_MS && now - this.#confirmedAt > SET_BACK_MS;
		if (isStep || isSetBack || errorMs >= -STEP_MS) this.#confirmedAt = now;
		if (isStep || isSetBack) this.#offsetMs += errorMs;
		else this.#offsetMs += Math.min(SLEW.up * elapsedMs, Math.max(-SLEW.down * elapsedMs, errorMs));
	}
}
