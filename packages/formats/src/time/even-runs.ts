import { slowsDown } from "./even-pace.ts";
import { evenRate, MAX_STEP } from "./even-rate.ts";
import { clockRateHz, measuredRateHz } from "./measured-rate.ts";
import { distancesOf, medianOf } from "./packet-pace.ts";

/** The samples from the index `from` to just before `to`. */
export interface Run {
	readonly from: number;
	readonly to: number;
}

/** The rate of an evenly sampled signal, and its runs of samples without a loss. */
export interface EvenRuns {
	readonly rateHz: number;
	readonly runs: readonly Run[];
}

/** Late samples catch up within this time, in ms, but it counts for at least and at most these samples. They are guesses. */
const CATCH_UP = { ms: 2_500, minSamples: 16, maxSamples: 4_096 } as const;

/** A slow signal is even if this share of its intervals is within the tolerance of their median. These are guesses. */
const SLOW = { minShare: 0.8, tolerance: 0.25 } as const;

/** Divides ascending times in ms at their losses. Jitter is not a loss. Returns null for an irregular signal. */
export function evenRuns(times: Float64Array, declaredHz: number | null): EvenRuns | null {
	const rate = evenRate(times, declaredHz);
	if (typeof rate === "number") return { rateHz: rate, runs: [{ from: 0, to: times.length }] };
	const rateHz = clockRateHz(times, declaredHz) ?? slowRateHz(times);
	return rateHz === null ? null : { rateHz, runs: runsBetweenLosses(times, 1_000 / rateHz) };
}

function slowRateHz(times: Float64Array): number | null {
	const steps = distancesOf(times);
	const typicalMs = medianOf(steps);
	const regular = steps.filter((ms) => Math.abs(ms - typicalMs) <= SLOW.tolerance * typicalMs);
	if (!(typicalMs >= 1_000) || regular.length < SLOW.minShare * steps.length) return null;
	const rateHz = measuredRateHz(times)!;
	return slowsDown(times, rateHz) ? null : rateHz;
}

/** A late sample is followed by early ones, so its delay on an even clock falls again. A loss delays all later samples. */
function runsBetweenLosses(times: Float64Array, stepMs: number): Run[] {
	const reach = Math.min(CATCH_UP.maxSamples, Math.max(CATCH_UP.minSamples, Math.ceil(CATCH_UP.ms / stepMs)));
	const delayAt = (index: number): number => times[index]! - times[0]! - index * stepMs;
	let recent = new RecentExtremes(reach);
	const followsLoss = (index: number): boolean => {
		if (times[index]! - times[index - 1]! <= MAX_STEP * stepMs) return false;
		const { high, low } = recent;
		// The samples before a loss or before the end have no time to catch up, so any usual delay passes.
		if (delayAt(index) <= high + stepMs / 2) return false;
		const end = Math.min(times.length, index + reach);
		const allowedMs = Math.max(delayAt(index - 1), (low + high) / 2) + stepMs / 2;
		for (let next = index; next < end; next++) if (delayAt(next) <= allowedMs) return false;
		return true;
	};
	const runs: Run[] = [];
	let from = 0;
	for (let index = 1; index < times.length; index++) {
		recent.add(delayAt(index - 1));
		if (!followsLoss(index)) continue;
		runs.push({ from, to: index });
		from = index;
		recent = new RecentExtremes(reach);
	}
	runs.push({ from, to: times.length });
	return runs;
}

/** The extremes of the latest values: at least `size` of them, and at most twice as many. */
class RecentExtremes {
	readonly #size: number;
	#count = 0;
	#previous = { low: Number.POSITIVE_INFINITY, high: Number.NEGATIVE_INFINITY };
	#current = { ...this.#previous };

	constructor(size: number) {
		this.#size = size;
	}

	get low(): number {
		return Math.min(this.#previous.low, this.#current.low);
	}

	get high(): number {
		return Math.max(this.#previous.high, this.#current.high);
	}

	add(value: number): void {
		if (this.#count % this.#size === 0) {
			this.#previous = this.#current;
			this.#current = { low: value, high: value };
		}
		this.#count++;
		this.#current.low = Math.min(this.#current.low, value);
		this.#current.high = Math.max(this.#current.high, value);
	}
}
