import { evenPaceOf } from "./even-pace.ts";
import { evenRate, rateOf } from "./even-rate.ts";
import { agrees, distancesOf, LOOP_HZ, MAX_PACKET_MS, packetPaceOf, sumOf } from "./packet-pace.ts";

/** Fast samples that cover less than this may be a single packet, in ms. */
const MIN_SPAN_MS = 100;

/** Among fewer intervals, a loss lengthens the mean interval so much that it can look like jitter. */
const MIN_CLOCK_STEPS = 64;

/** A block whose rate differs from the first estimate by more than this fraction contains a pause. */
const MAX_DEVIATION = 0.02;

/**
 * Returns the sampling rate in Hz of times in ms, in either order, excluding pauses. An irregular signal gets its mean rate.
 * Returns null without an interval.
 *
 * A single interval is not reliable: timestamps in whole ms make 256 Hz look like 250 Hz, and samples that are
 * timestamped on arrival come in bursts.
 *
 * @param declaredHz With a declared rate, the result is also null if the times are too few to contradict it.
 */
export function measuredRateHz(times: Float64Array, declaredHz: number | null = null): number | null {
	const ascending = times[0]! > times.at(-1)! ? times.toReversed() : times;
	const clockHz = times.length > MIN_CLOCK_STEPS ? clockRateHz(ascending, declaredHz) : null;
	const rateHz = clockHz ?? meanRateHz(times, declaredHz);
	if (rateHz === null || declaredHz === null || agrees(declaredHz, rateHz)) return rateHz;
	const mayBeOnePacket = rateHz > LOOP_HZ && (1_000 * times.length) / rateHz < MIN_SPAN_MS;
	return mayBeOnePacket ? null : rateHz;
}

/** Returns the rate in Hz of the clock behind ascending times in ms, or null if they reveal none. */
export function clockRateHz(times: Float64Array, declaredHz: number | null): number | null {
	const rate = evenRate(times, declaredHz);
	return typeof rate === "number" ? rate : (evenPaceOf(times, declaredHz)?.rateHz ?? null);
}

function meanRateHz(times: Float64Array, declaredHz: number | null): number | null {
	const pace = packetPaceOf(times, declaredHz);
	if (pace === null) return steadyRateHz(distancesOf(times).sort());
	return rateOf(times.length, (1_000 * times.length) / pace.rateHz, 1);
}

/** Returns the rate of sorted steps. */
function steadyRateHz(steps: Float64Array): number | null {
	const median = steps[steps.length >> 1] ?? 0;
	// Only timestamps in whole ms can double a step without a lost sample.
	const tolerance = median < 1 ? median / 2 : Math.max(median / 4, Math.min(median, 1.01));
	const regular = steps.filter((step) => Math.abs(step - median) <= tolerance);
	const longer = steps.filter((step) => step > median + tolerance);
	const packet = longer[longer.length >> 1] ?? median;
	// Occasional readings that share a timestamp are moved less than 1 ms apart, which is not their sampling interval.
	const isOccasional = median < 1 && longer.length > Math.max(1, steps.length / 20);
	const typical = packet <= MAX_PACKET_MS || isOccasional ? packet : median;
	const unpaused = steps.filter((step) => step <= 4 * typical);
	const isBursty = longer.length >= 4 && sumOf(unpaused) > 1.5 * median * unpaused.length;
	// One missing sample does not make a short signal irregular.
	const isIrregular = steps.length - regular.length > Math.max(1, 0.2 * steps.length);
	const counted = isBursty || isIrregular ? unpaused : regular;
	const spanMs = sumOf(counted);
	return spanMs > 0 ? rateOf(counted.length, spanMs, 1) : null;
}

/** Refines a rate that was measured at the start of a signal, using all of its blocks that have no pause. */
export class RateMeter {
	readonly #firstHz: number;
	#intervals = 0;
	#spanMs = 0;
	#blocks = 0;

	constructor(firstHz: number) {
		this.#firstHz = firstHz;
	}

	add(times: Float64Array): void {
		const spanMs = Math.abs(times.at(-1)! - times[0]!);
		if (!(Math.abs(((times.length - 1) * 1_000) / spanMs / this.#firstHz - 1) < MAX_DEVIATION)) return;
		this.#intervals += times.length - 1;
		this.#spanMs += spanMs;
		this.#blocks++;
	}

	get rateHz(): number {
		return this.#blocks < 2 ? this.#firstHz : rateOf(this.#intervals, this.#spanMs, this.#blocks);
	}
}
