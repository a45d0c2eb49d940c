import { Biquad } from "./biquad.ts";
import { median } from "./median.ts";
import { SampleRing } from "./sample-ring.ts";

/** Respiration band in Hz: 4 to 54 breaths per minute. */
const BAND_HZ = [0.07, 0.9] as const;
/**
 * Corner frequency in Hz of the high-pass filter that removes drift, so that drift counts as neither breathing nor
 * noise.
 */
const DRIFT_HZ = 0.035;
/** Time over which power is averaged, in seconds. */
const POWER_S = 12;
/** A breath is a swing from −SWING to +SWING times the RMS amplitude. */
const SWING = 0.5;
/** Minimum fraction of the signal's power in the respiration band. */
const BAND_SHARE = 0.5;
/** Maximum and minimum number of breath intervals that the rate is based on. */
const INTERVALS = 6;
const MIN_INTERVALS = 2;
/** Maximum time between two breaths, in seconds. After that, the rate is unknown. */
const MAX_INTERVAL_S = 15;
/** A cycle is no breath if it has at least `samples` samples, and one step covers `share` of its range, as in a square wave. */
const STEP = { samples: 6, share: 0.7 } as const;
/** Maximum deviation of most intervals from their median, as a fraction. Drift swings without a rhythm. */
const MAX_DEVIATION = 0.2;
/**
 * Random drift sometimes swings regularly by chance, below `hz`. Such a slow rhythm needs either `share` of the band
 * power that a sine wave would have, or slopes that repeat with this `correlation` over the last `cycles`.
 */
const SLOW = { hz: 0.25, share: 0.9, correlation: 0.5, cycles: 5 } as const;
/** Approximate sampling rate at which cycles are compared, in Hz. */
const TRACE_HZ = 5;
/** Maximum time without a finite sample, in seconds. */
const GAP_S = 2;

/**
 * Computes breaths per minute from a respiration belt, an impedance or any other signal that rises and falls with the
 * chest. Unit and polarity do not matter. Requires at least 3 samples per second.
 *
 * Invariants:
 * 1. `rate` is `undefined` while fewer than three breaths are known, after 15 s without a breath, without a rhythm, and
 *    while less than half of the signal's power is in the respiration band.
 * 2. A gap of more than 2 s resets the state.
 */
export class BreathRate {
	readonly #rateHz: number;
	readonly #drift: Biquad;
	readonly #highPass: Biquad;
	readonly #lowPass: Biquad;
	readonly #gain: number;
	readonly #intervals: number[] = [];
	/** Every `#stride`-th sample of the filtered signal. */
	readonly #trace = new SampleRing((SLOW.cycles + 1) * MAX_INTERVAL_S * TRACE_HZ);
	readonly #stride: number;
	#samples = 0;
	#missing = 0;
	#started = false;
	#bandPower = 0;
	#power = 0;
	#low = false;
	#lastBreath = -1;
	/** The rate that the intervals give, if they have a rhythm. */
	#rate: number | undefined;
	/** The latest sample, and the range and the largest step since the last breath. */
	#cycle = { last: 0, min: 0, max: 0, step: 0 };

	/** Throws `RangeError` for fewer than 3 samples per second. */
	constructor(options: { samplingRateHz: number }) {
		if (!(options.samplingRateHz >= 3)) {
			throw new RangeError(`expected at least 3 samples per second, got ${options.samplingRateHz}`);
		}
		this.#rateHz = options.samplingRateHz;
		this.#drift = Biquad.highPass(this.#rateHz, DRIFT_HZ);
		this.#highPass = Biquad.highPass(this.#rateHz, BAND_HZ[0]);
		this.#lowPass = Biquad.lowPass(this.#rateHz, BAND_HZ[1]);
		this.#gain = 1 / (POWER_S * this.#rateHz);
		this.#stride = Math.round(this.#rateHz / TRACE_HZ);
	}

	/** Adds one sample and returns whether a breath starts at it. A non-finite value counts as a gap. */
	push(x: number): boolean {
		if (!Number.isFinite(x)) {
			this.#samples++;
			if (++this.#missing > GAP_S * this.#rateHz) this.reset();
			return false;
		}
		this.#missing = 0;
		if (!this.#started) this.#start(x);
		this.#samples++;
		const y = this.#lowPass.push(this.#highPass.push(x));
		if (this.#samples % this.#stride === 0) this.#trace.push(y);
		const all = this.#drift.push(x);
		const gain = Math.max(this.#gain, 1 / this.#samples);
		this.#bandPower += gain * (y * y - this.#bandPower);
		this.#power += gain * (all * all - this.#power);
		const cycle = this.#cycle;
		cycle.step = Math.max(cycle.step, Math.abs(x - cycle.last));
		cycle.min = Math.min(cycle.min, x);
		cycle.max = Math.max(cycle.max, x);
		cycle.last = x;
		return this.#swing(y);
	}

	/** Current rate in breaths per minute. */
	get rate(): number | undefined {
		if (this.#intervals.length < MIN_INTERVALS || this.quality < BAND_SHARE) return undefined;
		if (this.#samples - this.#lastBreath > MAX_INTERVAL_S * this.#rateHz) return undefined;
		return this.#rate;
	}

	/** Fraction of the signal's power in the respiration band, 0 to 1. */
	get quality(): number {
		return this.#power > 0 ? Math.min(1, this.#bandPower / this.#power) : 0;
	}

	/** Clears all state. */
	reset(): void {
		this.#started = false;
		this.#samples = 0;
		this.#missing = 0;
		this.#bandPower = 0;
		this.#power = 0;
		this.#low = false;
		this.#lastBreath = -1;
		this.#intervals.length = 0;
	}

	#start(level: number): void {
		this.#started = true;
		this.#cycle = { last: level, min: level, max: level, step: 0 };
		this.#drift.reset(level);
		this.#highPass.reset(level);
		this.#lowPass.reset();
		this.#trace.reset();
	}

	#swing(y: number): boolean {
		const threshold = SWING * Math.sqrt(this.#bandPower);
		if (y < -threshold) this.#low = true;
		if (!this.#low || y <= threshold) return false;
		this.#low = false;
		const { last, max, min, step } = this.#cycle;
		this.#cycle = { last, min: last, max: last, step: 0 };
		if (this.#lastBreath >= 0) {
			const interval = this.#samples - this.#lastBreath;
			const isStep = interval >= STEP.samples && step > STEP.share * (max - min);
			if (isStep || interval > MAX_INTERVAL_S * this.#rateHz) this.#intervals.length = 0;
			else this.#intervals.push(interval);
			if (this.#intervals.length > INTERVALS) this.#intervals.shift();
		}
		this.#lastBreath = this.#samples;
		const typical = median(this.#intervals);
		const regular = this.#intervals.filter(
			(each) => Math.abs(each - typical) <= Math.max(1, MAX_DEVIATION * typical),
		);
		const hasRhythm = regular.length > this.#intervals.length / 2 && !this.#mayBeDrift(typical);
		this.#rate = hasRhythm ? (60 * this.#rateHz) / typical : undefined;
		return true;
	}

	/** Whether swings with this period, in samples, may be random drift. */
	#mayBeDrift(period: number): boolean {
		const hz = this.#rateHz / period;
		// The ratio of the two high-pass filters' power gains.
		const sineShare = (hz ** 4 + DRIFT_HZ ** 4) / (hz ** 4 + BAND_HZ[0] ** 4);
		if (hz >= SLOW.hz || this.quality >= SLOW.share * sineShare) return false;
		// Unlike its values, the slopes of a random walk are uncorrelated.
		const [trace, lag] = [this.#trace, Math.round(period / this.#stride)];
		const span = Math.round(lag / 8);
		let [product, power, earlierPower] = [0, 0, 0];
		for (let i = Math.max(trace.oldest + lag + span, trace.next - SLOW.cycles * lag); i < trace.next; i++) {
			const [slope, earlier] = [
				trace.at(i) - trace.at(i - span),
				trace.at(i - lag) - trace.at(i - lag - span),
			];
			product += slope * earlier;
			power += slope * slope;
			earlierPower += earlier * earlier;
		}
		return product <= SLOW.correlation * Math.sqrt(power * earlierPower);
	}
}
