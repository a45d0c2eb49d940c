import { dot } from "../dot.ts";
import { solveSymmetric } from "./solve-symmetric.ts";

/** Sampling rate of the signals whose phase is estimated, in Hz. */
export const GRID_HZ = 4;
/** Length of the estimation window in samples: 30 s. */
export const WINDOW = 30 * GRID_HZ;
/** Number of samples between the estimated instant and the end of the window: 2 s. */
export const LOOKAHEAD = 2 * GRID_HZ;

/** The band in Hz: slow breathing to fast breathing. */
const BAND_HZ = [0.08, 0.6] as const;
/** Fundamental period of the fitted sinusoids, in samples. It is longer than the window, which prevents wrap-around. */
const PERIOD = 200;
/** Ridge penalty on the amplitudes. It prevents spurious oscillations beyond the ends of the window. */
const PENALTY = 4;
/** Coefficients of the trend: level, slope, curvature. */
const TREND = 3;
/** Index in the window at which the phase is estimated. */
const INSTANT = WINDOW - 1 - LOOKAHEAD;
const HALF = WINDOW / 2;
/** After detrending, a residual below this fraction of the original power is only rounding error. */
const ROUNDING = 1e-20;
/**
 * First and last spectral bin of the band. The range extends below the band to include the taper's spectral leakage.
 */
const BINS = [2, Math.round((BAND_HZ[1] * WINDOW) / GRID_HZ)] as const;

/** The analytic signal of the band at one instant: amplitude and phase as a complex number. */
export interface Analytic {
	re: number;
	im: number;
}

const WEIGHTS = instantWeights();
const SPECTRUM = taperedSpectrum();
const FOLDED: ComplexWeights = { re: new Float64Array(HALF), im: new Float64Array(HALF) };

/**
 * Computes the analytic signal of the 0.08 to 0.6 Hz band, 2 s before the end of a 30 s window sampled at 4 Hz.
 *
 * A trend and the band's sinusoids are fitted jointly by penalised least squares. The result is the value of the fitted
 * sinusoids and of their Hilbert transform at that instant. It is linear in the samples, so it costs one complex inner
 * product. A masked Fourier transform would treat the window as periodic, and the jump between its ends would distort
 * the phase near them: an error of 10° instead of 3° at a signal-to-noise ratio of 10.
 *
 * @param window {@link WINDOW} finite samples, oldest first.
 * @param into receives the result.
 */
export function readAnalytic(window: Float64Array, into: Analytic): void {
	const { re: wr, im: wi } = WEIGHTS;
	// The weights cancel a constant offset only up to rounding error. Subtracting one sample removes large offsets.
	const level = window[INSTANT]!;
	let re = 0;
	let im = 0;
	for (let i = 0; i < WINDOW; i++) {
		const x = window[i]! - level;
		re += wr[i]! * x;
		im += wi[i]! * x;
	}
	into.re = re;
	into.im = im;
}

/** Returns the fraction (0..1) of the detrended window's power that is in the band; 0 for a flat line. */
export function bandShare(window: Float64Array): number {
	const level = window[INSTANT]!;
	// Around the centre, cosines are even and sines odd, so folding the window halves the work.
	const { re: even, im: odd } = FOLDED;
	for (let i = 0; i < HALF; i++) {
		even[i] = window[i]! - level + (window[WINDOW - 1 - i]! - level);
		odd[i] = window[i]! - window[WINDOW - 1 - i]!;
	}
	let band = 0;
	for (const { re: wr, im: wi } of SPECTRUM.bins) {
		let re = 0;
		let im = 0;
		for (let i = 0; i < HALF; i++) {
			re += wr[i]! * even[i]!;
			im += wi[i]! * odd[i]!;
		}
		band += 2 * (re * re + im * im);
	}
	const total = taperedPower(window, level);
	return total > 0 ? Math.min(1, band / total) : 0;
}

interface ComplexWeights {
	re: Float64Array;
	im: Float64Array;
}

/** Maps a window index to the range −1 to 1, for the trend polynomials. */
function normalisedTime(i: number): number {
	return (2 * i) / (WINDOW - 1) - 1;
}

/** Returns the basis functions over the window: the trend first, then the cosine and sine of each frequency. */
function basisFunctions(): { rows: Float64Array[]; angles: number[] } {
	const angles: number[] = [];
	for (let k = 1; k < PERIOD / 2; k++) {
		const hz = (k * GRID_HZ) / PERIOD;
		if (hz >= BAND_HZ[0] - 1e-9 && hz <= BAND_HZ[1] + 1e-9) angles.push((2 * Math.PI * k) / PERIOD);
	}
	const rows = Array.from({ length: TREND }, (_, power) =>
		Float64Array.from({ length: WINDOW }, (__, i) => normalisedTime(i) ** power),
	);
	for (const angle of angles) {
		rows.push(Float64Array.from({ length: WINDOW }, (_, i) => Math.cos(angle * (i - INSTANT))));
		rows.push(Float64Array.from({ length: WINDOW }, (_, i) => Math.sin(angle * (i - INSTANT))));
	}
	return { rows, angles };
}

/** Returns each sample's weight in the fitted sinusoids (re) and their Hilbert transform (im) at INSTANT. */
function instantWeights(): ComplexWeights {
	const { rows } = basisFunctions();
	const gram = rows.map((a, i) =>
		Float64Array.from(rows, (b, j) => dot(a, b) + (i === j && i >= TREND ? PENALTY : 0)),
	);
	// At the instant itself every cosine is 1 and every sine 0; a cosine's Hilbert transform is the sine.
	const wanted = (odd: number): Float64Array =>
		Float64Array.from(rows, (_, i) => (i >= TREND && (i - TREND) % 2 === odd ? 1 : 0));
	const combine = (coefficients: Float64Array): Float64Array =>
		Float64Array.from({ length: WINDOW }, (_, i) =>
			rows.reduce((sum, row, r) => sum + coefficients[r]! * row[i]!, 0),
		);
	const im = combine(solveSymmetric(gram, wanted(1)));
	return { re: combine(solveSymmetric(gram, wanted(0))), im: im.map((weight) => -weight) };
}

/** Returns the weights that compute the Fourier coefficients of a detrended, Hann-tapered window. */
function taperedSpectrum(): { taper: Float64Array; trend: Float64Array[]; bins: ComplexWeights[] } {
	const trend = orthonormal(basisFunctions().rows.slice(0, TREND));
	const taper = Float64Array.from(
		{ length: WINDOW },
		(_, i) => Math.sin((Math.PI * (i + 0.5)) / WINDOW) ** 2,
	);
	const bins: ComplexWeights[] = [];
	for (let bin = BINS[0]; bin <= BINS[1]; bin++) {
		const wave = (of: (angle: number) => number): Float64Array =>
			withoutTrend(
				Float64Array.from(
					{ length: WINDOW },
					(_, i) => taper[i]! * of((2 * Math.PI * bin * (i + 0.5 - HALF)) / WINDOW),
				),
				trend,
			);
		bins.push({ re: wave(Math.cos), im: wave(Math.sin) });
	}
	return { taper, trend, bins };
}

/**
 * Returns the power of the detrended, tapered window, scaled like its Fourier coefficients (Parseval). Returns 0 for a
 * pure trend.
 */
function taperedPower(window: Float64Array, level: number): number {
	const { taper, trend } = SPECTRUM;
	const [flat, line, bow] = trend as [Float64Array, Float64Array, Float64Array];
	let [mean, slope, curvature] = [0, 0, 0];
	for (let i = 0; i < WINDOW; i++) {
		const x = window[i]! - level;
		mean += flat[i]! * x;
		slope += line[i]! * x;
		curvature += bow[i]! * x;
	}
	let power = 0;
	let raw = 0;
	for (let i = 0; i < WINDOW; i++) {
		const x = window[i]! - level;
		const rest = taper[i]! * (x - mean * flat[i]! - slope * line[i]! - curvature * bow[i]!);
		raw += x * x;
		power += rest * rest;
	}
	return power > ROUNDING * raw ? WINDOW * power : 0;
}

function withoutTrend(row: Float64Array, trend: readonly Float64Array[]): Float64Array {
	const rest = row.slice();
	for (const basis of trend) {
		const share = dot(row, basis);
		for (let i = 0; i < rest.length; i++) rest[i]! -= share * basis[i]!;
	}
	return rest;
}

function orthonormal(rows: readonly Float64Array[]): Float64Array[] {
	const done: Float64Array[] = [];
	for (const row of rows) {
		const rest = withoutTrend(row, done);
		const length = Math.sqrt(dot(rest, rest));
		done.push(rest.map((x) => x / length));
	}
	return done;
}
