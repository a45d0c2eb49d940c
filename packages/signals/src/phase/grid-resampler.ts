import { GRID_HZ } from "./analytic-band.ts";

/** Time between two points of the grid, in ms. */
export const GRID_MS = 1_000 / GRID_HZ;
/** Number of grid points retained: 64 s. */
const CAPACITY = 64 * GRID_HZ;
/** Minimum number of samples around a grid point for a regression. With fewer, linear interpolation is used. */
const MIN_REGRESSION_SAMPLES = 3;

/** Weighted sums of the samples around one point of the grid. */
interface Sums {
	count: number;
	w: number;
	t: number;
	tt: number;
	x: number;
	tx: number;
}

/**
 * Resamples irregular samples onto a 4 Hz grid. Point n is the value at n · 250 ms.
 *
 * Dense samples are smoothed by local linear regression (weights fall to 0 at ±250 ms; Cleveland 1979), which prevents
 * aliasing into the band and adds no delay. Sparse samples are interpolated linearly.
 *
 * Invariants:
 * 1. Points below `end` never change.
 * 2. A point inside a gap longer than `maxGapMs` is NaN.
 * 3. Samples that are not finite, or not later than the newest sample, are ignored.
 */
export class GridResampler {
	readonly #maxGapMs: number;
	readonly #points = new Float64Array(CAPACITY).fill(Number.NaN);
	/** Sums for the grid points before and after the newest sample. */
	#left = emptySums();
	#right = emptySums();
	#cell = Number.NaN;
	#lastTime = Number.NEGATIVE_INFINITY;
	#lastValue = Number.NaN;

	/** @param maxGapMs longest gap between samples that is interpolated, in ms. */
	constructor(maxGapMs: number) {
		this.#maxGapMs = maxGapMs;
	}

	/** Index of the first point that is not yet final; NaN before the first sample. */
	get end(): number {
		return this.#cell;
	}

	/** Returns the value at point `n`, or NaN if it is unknown, not yet final or no longer retained. */
	at(n: number): number {
		return n < this.#cell && n >= this.#cell - CAPACITY ? this.#points[n % CAPACITY]! : Number.NaN;
	}

	/** Adds the sample at `timeMs` (non-negative, in ms). Hot path. */
	push(timeMs: number, value: number): void {
		if (!(timeMs > this.#lastTime) || !Number.isFinite(value)) return;
		const cell = Math.floor(timeMs / GRID_MS);
		if (cell !== this.#cell) this.#enter(cell, timeMs, value);
		add(this.#left, timeMs / GRID_MS - cell, value);
		add(this.#right, timeMs / GRID_MS - cell - 1, value);
		this.#lastTime = timeMs;
		this.#lastValue = value;
	}

	#enter(cell: number, timeMs: number, value: number): void {
		const from = this.#cell;
		if (Number.isNaN(from) || cell - from > CAPACITY) this.#points.fill(Number.NaN);
		else {
			const bridged = timeMs - this.#lastTime <= this.#maxGapMs;
			const slope = (value - this.#lastValue) / (timeMs - this.#lastTime);
			for (let n = from + 1; n <= cell; n++) {
				const between = this.#lastValue + slope * (n * GRID_MS - this.#lastTime);
				this.#points[n % CAPACITY] = bridged ? between : Number.NaN;
			}
			// The point before the previous sample has now received all samples in its range.
			if (this.#left.count >= MIN_REGRESSION_SAMPLES) this.#points[from % CAPACITY] = regression(this.#left);
		}
		if (cell === from + 1) [this.#left, this.#right] = [this.#right, clear(this.#left)];
		else {
			clear(this.#left);
			clear(this.#right);
		}
		this.#cell = cell;
	}
}

function emptySums(): Sums {
	return { count: 0, w: 0, t: 0, tt: 0, x: 0, tx: 0 };
}

function clear(sums: Sums): Sums {
	sums.count = sums.w = sums.t = sums.tt = sums.x = sums.tx = 0;
	return sums;
}

/** Adds a sample `t` grid steps after the point. */
function add(sums: Sums, t: number, x: number): void {
	const w = 1 - Math.abs(t);
	sums.count++;
	sums.w += w;
	sums.t += w * t;
	sums.tt += w * t * t;
	sums.x += w * x;
	sums.tx += w * t * x;
}

/** Returns the regression line's value at the point, or the mean if the samples are too close together for a fit. */
function regression({ w, t, tt, x, tx }: Sums): number {
	const spread = w * tt - t * t;
	return spread > 1e-3 * w * w ? (tt * x - t * tx) / spread : x / w;
}
