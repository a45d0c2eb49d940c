import type { LoadReading } from "../../../bio/wires.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";

/** Total traffic that is too small to be worth pausing, in samples per second. */
const NEGLIGIBLE_RATE = 5_000;

/** A structured sample, such as a pose, counts as this many numeric samples. */
const STRUCTURED_WEIGHT = 20;

/** Below this event loop utilisation, the server keeps up with its work, and delays have another cause. */
const BUSY_USE = 0.5;

/** The server has fallen behind if frames wait for this many ms. A load level alone does not show that. */
export const BEHIND_MS = 2_000;

/** Above this mean utilisation, the event loop has no time for the samples that paused devices have buffered. */
const FULL_USE = 0.9;

/**
 * Fraction of the sensors that resume in one step, per unit of spare utilisation. If all sent their buffers together, they
 * would delay the focused sensors by seconds.
 */
const RESUME_GAIN = 1.5;

/** Its multiples spread any series of sensors evenly between 0 and 1. */
const GOLDEN_FRACTION = (Math.sqrt(5) - 1) / 2;

/** How long a decision to allow pauses is kept, in ms. The pause itself lowers the load. */
const HOLD_MS = 10_000;

/**
 * Decides which sensors would relieve the server by pausing.
 *
 * 1. None would unless memory is short, or the event loop is busy and has fallen behind. They then resume in steps, as
 *    the loop has time to spare.
 * 2. The slowest sensors, whose traffic is negligible in total, never would.
 */
export class PauseRelief {
	readonly #candidates: () => Iterable<SensorRecord>;
	#minRate = Number.POSITIVE_INFINITY;
	/** Fraction of the sensors above that rate that may be paused. */
	#share = 0;
	#heldUntil = Number.NEGATIVE_INFINITY;
	/** The event loop's utilisation in each reading since the last decision. */
	readonly #uses: number[] = [];

	/** @param candidates Returns the connected sensors that may be paused. */
	constructor(candidates: () => Iterable<SensorRecord>) {
		this.#candidates = candidates;
	}

	/** Applies a load reading at a monotonic time in ms. Returns whether the decision may have changed. */
	observe({ loopDelayP99Ms, memoryProtection, signals }: LoadReading, at: number): boolean {
		const use = signals["event loop"] ?? 0;
		this.#uses.push(use);
		if (at < this.#heldUntil) return false;
		const before = this.#minRate;
		const uses = this.#uses.splice(0);
		const meanUse = uses.reduce((sum, each) => sum + each) / uses.length;
		const isBehind = use >= BUSY_USE && loopDelayP99Ms >= BEHIND_MS;
		const resumed = RESUME_GAIN * Math.max(0, FULL_USE - meanUse);
		this.#share = memoryProtection || isBehind ? 1 : Math.max(0, this.#share - resumed);
		this.#minRate = Number.POSITIVE_INFINITY;
		if (this.#share > 0) {
			this.#minRate = this.#lowestRateToPause();
			this.#heldUntil = at + HOLD_MS;
		}
		// Even at the same limit, a sensor's rate may have crossed it.
		return Number.isFinite(before) || Number.isFinite(this.#minRate);
	}

	/** Returns whether pausing a sensor would relieve the server. */
	helps(record: SensorRecord): boolean {
		const position = (Math.abs(record.order) * GOLDEN_FRACTION) % 1;
		return position < this.#share && rateOf(record) >= this.#minRate;
	}

	#lowestRateToPause(): number {
		let total = 0;
		for (const rate of Float64Array.from(this.#candidates(), rateOf).sort()) {
			total += rate;
			// Rounding down to a power of two keeps the result steady while the measured rates vary.
			if (total > NEGLIGIBLE_RATE) return 2 ** Math.floor(Math.log2(rate));
		}
		return Number.POSITIVE_INFINITY;
	}
}

/** Returns the weighted samples per second that a pause holds back. The result does not fall during the pause. */
function rateOf({ store }: SensorRecord): number {
	let rate = 0;
	for (const { intervalMs, meta, ring, type } of store?.values() ?? []) {
		if (ring.length === 0 || meta.provenance === "derived" || type.delivery === "event") continue;
		const isNumeric = type.shape === "scalar" || type.shape === "vector";
		rate += ((isNumeric ? 1 : STRUCTURED_WEIGHT) * 1_000) / intervalMs;
	}
	return rate;
}
