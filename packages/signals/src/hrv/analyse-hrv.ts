import { HIGH_HZ, LOW_HZ } from "../synchrony/heart-spectrum.ts";
import { bandPower } from "../synchrony/power-spectrum.ts";
import { interpolateBeats } from "./classify-beats.ts";
import { detrended, intervalSpectrum } from "./interval-spectrum.ts";
import { shortTermDfa } from "./short-term-dfa.ts";
import {
	type HrvOptions,
	type HrvProblem,
	normalBeats,
	pairsOf,
	rmssdOf,
	standardDeviation,
	sum,
} from "./time-domain.ts";

/** The bands of the Task Force (1996, Circulation 93:1043), in Hz. */
const BANDS = { vlf: [0.0033, 0.04], lf: LOW_HZ, hf: HIGH_HZ } as const;
/** Segment lengths of the spectrum in s: the long one resolves the VLF band, and the short one needs two minutes. */
const [LONG_SEGMENT_S, SHORT_SEGMENT_S] = [256, 64];
/** Two minutes, less the intervals that the ends of a range cut off. */
const MIN_SPECTRUM_S = 115;
const SPECTRUM_TO_HZ = 0.5;
const MAX_POINCARE_POINTS = 1_000;

/** Measures of heart rate variability. Times are in ms, powers in ms². A measure that needs more data is null. */
export interface Hrv {
	readonly mean_rr: number;
	/** In beats per minute. */
	readonly mean_hr: number;
	readonly sdnn: number;
	readonly rmssd: number;
	/** In percent. */
	readonly pnn50: number;
	readonly vlf: number | null;
	readonly lf: number | null;
	readonly hf: number | null;
	readonly lf_hf: number | null;
	readonly sd1: number;
	readonly sd2: number;
	readonly dfa_alpha1: number | null;
}

/** The result of {@link analyseHrv}. */
export interface HrvAnalysis {
	/** Null if there is a `problem`. */
	readonly hrv: Hrv | null;
	readonly problem: HrvProblem | null;
	/** Number of analysed intervals, their total duration, and the number of gaps between them. */
	readonly intervals: number;
	readonly duration_s: number;
	readonly gaps: number;
	/** Shares from 0 to 1 of the beats that were left out, and of the abnormal ones among all; null without correction. */
	readonly corrected_share: number | null;
	readonly abnormal_share: number | null;
	/** Power density in ms²/Hz from 0 to 0.5 Hz. */
	readonly spectrum: { readonly step_hz: number; readonly density: number[] } | null;
	/** Up to 1 000 evenly spread pairs of an interval and its successor. */
	readonly poincare: [number, number][];
}

/**
 * Computes heart rate variability from the normal beats. Only the spectrum and DFA interpolate the others. No measure
 * relates intervals of different runs as neighbours.
 *
 * @param given runs of consecutive beat-to-beat intervals in ms, with a gap between each two runs
 */
export function analyseHrv(given: readonly (readonly number[])[], options: HrvOptions = {}): HrvAnalysis {
	const beats = normalBeats(given, options);
	const { problem } = beats;
	const isCorrected = options.correct !== false;
	const facts = {
		intervals: sum(beats.runs.map(({ rr }) => rr.length)),
		duration_s: beats.durationS,
		gaps: Math.max(0, beats.runs.length - 1),
		corrected_share: isCorrected ? beats.excludedShare : null,
		abnormal_share: isCorrected ? beats.abnormalShare : null,
	};
	if (problem !== null) return { hrv: null, problem, ...facts, spectrum: null, poincare: [] };

	const meanRr = sum(beats.intervals) / beats.intervals.length;
	const { detrend, timeDomainOnly } = options;
	const normals = beats.runs.map(({ normal, rr }) => (detrend ? detrended(rr, normal, meanRr) : normal));
	const all = detrend ? normals.flat().filter(Number.isFinite) : beats.intervals;
	const pairs = detrend ? pairsOf(normals) : beats.pairs;
	const runs = (timeDomainOnly ? [] : beats.runs)
		.map(({ normal, rr }) => interpolateBeats(rr, normal))
		.filter(({ length }) => length > 1);
	const differences = pairs.map(([first, next]) => next - first);
	const long = intervalSpectrum(runs, LONG_SEGMENT_S, LONG_SEGMENT_S, detrend);
	const spectrum = long ?? intervalSpectrum(runs, SHORT_SEGMENT_S, MIN_SPECTRUM_S, detrend);
	const [lf, hf] = spectrum
		? [bandPower(spectrum, ...BANDS.lf), bandPower(spectrum, ...BANDS.hf)]
		: [null, null];
	const pairStep = Math.ceil(pairs.length / MAX_POINCARE_POINTS);
	return {
		hrv: {
			mean_rr: meanRr,
			mean_hr: 60_000 / meanRr,
			sdnn: standardDeviation(all),
			rmssd: rmssdOf({ ...beats, pairs }),
			// The Task Force divides by the number of intervals. The margin keeps rounding errors from counting 50 ms.
			pnn50: (100 * differences.filter((each) => Math.abs(each) > 50.001).length) / all.length,
			vlf: long ? bandPower(long, ...BANDS.vlf) : null,
			lf,
			hf,
			lf_hf: lf !== null && hf ? lf / hf : null,
			sd1: standardDeviation(differences) / Math.SQRT2,
			sd2: standardDeviation(pairs.map(([first, next]) => first + next)) / Math.SQRT2,
			dfa_alpha1: shortTermDfa(detrend ? runs.map((rr) => detrended(rr, rr, meanRr)) : runs),
		},
		problem: null,
		...facts,
		spectrum: spectrum
			? {
					step_hz: spectrum.stepHz,
					density: [...spectrum.density.subarray(0, SPECTRUM_TO_HZ / spectrum.stepHz + 1)],
				}
			: null,
		poincare: pairs.filter((_, index) => index % pairStep === 0),
	};
}
