import { SPECTRUM_LIMITS } from "@sensocto/protocol";
import type { RangeSpectrogram, RangeSpectrum, RangeSummary } from "@sensocto/protocol/schemas";
import type { TimeRange } from "@sensocto/signals";
import type { Work } from "../../infrastructure/heavy-work.ts";
import { clipRanges } from "../../policy/grants.ts";
import { filterOf, type Minutes, type Signal } from "../reading/signal.ts";
import { knownSamples, knownSlices } from "./known-samples.ts";
import { detailsOfRange, selectSamples } from "./range-details.ts";
import { meanOfRange } from "./range-mean.ts";
import { spectrogramOf } from "./range-spectrogram.ts";
import { problemOf, type SpectrumOptions, spectrumOfRange } from "./range-spectrum.ts";
import { type Selection, type SelectionTotals, summariseRange } from "./range-summary.ts";
import { defaultGapS, type Periods, ruleOfField } from "./sample-totals.ts";

/** A range in ms on the signal's clock, which includes both ends. */
interface RangeQuery extends TimeRange {
	readonly field?: string | undefined;
}

interface SummaryQuery extends RangeQuery {
	readonly details?: boolean | undefined;
	readonly max_gap_ms?: number | undefined;
}

/** Returns the count, extremes and mean of the readable part of a range, and on request its spread and gaps. */
export async function readSummary(signal: Signal, query: SummaryQuery): Promise<RangeSummary> {
	const { samples, ...result } = await measure(signal, query, async (totals, minutes, selection, rules) => ({
		...totals.summary,
		mean: await meanOfRange(minutes, selection, totals, { ...rules, readable: signal.readable }),
		samples: query.details ? await selectSamples(minutes, selection, totals.summary) : undefined,
	}));
	if (samples === undefined) return result;
	// The details may read the signal again, which must not wait for a connection while the snapshot holds one.
	return { ...result, details: samples && (await detailsOfRange(signal, samples, query.max_gap_ms)) };
}

/** Returns the power spectrum of the readable part of a range. */
export function readSpectrum(signal: Signal, query: RangeQuery & SpectrumOptions): Promise<RangeSpectrum> {
	return measure(signal, query, ({ summary }, minutes, selection) =>
		spectrumOfRange(minutes, selection, summary, query),
	);
}

/** Returns the spectrogram of the readable part of a range. */
export async function readSpectrogram(
	signal: Signal,
	query: RangeQuery & Pick<SpectrumOptions, "segment">,
	work: Work,
): Promise<RangeSpectrogram> {
	const { problem, ...samples } = await measure(signal, query, async ({ summary }, minutes, selection) => {
		const { count } = summary;
		const problem = problemOf(summary, query.segment, SPECTRUM_LIMITS.maxSpectrogramSamples);
		const slices =
			problem === undefined && count <= SPECTRUM_LIMITS.maxSamples
				? [await knownSamples(minutes, selection, count)]
				: knownSlices(signal, query.field, selection, count);
		return { count, problem, slices, declaredHz: minutes.field.rateHz };
	});
	// The slices of a long range are read after the snapshot, which holds a connection.
	const result = problem
		? { count: samples.count, problem, spectrogram: null }
		: await spectrogramOf(samples, query.segment, work);
	return { ...result, ...filterOf(signal) };
}

/** Summarises the readable part of the requested range, and derives a result from it. */
async function measure<Result>(
	signal: Signal,
	{ field, from, to }: RangeQuery,
	derive: (
		totals: SelectionTotals,
		minutes: Minutes,
		selection: Selection,
		rules: Omit<Periods, "edges">,
	) => Promise<Result>,
): Promise<Result> {
	const parts = clipRanges(signal.readable, { from: Math.floor(from), to: Math.floor(to) });
	const selection = { from, to, parts };
	const result = await signal.minutes(field, async (minutes) => {
		const rules = {
			maxGapMs: 1_000 * defaultGapS(minutes.field),
			ruleOf: ruleOfField(signal.attributeId, minutes.field),
		};
		return derive(await summariseRange(minutes, selection, rules), minutes, selection, rules);
	});
	return { ...result, ...filterOf(signal) };
}
