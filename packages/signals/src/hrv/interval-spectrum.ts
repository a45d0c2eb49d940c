import { type PowerSpectrum, powerSpectrum } from "../synchrony/power-spectrum.ts";

const RATE_HZ = 4;
/** The smoothing parameter of the trend, as in Kubios HRV. At 4 Hz, it gives a cutoff frequency of 0.035 Hz. */
const LAMBDA = 500;

/**
 * Returns the spectrum of beat-to-beat intervals in ms²/Hz, averaged over all segments that fit into the runs. Returns
 * undefined if the runs that are at least `minRunS` long make up less than half of the time.
 *
 * @param segmentS length of a segment for Welch's method, a power of two
 */
export function intervalSpectrum(
	runs: readonly (readonly number[])[],
	segmentS: number,
	minRunS: number,
	detrend = false,
): PowerSpectrum | undefined {
	const signals = runs.map((rr) => resample(rr));
	const long = signals.filter(({ length }) => length >= minRunS * RATE_HZ);
	const lengthOf = (all: Float64Array[]): number => all.reduce((sum, { length }) => sum + length, 0);
	const total = lengthOf(long);
	if (total === 0 || total < lengthOf(signals) / 2) return undefined;
	for (const signal of detrend ? long : [])
		for (const [k, level] of trendOf(signal).entries()) signal[k]! -= level;
	const density = new Float64Array((segmentS * RATE_HZ) / 2 + 1);
	for (const signal of long) {
		const power = powerSpectrum(signal, RATE_HZ, segmentS * RATE_HZ)!.density;
		for (let k = 0; k < power.length; k++) density[k]! += (power[k]! * signal.length) / total;
	}
	return { stepHz: 1 / segmentS, density };
}

/**
 * Samples a natural cubic spline through the intervals. Linear interpolation would lose much of the HF power.
 *
 * @param widths the time from the previous knot to each knot, in ms
 */
function resample(rr: readonly number[], widths = rr): Float64Array {
	const last = rr.length - 1;
	// The second derivatives solve a tridiagonal system.
	const [bends, factors] = [new Float64Array(rr.length), new Float64Array(rr.length)];
	for (let k = 1; k < last; k++) {
		const before = widths[k]!;
		const after = widths[k + 1]!;
		const pivot = 2 * (before + after) - before * factors[k - 1]!;
		const slopeChange = (rr[k + 1]! - rr[k]!) / after - (rr[k]! - rr[k - 1]!) / before;
		factors[k] = after / pivot;
		bends[k] = (6 * slopeChange - before * bends[k - 1]!) / pivot;
	}
	for (let k = last - 1; k > 0; k--) bends[k]! -= factors[k]! * bends[k + 1]!;

	const samples: number[] = [];
	for (let k = 1, sinceKnot = 0; k <= last; sinceKnot -= widths[k++]!)
		for (const width = widths[k]!; sinceKnot < width; sinceKnot += 1_000 / RATE_HZ) {
			const b = sinceKnot / width;
			const a = 1 - b;
			const curve = ((a * a * a - a) * bends[k - 1]! + (b * b * b - b) * bends[k]!) * ((width * width) / 6);
			samples.push(a * rr[k - 1]! + b * rr[k]! + curve);
		}
	return new Float64Array(samples);
}

/**
 * Returns the trend of a series at 4 Hz by smoothness priors (Tarvainen et al. 2002, IEEE Trans. Biomed. Eng. 49:172).
 * It solves (I + λ²DᵀD)·trend = series, where D takes second differences, by a banded LDLᵀ factorisation.
 */
function trendOf(series: Float64Array): Float64Array {
	const { length } = series;
	/** Returns λ² if D has this row. */
	const row = (index: number): number => (index >= 0 && index < length - 2 ? LAMBDA ** 2 : 0);
	// Two zeros before and after the values make the ends of the recurrences regular.
	const padded = () => new Float64Array(length + 4);
	const [pivots, near, far, trend] = [padded(), padded(), padded(), padded()];
	for (let i = 0, k = 2; i < length; i++, k++) {
		const diagonal = 1 + row(i) + 4 * row(i - 1) + row(i - 2);
		pivots[k] = diagonal - near[k - 1]! ** 2 * pivots[k - 1]! - far[k - 2]! ** 2 * pivots[k - 2]!;
		near[k] = (-2 * (row(i) + row(i - 1)) - near[k - 1]! * far[k - 1]! * pivots[k - 1]!) / pivots[k]!;
		far[k] = row(i) / pivots[k]!;
		trend[k] = series[i]! - near[k - 1]! * trend[k - 1]! - far[k - 2]! * trend[k - 2]!;
	}
	for (let k = length + 1; k >= 2; k--)
		trend[k] = trend[k]! / pivots[k]! - near[k]! * trend[k + 1]! - far[k]! * trend[k + 2]!;
	return trend.subarray(2, length + 2);
}

/**
 * Subtracts the trend from consecutive intervals in ms, and adds `levelMs`.
 *
 * @param normal the same intervals, with NaN in place of those that must not affect the trend
 */
export function detrended(rr: readonly number[], normal: readonly number[], levelMs: number): number[] {
	let timeMs = 0;
	const ends = rr.map((interval) => (timeMs += interval));
	const knots = ends.filter((_, j) => !Number.isNaN(normal[j]));
	if (knots.length < 2) return normal.map(() => Number.NaN);
	const widths = knots.map((end, k) => end - knots[k - 1]!);
	const trend = trendOf(resample(normal.filter(Number.isFinite), widths));
	return normal.map((interval, j) => {
		const at = Math.min(trend.length - 1, ((ends[j]! - knots[0]!) * RATE_HZ) / 1_000);
		const [before, after] = [trend[Math.floor(at)]!, trend[Math.ceil(at)]!];
		return interval - before - (at % 1) * (after - before) + levelMs;
	});
}
