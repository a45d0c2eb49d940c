import type { ExportedSignal } from "@sensocto/formats";
import { beatRuns, measuredRateHz } from "@sensocto/formats";
import { roundTo } from "@sensocto/protocol";
import {
	analyseHrv,
	arePlausibleIntervals,
	type HrvAnalysis,
	type HrvOptions,
	normalIntervals,
	type TimeRange,
	type Waveform,
	WaveformIntervals,
} from "@sensocto/signals";
import { type BeatInterval, correctBeats, withCorrectedBeats } from "./correct-beats.ts";

/** The types of signal that give beats, from the best to the worst. */
export const BEAT_TYPES = ["ecg", "rr", "ppg"] as const;
/** Longest pause within a waveform, in ms. */
export const WAVEFORM_GAP_MS = 2_000;
/** Number of samples from which a sampling rate is measured. */
const RATE_SAMPLES = 5_000;

/** The beats of a stored signal. */
export interface Beats {
	/** In time order. */
	readonly intervals: readonly BeatInterval[];
	/** The times with samples, whether usable or not. */
	readonly recorded: readonly TimeRange[];
	/** The sampling rate of a waveform that is too slow for beat detection. */
	readonly tooSlowHz?: number | undefined;
}

/**
 * Reads the beats of an ECG, a pulse wave or RR intervals, with the owner's corrections.
 *
 * @param limit reading stops soon after this many intervals
 */
export async function readBeats(signal: ExportedSignal, limit = Number.POSITIVE_INFINITY): Promise<Beats> {
	const beats = await (signal.attributeType === "rr" ? storedBeats : detectBeats)(signal, limit);
	// A range with too many beats must stay above the limit, whatever its corrections leave of it.
	if (beats.intervals.length > limit) return beats;
	return { ...beats, intervals: correctBeats(beats.intervals, signal.corrections) };
}

/** Leaves out a sensor's other sources of beats if the owner has corrected one that still has samples. */
export async function preferCorrected(
	signals: readonly ExportedSignal[],
): Promise<readonly ExportedSignal[]> {
	const unused = new Set(
		signals.filter((signal) => BEAT_TYPES.some((type) => type === signal.attributeType)),
	);
	const count = unused.size;
	for (const signal of unused)
		if (signal.corrections?.length && (await hasSamples(signal))) unused.delete(signal);
	return unused.size === count ? signals : signals.filter((signal) => !unused.has(signal));
}

/** Returns whether a signal has a sample in its range, at the cost of reading one page. */
export async function hasSamples(signal: ExportedSignal): Promise<boolean> {
	for await (const _ of signal.read()) return true;
	return false;
}

/** Returns the corrected beats of any source as a signal of RR intervals. */
export function asIntervals(signal: ExportedSignal): ExportedSignal {
	if (signal.attributeType === "rr") return withCorrectedBeats(signal);
	async function* read() {
		const usable = (await readBeats(signal)).intervals.filter(({ isExcluded }) => !isExcluded);
		const column = (key: "to" | "value") => Float64Array.from(usable, (interval) => interval[key]);
		if (usable.length > 0) yield { times: column("to"), values: column("value") };
	}
	return { ...signal, attributeType: "rr", unit: "ms", corrections: [], read };
}

async function storedBeats(signal: ExportedSignal, limit: number): Promise<Beats> {
	const intervals = (await beatRuns(signal, limit)).flatMap((run) =>
		run.map(({ interval: value, time: to }, index) => ({
			from: to - value,
			to,
			value,
			startsRun: index === 0,
		})),
	);
	return { intervals, recorded: intervals };
}

async function detectBeats(signal: ExportedSignal, limit: number): Promise<Beats> {
	const waveform = signal.attributeType as Waveform;
	const recorded: TimeRange[] = [];
	let detector: WaveformIntervals | undefined;
	let tooSlowHz: number | undefined;
	for await (const { times, values } of signal.read()) {
		cover(recorded, times, WAVEFORM_GAP_MS);
		if (detector === undefined) {
			const rateHz = rateOf(times, signal.rateHz);
			if (WaveformIntervals.supports(rateHz, waveform))
				detector = new WaveformIntervals(rateHz, undefined, waveform);
			// One sample gives no rate.
			else if (rateHz > 0) tooSlowHz = rateHz;
		}
		detector?.push(times, values as Float64Array);
		if (detector && detector.runs.reduce((sum, { length }) => sum + length, 0) > limit) break;
	}
	if (detector === undefined) return { intervals: [], recorded, tooSlowHz };
	const { atypical, ends, runs, starts } = detector;
	const intervals = runs.flatMap((run, number) =>
		run.map((value, index) => ({
			from: ends[number]![index - 1] ?? starts[number]!,
			to: ends[number]![index]!,
			value,
			startsRun: index === 0,
			isAtypical: atypical[number]![index]!,
		})),
	);
	return { intervals, recorded };
}

/** Splits intervals at their gaps, with the flags of each run. */
function runsOf(intervals: readonly BeatInterval[]) {
	const [runs, atypical, excluded]: [number[][], boolean[][], boolean[][]] = [[], [], []];
	for (const { isAtypical = false, isExcluded = false, startsRun, value } of intervals) {
		if (startsRun || runs.length === 0) for (const list of [runs, atypical, excluded]) list.push([]);
		runs.at(-1)!.push(value);
		atypical.at(-1)!.push(isAtypical || isExcluded);
		excluded.at(-1)!.push(isExcluded);
	}
	return { runs, atypical, excluded };
}

/** Computes the heart rate variability of intervals from {@link readBeats}. */
export function analyseBeats(intervals: readonly BeatInterval[], options: HrvOptions = {}): HrvAnalysis {
	const { runs, ...flags } = runsOf(intervals);
	const analysis = analyseHrv(runs, { ...options, ...flags });
	if (options.correct === false || arePlausibleIntervals(intervals)) return analysis;
	return { ...analysis, hrv: null, problem: "implausible_intervals", spectrum: null, poincare: [] };
}

/** The beats of an analysis, by column. The interval that a beat ends is null after a gap. */
export interface BeatList {
	readonly time_ms: number[];
	readonly rr_ms: (number | null)[];
	readonly is_normal: boolean[];
}

/** Lists each beat, and whether {@link analyseBeats} uses its interval. */
export function listBeats(intervals: readonly BeatInterval[], options: HrvOptions): BeatList {
	const { runs, ...flags } = runsOf(intervals);
	const normal = normalIntervals(runs, { ...options, ...flags });
	const list: BeatList = { time_ms: [], rr_ms: [], is_normal: [] };
	const add = (timeMs: number, rrMs: number | null, isNormal: boolean): void => {
		list.time_ms.push(roundTo(timeMs, 2));
		list.rr_ms.push(rrMs && roundTo(rrMs, 2));
		list.is_normal.push(isNormal);
	};
	for (const [index, { from, startsRun, to, value }] of intervals.entries()) {
		if (startsRun || index === 0) add(from, null, false);
		add(to, value, normal[index]!);
	}
	return list;
}

/** Returns the sampling rate at the start of a page in Hz, or 0 if it is unknown. */
export const rateOf = (times: Float64Array, storedHz: number | null = null): number =>
	measuredRateHz(times.subarray(0, RATE_SAMPLES), storedHz) ?? 0;

/** Returns the total length of ranges. */
export const lengthOf = (ranges: readonly TimeRange[]): number =>
	ranges.reduce((sum, { from, to }) => sum + to - from, 0);

/** Extends `ranges` by these sample times. A pause above `gapMs` starts a new range. */
export function cover(ranges: TimeRange[], times: Float64Array, gapMs: number): void {
	let last = ranges.at(-1);
	for (let index = 0; index < times.length; index++) {
		const time = times[index]!;
		if (last === undefined || time - last.to > gapMs) {
			last = { from: time, to: time };
			ranges.push(last);
		}
		last.to = time;
	}
}
