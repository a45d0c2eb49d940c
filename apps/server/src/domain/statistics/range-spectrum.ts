import { type EvenRuns, evenRate, evenRuns, type Run, withEvenTimes } from "@sensocto/formats";
import { SPECTRUM_LIMITS } from "@sensocto/protocol";
import type { RangeSpectrum, RangeSummary } from "@sensocto/protocol/schemas";
import { powerSpectrum } from "@sensocto/signals";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import type { Field, Minutes } from "../reading/signal.ts";
import { knownSamples } from "./known-samples.ts";
import type { Selection } from "./range-summary.ts";

/** Without a choice, a longer selection gets more segments to average instead of longer ones. */
const MAX_DEFAULT_SEGMENT = 8_192;

type Problem = NonNullable<RangeSpectrum["problem"]>;

/** The choices for a spectrum. */
export interface SpectrumOptions {
	/** Samples per segment, a power of two. */
	readonly segment?: number | undefined;
	/** Whether to use the segments between gaps, instead of withholding the spectrum. */
	readonly between_gaps?: boolean | undefined;
}

/** Returns the reason why the samples of a summary can have no spectrum, if there is one. */
export function problemOf(
	{ count, exact, max, min }: RangeSummary,
	segment = 0,
	maxSamples: number = SPECTRUM_LIMITS.maxSamples,
): Problem | undefined {
	if (!exact) return "expired";
	if (count > maxSamples) return "too_many_samples";
	if (count < Math.max(SPECTRUM_LIMITS.minSamples, segment)) return "too_few_samples";
	return min === max ? "constant" : undefined;
}

/**
 * Computes the spectrum of a selection's raw samples by Welch's method, or returns the reason why it has none.
 *
 * @param summary The selection's summary, from the same snapshot.
 */
export async function spectrumOfRange(
	minutes: Minutes,
	selection: Selection,
	summary: RangeSummary,
	options: SpectrumOptions,
): Promise<RangeSpectrum> {
	const { count } = summary;
	const withheld = (problem: Problem): RangeSpectrum => ({ count, problem, spectrum: null });
	const problem = problemOf(summary, options.segment);
	if (problem !== undefined) return withheld(problem);
	const { times, values } = await knownSamples(minutes, selection, count);
	const even = options.between_gaps
		? (evenRuns(times, minutes.field.rateHz) ?? "irregular")
		: await oneRun(times, minutes.field);
	if (typeof even === "string") return withheld(even);
	const segment = options.segment ?? fittingSegment(even.runs, Math.min(MAX_DEFAULT_SEGMENT, count / 2));
	const runs = even.runs.filter(({ from, to }) => to - from >= segment);
	if (runs.length === 0) return withheld("gaps");
	const density = await meanDensity(values, segmentStarts(runs, segment), even.rateHz, segment);
	let peak = 1;
	for (let bin = 2; bin < density.length; bin++) if (density[bin]! > density[peak]!) peak = bin;
	const stepHz = even.rateHz / segment;
	const spectrum = { rate_hz: even.rateHz, segment, step_hz: stepHz, peak_hz: peak * stepHz, density };
	if (!options.between_gaps) return { count, problem: null, spectrum };
	return {
		count,
		problem: null,
		spectrum: { ...spectrum, gaps: even.runs.length - 1, used: samplesOf(runs) },
	};
}

const samplesOf = (runs: readonly Run[]): number => runs.reduce((sum, { from, to }) => sum + to - from, 0);

/** Returns the longest segment up to a length that fits into the runs of at least half of the samples. */
export function fittingSegment(runs: readonly Run[], maxLength: number): number {
	const fits = (length: number): boolean =>
		length <= maxLength &&
		samplesOf(runs.filter(({ from, to }) => to - from >= length)) >= samplesOf(runs) / 2;
	return SPECTRUM_LIMITS.segments.findLast(fits) ?? SPECTRUM_LIMITS.segments[0];
}

/** Returns the index of the first sample of each half-overlapping segment. No segment crosses a gap. */
export function segmentStarts(runs: readonly Run[], segment: number): number[] {
	const starts: number[] = [];
	for (const { from, to } of runs)
		for (let start = from; start + segment <= to; start += segment / 2) starts.push(start);
	return starts;
}

/** Averages the segments one by one, so that other work can run between them. */
async function meanDensity(
	values: Float64Array,
	starts: readonly number[],
	rateHz: number,
	segment: number,
): Promise<number[]> {
	const sums = new Float64Array(segment / 2 + 1);
	for (const from of starts) {
		await yieldIfBusy();
		const { density } = powerSpectrum(values.subarray(from, from + segment), rateHz, segment)!;
		for (let bin = 0; bin < sums.length; bin++) sums[bin]! += density[bin]!;
	}
	return Array.from(sums, (sum) => sum / starts.length);
}

/** Requires that no sample is missing. A waveform that was stamped in packets gets even times, as in other analyses. */
async function oneRun(
	times: Float64Array,
	{ rateHz, type }: Field,
): Promise<EvenRuns | "gaps" | "irregular"> {
	async function* pages(): AsyncGenerator<{ times: Float64Array }> {
		yield { times };
	}
	const even = type.waveform ? withEvenTimes(pages(), rateHz) : pages();
	const rate = evenRate((await even.next()).value.times, rateHz);
	return typeof rate === "string" ? rate : { rateHz: rate, runs: [{ from: 0, to: times.length }] };
}
