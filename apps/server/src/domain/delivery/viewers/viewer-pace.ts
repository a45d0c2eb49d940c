/** Minimum frame interval in ms, used for a viewer that keeps up. A screen does not benefit from more frames. */
export const MIN_INTERVAL_MS = 33;

/** Maximum frame interval in ms, used for a viewer that does not keep up. */
export const MAX_INTERVAL_MS = 1_000;

/** Interval at which {@link ViewerPace.step} must be called, in ms. */
export const PACE_STEP_MS = 100;

/** A viewer that acknowledges nothing for this long (ms) is sent only snapshots. */
export const SILENCE_MS = 3_000;

/** Delay above a viewer's baseline that indicates queueing, in ms. */
const QUEUE_MS = 50;

/** Queueing that persists for this long (ms) lengthens the interval. */
const STANDING_MS = 100;

/** Factor by which persistent queueing lengthens the interval. */
const SLOWER = 1.4;

/** Factor applied to the interval on each step after {@link CALM_MS} without queueing. */
const FASTER = 0.9;

/** Time without queueing before the interval starts to shorten, in ms. */
const CALM_MS = 1_000;

/** Minimum initial interval after a stall, in ms. */
const RESUMING_MS = 250;

/** The baseline is the minimum delay over `PARTS` consecutive time buckets, each {@link PART_MS} ms long. */
const PARTS = 6;
const PART_MS = 5_000;

/** Number of recent frames whose send time is retained. Must be a power of two. */
const FRAMES = 256;

/**
 * Adapts one viewer's frame interval to the delay of its acknowledgements (delay-based control modelled on CoDel).
 *
 * Invariants:
 * 1. The delay is the time from sending a frame to its acknowledgement, minus the time for which the viewer
 *    deliberately withheld the acknowledgement. The queueing delay is the excess over the minimum delay of the last 30
 *    s.
 * 2. A queueing delay above 50 ms that persists for 100 ms multiplies the interval by 1.4. While it persists, the next
 *    slowdown follows at least 100/√n ms later, and each requires a new acknowledgement.
 * 3. After one second without queueing (so with fewer than two frames waiting), each step shortens the interval by 10
 *    %. Going from the longest to the shortest interval takes less than 5 s.
 * 4. A viewer that has never acknowledged a frame is not slowed.
 *
 * Times are monotonic, in ms. State is allocated on the first acknowledgement.
 */
export class ViewerPace {
	#intervalMs = MIN_INTERVAL_MS;
	#acked = 0;
	/** Send times of recent frames, by sequence number. NaN for frames that must not be measured. */
	#times: Float64Array | null = null;
	/** Minimum delay per bucket. The current bucket is at `#part % PARTS`. */
	#minDelays: Float64Array | null = null;
	#part = 0;
	/** Start of the current wait for an acknowledgement, or null if all frames are acknowledged. */
	#waitingSince: number | null = null;
	#queuedSince: number | null = null;
	#calmSince: number | null = null;
	#cuts = 0;
	#cutAt = 0;

	/** The current frame interval, in ms. */
	get intervalMs(): number {
		return this.#intervalMs;
	}

	/** Records that a frame was written to the socket. Need not be called before the first acknowledgement. */
	sent(seq: number, at: number): void {
		if (this.#times === null) return;
		this.#times[seq % FRAMES] = at;
		this.#waitingSince ??= at;
	}

	/**
	 * Records the acknowledgement of a frame.
	 *
	 * @param newest sequence number of the last frame sent.
	 * @param heldMs how long the viewer withheld the acknowledgement after painting.
	 * @param loopDelayMs how late the server may have read the acknowledgement. This does not count as queueing.
	 * @returns the delay in ms, or null if the acknowledgement yields no new measurement.
	 */
	acked(seq: number, newest: number, at: number, heldMs: number, loopDelayMs = 0): number | null {
		if (seq <= this.#acked || seq > newest) return null;
		this.#acked = seq;
		this.#waitingSince = seq === newest ? null : at;
		this.#times ??= new Float64Array(FRAMES).fill(Number.NaN);
		const sentAt = newest - seq < FRAMES ? this.#times[seq % FRAMES]! : Number.NaN;
		if (Number.isNaN(sentAt)) return null;
		const delay = Math.max(0, at - sentAt - heldMs);
		this.#adapt(delay - this.#baseline(delay, at) - loopDelayMs, at);
		return delay;
	}

	/** Shortens the interval while there is no queueing. Must be called every {@link PACE_STEP_MS}. */
	step(at: number): void {
		if (this.#waitingSince !== null && at - this.#waitingSince > CALM_MS) this.#calmSince = null;
		if (this.#calmSince === null || at - this.#calmSince < CALM_MS) return;
		this.#intervalMs = Math.max(MIN_INTERVAL_MS, this.#intervalMs * FASTER);
	}

	/** Returns whether a viewer that used to acknowledge frames has stopped doing so. */
	isSilent(at: number): boolean {
		return this.#waitingSince !== null && at - this.#waitingSince >= SILENCE_MS;
	}

	/** Restarts after a stall, with a long initial interval. */
	restart(at: number): void {
		this.forget(at);
		this.#intervalMs = Math.max(this.#intervalMs, RESUMING_MS);
	}

	/** Discards pending measurements that no longer reflect the connection, e.g. when a hidden tab is shown again. */
	forget(at: number): void {
		this.#times?.fill(Number.NaN);
		this.#waitingSince = null;
		this.#queuedSince = null;
		this.#calmSince = at;
		this.#cuts = 0;
	}

	#adapt(queueMs: number, at: number): void {
		if (queueMs <= QUEUE_MS) {
			this.#queuedSince = null;
			this.#cuts = 0;
			this.#calmSince ??= at;
			return;
		}
		this.#calmSince = null;
		this.#queuedSince ??= at;
		if (at - this.#queuedSince < STANDING_MS) return;
		if (this.#cuts > 0 && at - this.#cutAt < STANDING_MS / Math.sqrt(this.#cuts)) return;
		this.#cuts++;
		this.#cutAt = at;
		this.#intervalMs = Math.min(MAX_INTERVAL_MS, this.#intervalMs * SLOWER);
	}

	/** Records a delay and returns the baseline: the minimum of the last 30 s. */
	#baseline(delay: number, at: number): number {
		this.#minDelays ??= new Float64Array(PARTS).fill(Number.POSITIVE_INFINITY);
		const part = Math.floor(at / PART_MS);
		for (let k = Math.max(this.#part + 1, part - PARTS + 1); k <= part; k++) {
			this.#minDelays[k % PARTS] = Number.POSITIVE_INFINITY;
		}
		this.#part = part;
		const slot = part % PARTS;
		this.#minDelays[slot] = Math.min(this.#minDelays[slot]!, delay);
		return Math.min(...this.#minDelays);
	}
}
