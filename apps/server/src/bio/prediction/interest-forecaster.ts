import { InterestModel } from "./interest-model.ts";
import { type LocalWeek, QUARTER_MS, WEEK_SLOTS } from "./local-week.ts";

/** Forecast horizon, in ms. */
export const HORIZON_MS = 600_000;

/** Sampling interval for the regression, in ms. Must divide both the horizon and a quarter hour. */
const STEP_MS = 300_000;

/** Number of sampling steps in the horizon. */
const LAG = HORIZON_MS / STEP_MS;

/** Longest gap between updates over which the last value is assumed to persist, in ms. Longer gaps are unknown. */
const BRIDGED_MS = 600_000;

/** Minimum fraction of a quarter hour that must be known for its mean to be learned. */
const MIN_KNOWN_FRACTION = 0.5;

/** Weight of one sample in the regression. Gives a memory of about two days. */
const REGRESSION_GAIN = 0.002;

/**
 * Initial sums of the regression. They equal one observation of the largest possible deviation (1), of which half
 * persisted.
 */
const START = { product: 0.5, square: 1 } as const;

/** Size of the header written by {@link InterestForecaster.encode}: six numbers, followed by the bins. */
const HEAD_BYTES = 48;
export const FORECASTER_BYTES: number = HEAD_BYTES + WEEK_SLOTS;

/** Receives each sample `x`, with the value and the forecast from one horizon earlier (NaN if unknown). */
export type ForecastSampleListener = (at: number, x: number, before: number, forecast: number) => void;

/**
 * Tracks a quantity between 0 and 1, learns its weekly profile S and forecasts it ten minutes ahead.
 *
 * ŷ(t + 10 min) = S(t + 10 min) + φ·(x − S(t)), clamped to 0..1. φ is the exponentially weighted regression of the
 * deviation from S on the deviation ten minutes earlier, also clamped to 0..1.
 *
 * Invariants:
 * 1. Bins learn the time-weighted mean, so the frequency of updates does not matter.
 * 2. A quarter hour is not learned if less than half of it is known. Gaps longer than ten minutes are unknown.
 * 3. After a small backward clock step, the forecaster waits for the clock to catch up. A large step in either
 *    direction counts as a gap.
 */
export class InterestForecaster {
	readonly #week: LocalWeek;
	readonly #onSample: ForecastSampleListener | undefined;
	#model = new InterestModel();
	#x = 0;
	#at = Number.NaN;
	/** Integral over the known part of the current quarter hour (value × ms), and the length of that part (ms). */
	#area = 0;
	#known = 0;
	#product: number = START.product;
	#square: number = START.square;
	/** Value, deviation and forecast of the most recent samples, newest last. */
	readonly #values = new Float64Array(LAG).fill(Number.NaN);
	readonly #deviations = new Float64Array(LAG).fill(Number.NaN);
	readonly #forecasts = new Float64Array(LAG).fill(Number.NaN);

	constructor(week: LocalWeek, onSample?: ForecastSampleListener) {
		this.#week = week;
		this.#onSample = onSample;
	}

	/** The last observed value. */
	get present(): number {
		return this.#x;
	}

	/** Time up to which the forecaster has advanced, in ms. NaN before the first update. */
	get advancedTo(): number {
		return this.#at;
	}

	/** Quarter hours learned. */
	get learned(): number {
		return this.#model.learned;
	}

	/** Returns whether the profile is zero in every slot after at least `weeks` weeks of learning. */
	isBlank(weeks: number): boolean {
		return this.#model.learned >= weeks * WEEK_SLOTS && this.#model.mean === 0;
	}

	/** Fraction of a deviation from the profile that persists for ten minutes, 0..1. */
	get persistence(): number {
		return Math.min(1, Math.max(0, this.#product / this.#square));
	}

	/** Records that the value is `x` from `at` (ms) on. */
	observe(at: number, x: number): void {
		this.advance(at);
		this.#x = x;
	}

	/** Advances to `at` (ms), assuming that the value has not changed. */
	advance(at: number): void {
		// The comparison is negated so that the initial NaN counts as a gap.
		if (!(Math.abs(at - this.#at) <= BRIDGED_MS)) this.#resume(at);
		while (this.#at < at) {
			const boundary = (Math.floor(this.#at / STEP_MS) + 1) * STEP_MS;
			const until = Math.min(at, boundary);
			this.#area += this.#x * (until - this.#at);
			this.#known += until - this.#at;
			this.#at = until;
			if (until === boundary) this.#sample(until);
		}
	}

	/** Returns the typical value at a given time, 0..1. */
	typical(at: number): number {
		return this.#model.typical(this.#week.slot(at));
	}

	/** Returns the typical value in a slot of the week, 0..1. */
	typicalIn(slot: number): number {
		return this.#model.typical(slot);
	}

	/** Returns the forecast for ten minutes after `at`, 0..1, based on the current value. */
	expected(at: number): number {
		const ahead = this.typical(at + HORIZON_MS) + this.persistence * (this.#x - this.typical(at));
		return Math.min(1, Math.max(0, ahead));
	}

	/** Rescales all state when the quantity's unit changes. `factor` is at most 1. */
	scale(factor: number): void {
		this.#model.scale(factor);
		this.#x *= factor;
		this.#area *= factor;
		this.#product *= factor ** 2;
		this.#square *= factor ** 2;
		for (const past of [this.#values, this.#deviations, this.#forecasts])
			for (let i = 0; i < LAG; i++) past[i]! *= factor;
	}

	/**
	 * Serialises the state for {@link decode}. Omits the recent samples, so no forecasts are scored during the first ten
	 * minutes after decoding.
	 */
	encode(): Uint8Array {
		const bytes = new Uint8Array(FORECASTER_BYTES);
		const view = new DataView(bytes.buffer);
		[this.#at, this.#area, this.#known, this.#product, this.#square, this.#model.learned].forEach(
			(value, i) => {
				view.setFloat64(8 * i, value);
			},
		);
		bytes.set(this.#model.bins, HEAD_BYTES);
		return bytes;
	}

	/** Restores encoded state. The caller must then supply the current value and time. */
	decode(bytes: Uint8Array): void {
		if (bytes.length !== FORECASTER_BYTES)
			throw new RangeError(`expected ${FORECASTER_BYTES} bytes, got ${bytes.length}`);
		const view = new DataView(bytes.buffer, bytes.byteOffset);
		const valueAt = (i: number): number => view.getFloat64(8 * i);
		[this.#at, this.#area, this.#known] = [valueAt(0), valueAt(1), valueAt(2)];
		[this.#product, this.#square] = [valueAt(3), valueAt(4)];
		this.#model = new InterestModel(bytes.slice(HEAD_BYTES), valueAt(5));
		this.#clearRecent();
	}

	/** Restarts after a gap. Discards the partial quarter hour and keeps what has been learned. */
	#resume(at: number): void {
		this.#at = at;
		this.#area = 0;
		this.#known = 0;
		this.#clearRecent();
	}

	#clearRecent(): void {
		for (const past of [this.#values, this.#deviations, this.#forecasts]) past.fill(Number.NaN);
	}

	#sample(at: number): void {
		if (at % QUARTER_MS === 0) this.#close(at - QUARTER_MS);
		const [before, forecast, deviationBefore] = [this.#values[0]!, this.#forecasts[0]!, this.#deviations[0]!];
		const deviation = this.#x - this.typical(at);
		if (!Number.isNaN(deviationBefore)) {
			this.#product += REGRESSION_GAIN * (deviationBefore * deviation - this.#product);
			this.#square += REGRESSION_GAIN * (deviationBefore ** 2 - this.#square);
		}
		push(this.#values, this.#x);
		push(this.#deviations, deviation);
		push(this.#forecasts, this.expected(at));
		this.#onSample?.(at, this.#x, before, forecast);
	}

	#close(quarterAt: number): void {
		if (this.#known >= MIN_KNOWN_FRACTION * QUARTER_MS)
			this.#model.learn(this.#week.slot(quarterAt), this.#area / this.#known);
		this.#area = 0;
		this.#known = 0;
	}
}

function push(past: Float64Array, value: number): void {
	past.copyWithin(0, 1);
	past[LAG - 1] = value;
}
