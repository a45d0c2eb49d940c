import { evenRuns, MIN_EVEN_HZ } from "@sensocto/formats";
import { LIMITS, partitionPoint, SPECTRUM_LIMITS } from "@sensocto/protocol";
import type { RangeSummary } from "@sensocto/protocol/schemas";
import { Welford } from "@sensocto/signals";
import { GAP_INTERVALS, type Minutes, type Signal, type TimeRange } from "../reading/signal.ts";
import { type KnownSamples, knownSamples } from "./known-samples.ts";
import type { Selection } from "./range-summary.ts";

/** The range of a selection hardly ever ends on a sample, and its edge may fall into a longer interval than any within it. */
const EDGE_MARGIN = 1.5;

/** The samples of a selection, with the rate that their signal declares. */
export interface SelectedSamples extends KnownSamples, TimeRange {
	readonly declaredHz: number | null;
}

/** The rule by which the intervals of a selection are gaps. An interval's index is that of the sample which ends it. */
interface GapRule {
	/** Returns undefined for an interval that only its length can decide, such as one at an edge of the selection. */
	isGap(interval: TimeRange, index: number): boolean | undefined;
	/** The length above which such an interval is a gap, in ms. */
	readonly limitMs: number;
	/** Whether a value holds until the next sample. */
	readonly isHeld?: true;
}

/** Reads the samples for {@link detailsOfRange}, or returns null if they have expired or are too many. */
export async function selectSamples(
	minutes: Minutes,
	selection: Selection,
	{ count, exact }: RangeSummary,
): Promise<SelectedSamples | null> {
	if (!exact || count > SPECTRUM_LIMITS.maxSamples) return null;
	const { from, to } = selection;
	return { ...(await knownSamples(minutes, selection, count)), from, to, declaredHz: minutes.field.rateHz };
}

/**
 * Returns the standard deviation and the gaps of a selection. Any unknown value makes a gap.
 *
 * @param maxGapMs the longest interval of a slow or irregular signal that is not a gap. Without it, the history's gaps apply.
 */
export async function detailsOfRange(
	signal: Signal,
	samples: SelectedSamples,
	maxGapMs: number | undefined,
): Promise<RangeSummary["details"]> {
	const { times, unknownFrom, values } = samples;
	const spread = new Welford();
	for (const value of values) spread.push(value);
	const rule = evenRule(samples) ?? heldRule(maxGapMs) ?? (await historyRule(signal, samples));
	const details = { sd: spread.deviation ?? null, gaps: 0, gaps_ms: 0, max_step_ms: 0 };
	const add = (index: number, limitMs: number): boolean => {
		const interval = { from: times[index - 1] ?? samples.from, to: times[index] ?? samples.to };
		const isMissing = rule.isGap(interval, index) ?? interval.to - interval.from > limitMs;
		const unknownMs = unknownFrom.get(index);
		if (!isMissing && unknownMs === undefined) return false;
		details.gaps += 1;
		details.gaps_ms += interval.to - (rule.isHeld && !isMissing ? unknownMs! : interval.from);
		return true;
	};
	for (let index = 1; index < times.length; index++)
		if (!add(index, rule.limitMs))
			details.max_step_ms = Math.max(details.max_step_ms, times[index]! - times[index - 1]!);
	const edgeLimitMs = Math.max(rule.limitMs, EDGE_MARGIN * details.max_step_ms);
	for (const index of new Set([0, times.length])) add(index, edgeLimitMs);
	return details;
}

/** In an evenly sampled signal, even one lost sample is a gap, but jitter is not. */
function evenRule({ declaredHz, times }: SelectedSamples): GapRule | undefined {
	const even = times.length < SPECTRUM_LIMITS.minSamples ? null : evenRuns(times, declaredHz);
	if (even === null || even.rateHz < MIN_EVEN_HZ) return undefined;
	const starts = new Set(even.runs.map(({ from }) => from));
	return {
		limitMs: (GAP_INTERVALS * 1_000) / even.rateHz,
		isGap: (_, index) => (index === 0 || index === times.length ? undefined : starts.has(index)),
	};
}

function heldRule(limitMs: number | undefined): GapRule | undefined {
	return limitMs === undefined ? undefined : { limitMs, isHeld: true, isGap: () => undefined };
}

/** The history judges an interval by those around it, which a short selection does not have. */
async function historyRule(signal: Signal, { declaredHz, from, to }: SelectedSamples): Promise<GapRule> {
	const maxPoints = LIMITS.historyPoints;
	const overview = await signal.overview({ from: Math.floor(from), to: Math.floor(to) }, { maxPoints });
	const { dt, gaps, t0 } = await signal.neighbours(overview, { maxPoints, neighbours: true, outages: false });
	return {
		limitMs: declaredHz ? (GAP_INTERVALS * 1_000) / declaredHz : 0,
		isGap: (interval) => {
			const middleMs = (interval.from + interval.to) / 2;
			const gap = gaps[partitionPoint(gaps.length, (index) => gaps[index]!.to <= middleMs)];
			// The ends of a gap are whole milliseconds, and a selection may reach just beyond its outer samples.
			if (gap !== undefined && gap.from + 1 <= middleMs && middleMs <= gap.to - 1) return true;
			const isBetweenSamples = dt.length > 0 && t0 + dt[0]! <= middleMs && middleMs <= t0 + dt.at(-1)!;
			return isBetweenSamples ? false : undefined;
		},
	};
}
