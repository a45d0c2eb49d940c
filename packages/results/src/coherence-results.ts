import type { Measurement, ReportProblem } from "@sensocto/protocol/schemas";
import { COHERENCE, type Coherence, coherenceAcrossGaps, median, type TimeRange } from "@sensocto/signals";
import type { BeatInterval } from "./correct-beats.ts";
import { found, withheld } from "./measures.ts";
import { lengthOf } from "./read-beats.ts";

/** Maximum number of windows per phase. In a longer phase they are further apart. */
const MAX_WINDOWS = 60;
/** More intervals than a window can need. */
const MAX_WINDOW_BEATS = 300;
/** A window ends with a beat, and so at most this much later than its step, in ms. */
const MAX_INTERVAL_MS = 2_000;

/** The coherence of 64 s that end at `endMs`. Its range is the step around their middle, so that ranges do not overlap. */
export interface CoherenceWindow extends Coherence, TimeRange {
	readonly endMs: number;
}

/** The coherence results of one phase. */
export interface PhaseCoherence {
	readonly coherence: Measurement;
	readonly heart_swing: Measurement;
	/** The rate of the heart rhythm's main wave, per minute. */
	readonly peakRate?: number;
	/** The intervals from which the results come. Excluded ones count as atypical. */
	readonly beats?: readonly BeatInterval[];
	/** The windows that have a coherence, in time order. */
	readonly windows?: readonly CoherenceWindow[];
	/** The time with beats that these windows represent, in ms. */
	readonly coveredMs?: number;
}

/** Averages the live coherence over a phase. It is withheld whenever the phase's `sdnn` is. */
export function phaseCoherence(given: readonly BeatInterval[], sdnn: Measurement): PhaseCoherence {
	if (sdnn.problem !== null) return { coherence: sdnn, heart_swing: sdnn };
	const beats = given.map((beat) => (beat.isExcluded ? { ...beat, isAtypical: true } : beat));
	const stepMs = Math.max(COHERENCE.stepMs, (beats.at(-1)!.to - beats[0]!.from) / MAX_WINDOWS);
	const tried: { readonly endMs: number; readonly result?: Coherence }[] = [];
	const failed = { noise: 0, gaps: 0 };
	let [first, nextMs] = [0, 0];
	for (const [index, { from, startsRun, to }] of beats.entries()) {
		// A run without a gap before it follows a pause that was cut out, so the rhythm does not continue.
		if (startsRun && index > 0 && from <= beats[index - 1]!.to) first = index;
		if (to < nextMs || to - beats[first]!.to < COHERENCE.windowMs) continue;
		nextMs = to + stepMs;
		const recent = beats.slice(Math.max(first, index - MAX_WINDOW_BEATS), index + 1);
		const result = coherenceAcrossGaps(recent);
		tried.push(typeof result === "string" ? { endMs: to } : { endMs: to, result });
		if (result === "too_many_gaps") failed.gaps++;
		else if (typeof result === "string" && result !== "too_short") failed.noise++;
	}
	const windows = tried.flatMap(({ endMs, result }, index): CoherenceWindow[] => {
		if (result === undefined) return [];
		const from = endMs - COHERENCE.windowMs / 2 - stepMs / 2;
		const untilNextMs = (tried[index + 1]?.endMs ?? Number.POSITIVE_INFINITY) - endMs;
		return [{ ...result, endMs, from, to: from + Math.min(untilNextMs, stepMs + MAX_INTERVAL_MS) }];
	});
	if (windows.length <= failed.noise) {
		const missing = withheld(mainCause(failed));
		return { coherence: missing, heart_swing: missing };
	}
	const mean = (key: keyof Coherence): number =>
		windows.reduce((sum, each) => sum + each[key], 0) / windows.length;
	return {
		coherence: found(100 * mean("share")),
		heart_swing: found(mean("swing")),
		peakRate: 60 * median(windows.map(({ peakHz }) => peakHz)),
		beats,
		windows,
		coveredMs: coveredMsOf(beats, windows, stepMs),
	};
}

/** A window also stands for the step after it, because the windows of a long phase are only a sample. */
function coveredMsOf(
	beats: readonly BeatInterval[],
	windows: readonly CoherenceWindow[],
	stepMs: number,
): number {
	const reachMs = stepMs + MAX_INTERVAL_MS;
	const isCovered = ({ to }: BeatInterval): boolean =>
		windows.some(({ endMs }) => to > endMs - COHERENCE.windowMs - MAX_INTERVAL_MS && to <= endMs + reachMs);
	return lengthOf(beats.filter(isCovered));
}

function mainCause({ gaps, noise }: { gaps: number; noise: number }): ReportProblem {
	if (gaps > noise) return "too_many_gaps";
	return noise > 0 ? "too_noisy" : "too_short";
}
