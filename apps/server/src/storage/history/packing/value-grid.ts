import { MAX_CODE_BITS } from "./bit-codes.ts";

/** Evenly spaced values: level `k` is `(base + k × step) / divisor`, rounded to the precision of the series. */
export interface ValueGrid {
	readonly base: number;
	readonly step: number;
	readonly divisor: number;
}

/** The power of ten of the most decimals that are tried. */
const MAX_DIVISOR = 1e9;

/** Maximum distance of a difference from a whole number of steps, in steps. */
const MAX_STEP_ERROR = 0.2;

/**
 * Suggests a grid for values that were printed with a fixed number of decimals, or are integers. It ignores values that
 * are not finite.
 */
export function decimalGrid(values: Float64Array, count: number, isSingle: boolean): ValueGrid | undefined {
	let divisor = 1;
	let min = Number.POSITIVE_INFINITY;
	let max = Number.NEGATIVE_INFINITY;
	for (let index = 0; index < count; index++) {
		const value = values[index]!;
		if (!Number.isFinite(value)) continue;
		if (value < min) min = value;
		if (value > max) max = value;
		for (; ; divisor *= 10) {
			if (divisor > MAX_DIVISOR) return undefined;
			const decimal = nearest(value * divisor) / divisor;
			if ((isSingle ? Math.fround(decimal) : decimal) === value) break;
		}
	}
	if (min > max) return { base: 0, step: 1, divisor };
	if ((max - min) * divisor >= 2 ** 30) return undefined;
	const base = nearest(min * divisor);
	let step = 0;
	for (let index = 0; index < count && step !== 1; index++)
		// `| 0` turns a value that is not finite into 0.
		step = greatestCommonDivisor((nearest(values[index]! * divisor) - base) | 0, step);
	return { base, step: step || 1, divisor };
}

function greatestCommonDivisor(a: number, b: number): number {
	return b === 0 ? a : greatestCommonDivisor(b, a % b);
}

/**
 * Suggests a grid for the output of an analogue-to-digital converter that was scaled by any factor and offset, as in EDF
 * files. The smallest difference between neighbouring values is taken for one step.
 */
export function scaledGrid(values: Float64Array, count: number, firstStep: number): ValueGrid | undefined {
	let step = firstStep;
	let previous = Number.NaN;
	let level = 0;
	let minLevel = 0;
	let distance = 0;
	let steps = 0;
	const fit = new LineFit();
	for (let index = 0; index < count; index++) {
		const value = values[index]!;
		if (!Number.isFinite(value)) continue;
		if (value !== previous && !Number.isNaN(previous)) {
			const exact = (value - previous) / step;
			const whole = nearest(exact);
			if (Math.abs(exact - whole) > MAX_STEP_ERROR) return undefined;
			level += whole;
			if (Math.abs(level) >= 2 ** MAX_CODE_BITS) return undefined;
			if (level < minLevel) minLevel = level;
			// Each difference makes the step more exact, which the larger differences need.
			distance += Math.abs(value - previous);
			steps += Math.abs(whole);
			if (steps > 0) step = distance / steps;
		}
		// The rounding error of a floating-point number grows with its magnitude.
		fit.add(level, value, 1 / (1 + (value / firstStep) ** 2));
		previous = value;
	}
	return { base: fit.at(minLevel), step: fit.slope, divisor: 1 };
}

/** Returns the smallest difference between neighbouring values that differ, or Infinity. */
export function smallestDifference(values: Float64Array, count: number): number {
	let smallest = Number.POSITIVE_INFINITY;
	for (let index = 1; index < count; index++) {
		const difference = Math.abs(values[index]! - values[index - 1]!);
		if (difference < smallest && difference > 0) smallest = difference;
	}
	return smallest;
}

/** Rounds to an integer. It is several times faster than `Math.round`, and never returns negative zero. */
export function nearest(value: number): number {
	return Math.floor(value + 0.5);
}

/** A weighted least-squares line, by West's incremental method, which avoids cancellation. */
class LineFit {
	#weight = 0;
	#meanX = 0;
	#meanY = 0;
	#sumXX = 0;
	#sumXY = 0;

	add(x: number, y: number, weight: number): void {
		this.#weight += weight;
		const dx = x - this.#meanX;
		this.#meanX += (dx * weight) / this.#weight;
		this.#meanY += ((y - this.#meanY) * weight) / this.#weight;
		this.#sumXX += weight * dx * (x - this.#meanX);
		this.#sumXY += weight * dx * (y - this.#meanY);
	}

	get slope(): number {
		return this.#sumXY / this.#sumXX;
	}

	at(x: number): number {
		return this.#meanY + (x - this.#meanX) * this.slope;
	}
}
