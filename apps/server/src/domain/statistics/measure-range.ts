import type { RangeSpectrum, RangeSummary } from "@sensocto/protocol/schemas";
import type { TimeRange } from "@sensocto/signals";
import { clipRanges } from "../../policy/grants.ts";
import { filterOf, type Minutes, type Signal } from "../reading/signal.ts";
import { spectrumOfRange } from "./range-spectrum.ts";
import { type Selection, summariseRange } from "./range-summary.ts";

/** A range of device time in ms, which includes both ends. */
interface RangeQuery extends TimeRange {
	readonly field?: string | undefined;
}

/** Returns the count, extremes and mean of the readable part of a range. */
export function readSummary(signal: Signal, query: RangeQuery): Promise<RangeSummary> {
	return measure(signal, query, async (summary) => summary);
}

/** Returns the power spectrum of the readable part of a range. */
export function readSpectrum(
	signal: Signal,
	query: RangeQuery,
	segment: number | undefined,
): Promise<RangeSpectrum> {
	return measure(signal, query, (summary, minutes, selection) =>
		spectrumOfRange(minutes, selection, summary, segment),
	);
}

/** Summarises the readable part of the requested range, and derives a result from it. */
async function measure<Result>(
	signal: Signal,
	{ field, from, to }: RangeQuery,
	derive: (summary: RangeSummary, minutes: Minutes, selection: Selection) => Promise<Result>,
): Promise<Result> {
	const parts = clipRanges(signal.readable, { from: Math.floor(from), to: Math.floor(to) });
	const selection = { from, to, parts };
	const result = await signal.minutes(field, async (minutes) =>
		derive(await summariseRange(minutes, selection), minutes, selection),
	);
	return { ...result, ...filterOf(signal) };
}
