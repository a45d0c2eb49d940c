import type { BeatInterval } from "@sensocto/formats";
import type { Measurement, Report } from "@sensocto/protocol/schemas";
import { COHERENCE, type Coherence, heartCoherence, median } from "@sensocto/signals";
import { found, withheld } from "./measures.ts";
import type { Subject } from "./subjects.ts";

/** Maximum number of windows per phase. In a longer phase they are further apart. */
const MAX_WINDOWS = 60;
/** More intervals than a window can need. */
const MAX_WINDOW_BEATS = 300;

/** The range of the rates of a resonance test per minute, and the minimum number of rates. */
const TEST = { min: 4, max: 7, rates: 3 } as const;
/** A rate stands out if its swing is at least this multiple of the median swing of the other rates. */
const STANDS_OUT = 1.1;

/** The coherence results of one phase. */
export interface PhaseCoherence {
	readonly coherence: Measurement;
	readonly heart_swing: Measurement;
	/** The rate of the heart rhythm's main wave, per minute. */
	readonly peakRate?: number;
}

/** Averages the live coherence over a phase. It is withheld whenever the phase's `rmssd` is. */
export function phaseCoherence(beats: readonly BeatInterval[], rmssd: Measurement): PhaseCoherence {
	if (rmssd.problem !== null) return { coherence: rmssd, heart_swing: rmssd };
	const stepMs = Math.max(COHERENCE.stepMs, (beats.at(-1)!.to - beats[0]!.from) / MAX_WINDOWS);
	const windows: Coherence[] = [];
	let [first, failed, nextMs] = [0, 0, 0];
	for (const [index, { startsRun, to }] of beats.entries()) {
		if (startsRun) first = index;
		if (to < nextMs || to - beats[first]!.to < COHERENCE.windowMs) continue;
		nextMs = to + stepMs;
		const recent = beats.slice(Math.max(first, index - MAX_WINDOW_BEATS), index + 1);
		const result = heartCoherence(
			recent.map(({ value }) => value),
			recent.map(({ isAtypical, isExcluded }) => Boolean(isAtypical || isExcluded)),
		);
		if (typeof result !== "string") windows.push(result);
		else if (result !== "too_short") failed++;
	}
	if (windows.length <= failed) {
		const missing = withheld(failed > 0 ? "too_noisy" : "too_short");
		return { coherence: missing, heart_swing: missing };
	}
	const mean = (key: keyof Coherence): number =>
		windows.reduce((sum, each) => sum + each[key], 0) / windows.length;
	return {
		coherence: found(100 * mean("share")),
		heart_swing: found(mean("swing")),
		peakRate: 60 * median(windows.map(({ peakHz }) => peakHz)),
	};
}

/**
 * Returns the pacer rate with the largest heart rate swing, or undefined unless the session is a resonance test. A missing
 * swing withholds the result, because it could have been the largest.
 */
export function resonanceOf(
	{ is_running, phases }: Subject["outline"],
	results: readonly PhaseCoherence[],
): Report["people"][number]["resonance"] {
	const trials = phases.flatMap(({ pacer_rate: rate }, index) =>
		rate && rate.min === rate.max && rate.min >= TEST.min && rate.min <= TEST.max
			? { rate: rate.min, ...results[index]! }
			: [],
	);
	if (is_running || new Set(trials.map(({ rate }) => rate)).size < TEST.rates) return undefined;
	const problem = trials.map(({ heart_swing }) => heart_swing.problem).find((each) => each !== null);
	if (problem !== undefined) return { rate: null, problem };
	const best = trials.reduce((a, b) => (b.heart_swing.value! > a.heart_swing.value! ? b : a));
	const others = trials.filter(({ rate }) => rate !== best.rate).map(({ heart_swing }) => heart_swing.value!);
	// The swing says nothing about a rate that the heart did not follow. A bin of the spectrum is about 1 per minute wide.
	const follows = best.coherence.value! >= 100 * COHERENCE.medium && Math.abs(best.peakRate! - best.rate) < 1;
	const standsOut = follows && best.heart_swing.value! >= STANDS_OUT * median(others);
	return { rate: standsOut ? best.rate : null, problem: null };
}
