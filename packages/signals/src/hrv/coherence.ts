import { interpolateBeats } from "./classify-beats.ts";
import { intervalSpectrum } from "./interval-spectrum.ts";
import { type HrvProblem, normalBeats, sum } from "./time-domain.ts";

/** The window of {@link heartCoherence} and the interval between its updates in ms, and the shares at which the levels start. */
export const COHERENCE = { windowMs: 64_000, stepMs: 5_000, medium: 0.5, high: 0.75 } as const;

/** The band in which the peak lies, in Hz. */
export const PEAK_HZ = [0.04, 0.26] as const;
/** The upper end of the total power, in Hz. */
const TOTAL_TO_HZ = 0.4;

/** Additional beats that are classified, because abnormal ones at either end are dropped, in ms. */
export const MARGIN_MS = 8_000;

/** The result of {@link heartCoherence}. */
export interface Coherence {
	/** Share of the power that lies in the peak, from 0 to 1. */
	readonly share: number;
	readonly peakHz: number;
	/** Difference between the highest and the lowest heart rate of a sine wave with the peak's power, in beats per minute. */
	readonly swing: number;
}

/**
 * Returns how much of the heart rhythm's power in the last 64 s lies in one peak, or the reason for withholding it. The
 * peak is three bins wide (0.047 Hz), which contains a tapered sine wave of any frequency.
 *
 * @param rr consecutive beat-to-beat intervals in ms, oldest first
 * @param atypical whether each interval starts or ends with a beat of atypical shape
 */
export function heartCoherence(
	rr: readonly number[],
	atypical: readonly boolean[] = [],
): Coherence | HrvProblem {
	const first = startOfLast(rr, COHERENCE.windowMs + MARGIN_MS);
	const { problem, runs } = normalBeats([rr.slice(first)], { atypical: [atypical.slice(first)] });
	if (problem !== null) return problem;
	const corrected = interpolateBeats(runs[0]!.rr, runs[0]!.normal);
	const recent = corrected.slice(startOfLast(corrected, COHERENCE.windowMs));
	const windowS = COHERENCE.windowMs / 1_000;
	const spectrum = intervalSpectrum([recent], windowS, windowS);
	if (spectrum === undefined) return "too_short";
	const { density, stepHz } = spectrum;
	const power = (from: number, to: number): number => sum(density.subarray(from, to + 1)) * stepHz;
	let peak = Math.ceil(PEAK_HZ[0] / stepHz);
	for (let bin = peak; bin * stepHz <= PEAK_HZ[1]; bin++) if (density[bin]! > density[peak]!) peak = bin;
	const peakPower = power(peak - 1, peak + 1);
	const meanMs = sum(recent) / recent.length;
	return {
		// The floor of 1 ms² keeps the rounding errors of a perfectly even rhythm from forming a peak.
		share: peakPower / Math.max(1, power(1, Math.floor(TOTAL_TO_HZ / stepHz))),
		peakHz: peak * stepHz,
		swing: (2 * Math.sqrt(2 * peakPower) * 60_000) / meanMs ** 2,
	};
}

/** Returns the index of the interval that ends at least `ms` before the last one, or 0. */
function startOfLast(rr: readonly number[], ms: number): number {
	let index = rr.length - 1;
	for (let covered = 0; index > 0 && covered < ms; index--) covered += rr[index]!;
	return Math.max(0, index);
}
