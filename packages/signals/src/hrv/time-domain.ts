import { type ClassifiedRun, classifyBeats } from "./classify-beats.ts";

/** Shorter runs are ignored, because artefacts cannot be recognised in them. */
const MIN_RUN_INTERVALS = 5;
const MIN_DURATION_S = 30;
/**
 * Limits on the share of abnormal beats, and of all beats that are left out. Abnormal beats come with others that are
 * too subtle to be found: on MIT-BIH, most results with 4 to 5 % of them were wrong.
 */
const MAX_SHARE = { abnormal: 0.04, excluded: 0.2 } as const;
/** Above this share of abnormal beats, the rhythm itself is irregular. */
const IRREGULAR_SHARE = 0.15;

/** Why heart rate variability is withheld; docs/analysis.md describes each reason. */
export type HrvProblem =
	"too_short" | "too_many_artefacts" | "irregular_rhythm" | "no_heartbeat" | "implausible_intervals";

/** How the intervals are analysed. */
export interface HrvOptions {
	/** Whether abnormal beats are left out, and too many of them withhold the result. Default: true. */
	readonly correct?: boolean;
	/** For each interval, whether it starts or ends with a beat of atypical shape. */
	readonly atypical?: readonly (readonly boolean[])[];
	/** For each interval, whether it is left out although `correct` is false. */
	readonly excluded?: readonly (readonly boolean[])[];
	/** Duration of the waveform in which the beats were detected, in s. */
	readonly recordedS?: number;
	/** Whether slow trends are removed by smoothness priors. The mean interval and the verdict do not change. */
	readonly detrend?: boolean;
	/** Whether the spectrum and DFA are left out, which saves time. */
	readonly timeDomainOnly?: boolean;
}

/** The normal intervals of a recording, and the verdict on it. */
export interface NormalBeats {
	readonly runs: readonly (ClassifiedRun & { readonly rr: readonly number[] })[];
	readonly intervals: number[];
	/** Pairs of consecutive normal intervals. */
	readonly pairs: [number, number][];
	readonly durationS: number;
	readonly abnormalShare: number;
	readonly excludedShare: number;
	readonly problem: HrvProblem | null;
}

function classify(
	rr: readonly number[],
	run: number,
	{ atypical, correct = true, excluded }: HrvOptions,
): ClassifiedRun {
	if (correct) return classifyBeats(rr, atypical?.[run]);
	const normal = rr.map((interval, index) => (excluded?.[run]?.[index] ? Number.NaN : interval));
	return { normal, abnormal: 0, uncertain: 0 };
}

/** Returns whether the measures use each interval of these runs. */
export const normalIntervals = (runs: readonly (readonly number[])[], options: HrvOptions): boolean[] =>
	runs.flatMap((rr, run) =>
		rr.length < MIN_RUN_INTERVALS
			? rr.map(() => false)
			: classify(rr, run, options).normal.map(Number.isFinite),
	);

/** Classifies runs of consecutive intervals in ms, and decides whether their variability can be reported. */
export function normalBeats(given: readonly (readonly number[])[], options: HrvOptions): NormalBeats {
	const { recordedS = 0 } = options;
	const runs = given.flatMap((rr, run) =>
		rr.length < MIN_RUN_INTERVALS ? [] : { rr, ...classify(rr, run, options) },
	);
	const count = Math.max(1, sum(runs.map(({ rr }) => rr.length)));
	const durationS = sum(runs.map(({ rr }) => sum(rr))) / 1_000;
	const abnormalShare = sum(runs.map(({ abnormal }) => abnormal)) / count;
	const excludedShare = abnormalShare + sum(runs.map(({ uncertain }) => uncertain)) / count;
	const intervals: number[] = [];
	for (const { normal } of runs)
		for (const value of normal) if (Number.isFinite(value)) intervals.push(value);
	const pairs = pairsOf(runs.map(({ normal }) => normal));
	let problem: HrvProblem | null = null;
	if (durationS < MIN_DURATION_S)
		problem = durationS === 0 && recordedS >= MIN_DURATION_S ? "no_heartbeat" : "too_short";
	else if (abnormalShare > IRREGULAR_SHARE) problem = "irregular_rhythm";
	else if (abnormalShare > MAX_SHARE.abnormal || excludedShare > MAX_SHARE.excluded)
		problem = "too_many_artefacts";
	else if (pairs.length < MIN_RUN_INTERVALS) problem = "too_short";
	return { runs, intervals, pairs, durationS, abnormalShare, excludedShare, problem };
}

/** Returns each interval with its successor, unless one of them is NaN. */
export function pairsOf(runs: readonly (readonly number[])[]): [number, number][] {
	const pairs: [number, number][] = [];
	for (const run of runs)
		for (let j = 1; j < run.length; j++)
			if (!Number.isNaN(run[j - 1]! + run[j]!)) pairs.push([run[j - 1]!, run[j]!]);
	return pairs;
}

export function sum(values: ArrayLike<number>): number {
	let total = 0;
	for (let index = 0; index < values.length; index++) total += values[index]!;
	return total;
}

/** Returns the root mean square of the differences within the pairs. */
export const rmssdOf = ({ pairs }: NormalBeats): number =>
	Math.sqrt(sum(pairs.map(([first, next]) => (next - first) ** 2)) / pairs.length);

export function standardDeviation(values: readonly number[]): number {
	const mean = sum(values) / values.length;
	return Math.sqrt(sum(values.map((value) => (value - mean) ** 2)) / (values.length - 1));
}
