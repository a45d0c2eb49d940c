import { HOUR_MS } from "@sensocto/protocol";

/** Time zone offsets differ by multiples of `ZONE_MS`, and by at most `ZONES_MS`. */
const ZONE_MS = 900_000;
const ZONES_MS = 26 * HOUR_MS;

/** How close a frame's timestamp must be to the current time in some time zone, in ms. */
const NEAR_MS = 2_000;

/** Frames with a constant delay count as live after `frames` frames over `ms`, or after two frames over `slowMs`. */
const STEADY = { frames: 3, ms: 200, slowMs: 1_000 } as const;

/** Tolerance for a constant delay: this fraction of the elapsed time, or this many ms if that is more. */
const WITHIN = { share: 0.2, ms: 50 } as const;

/**
 * Distinguishes a clock that was set back from a backlog. Both produce old timestamps.
 *
 * A clock that was set back shows the current time in another time zone, or advances in real time. A backlog advances
 * faster.
 */
export class SetBackDetector {
	/** Start time (ms), delay (ms) and frame count of the current run of late frames. */
	#since = Number.NaN;
	#delayMs = 0;
	#frames = 0;

	/** Resets the detector when a frame arrives on time. */
	reset(): void {
		this.#frames = 0;
	}

	/**
	 * Returns whether a late frame shows that the clock was set back. `delayMs` is its arrival time minus its timestamp.
	 */
	isSetBack(delayMs: number, arrived: number): boolean {
		const elapsed = arrived - this.#since;
		if (
			this.#frames > 0 &&
			Math.abs(delayMs - this.#delayMs) <= Math.max(WITHIN.ms, WITHIN.share * elapsed)
		) {
			this.#frames++;
			return elapsed >= STEADY.slowMs || (elapsed >= STEADY.ms && this.#frames >= STEADY.frames);
		}
		const isFirst = this.#frames === 0;
		this.#since = arrived;
		this.#delayMs = delayMs;
		this.#frames = 1;
		// The delay of a backlog can also match a time zone difference at some point, but rarely in its first frame.
		return isFirst && Math.abs(delayMs) < ZONES_MS && distanceToZone(delayMs) < NEAR_MS;
	}
}

function distanceToZone(delayMs: number): number {
	return Math.abs(delayMs - Math.round(delayMs / ZONE_MS) * ZONE_MS);
}
