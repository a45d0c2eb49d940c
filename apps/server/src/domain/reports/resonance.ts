import { MIN_TESTED_RATES, MINUTE_MS } from "@sensocto/protocol";
import type { Measurement, Report } from "@sensocto/protocol/schemas";
import type { BeatInterval } from "@sensocto/results";
import { found, lengthOf, medianOverTime, type PhaseCoherence, type Span, withheld } from "@sensocto/results";
import { COHERENCE, fitWave, mean, median, normalIntervals } from "@sensocto/signals";
import { rhythmOfHeart } from "./breathing-rhythm.ts";
import type { Subject } from "./subjects.ts";

/** The range of the rates of a resonance test, per minute. */
const TEST = { min: 4, max: 7 } as const;
/**
 * The lead that a rate needs over the other rates: as a multiple of their median swing, and in standard errors. The
 * latter is Student's t for 5 %, corrected for choosing the largest of five swings.
 */
const MIN_LEAD = { ratio: 1.1, errors: 2.6 } as const;
/** The scatter is measured between blocks of this many breaths, in which this share of the time has normal beats. */
const BLOCK = { breaths: 2, minShare: 0.7 } as const;

/** The rates per minute at which the heart's own wave is sought. */
const OWN_RATE = { min: 3, max: 8.5, step: 0.05 } as const;
/** The share of a trial's windows in which the heart rhythm must show a rate. */
const MIN_RHYTHM_SHARE = 0.5;
/** A person's rate must make this share of the pacer's steps. One who keeps a single pace has tested nothing. */
const MIN_TRACKING = 0.4;

/** A person's results in one phase. */
interface PhaseResults extends PhaseCoherence {
	/** The measured breaths per minute. */
	readonly breaths?: readonly Span[];
}

/** A phase with a steady pacer. */
interface Trial extends PhaseResults {
	readonly rate: number;
}

/** Returns the pacer's rate in a phase that can be part of a resonance test. */
export function testedRateOf({ pacer_rate: rate }: Subject["outline"]["phases"][number]): number | undefined {
	return rate && rate.min === rate.max && rate.min >= TEST.min && rate.min <= TEST.max ? rate.min : undefined;
}

/** Whether a session has ended, and has enough steady pacer rates for a resonance test. */
export function isResonanceTest({ is_running, phases }: Subject["outline"]): boolean {
	return (
		!is_running && new Set(phases.flatMap((phase) => testedRateOf(phase) ?? [])).size >= MIN_TESTED_RATES
	);
}

/** Returns the pacer rate with the largest heart rate swing, or undefined unless the session is a resonance test. */
export function resonanceOf(
	outline: Subject["outline"],
	results: readonly PhaseResults[],
): Report["people"][number]["resonance"] {
	if (!isResonanceTest(outline)) return undefined;
	const trials = outline.phases.flatMap((phase, index) => {
		const rate = testedRateOf(phase);
		return rate === undefined ? [] : { rate, ...results[index]! };
	});
	const rates = ratesOf(trials);
	const measured = trials.filter(({ heart_swing }) => heart_swing.value !== null);
	const missing = trials.filter(({ rate }) => !ratesOf(measured).includes(rate));
	// Without a clear peak elsewhere, a missing swing could have been the peak.
	const unnamed = { rate: null, problem: missing[0]?.heart_swing.problem ?? null };
	if (ratesOf(measured).length < MIN_TESTED_RATES) return unnamed;

	const tracking = trackingOf(measured);
	if (tracking < MIN_TRACKING) return { rate: null, problem: null, ignored_steps: true };

	const best = measured.reduce((a, b) => (b.heart_swing.value! > a.heart_swing.value! ? b : a));
	const others = measured.filter(({ rate }) => rate !== best.rate);
	const position = rates.indexOf(best.rate);
	const lacksNeighbour = missing.some(({ rate }) => Math.abs(rates.indexOf(rate) - position) === 1);
	if (lacksNeighbour || Number.isNaN(tracking) || !followsPacer(best) || !standsOut(best, others))
		return unnamed;
	const named = { rate: best.rate, problem: null };
	if (position === 0) return { ...named, edge: "slowest" };
	return position === rates.length - 1 ? { ...named, edge: "fastest" } : named;
}

const ratesOf = (trials: readonly Trial[]): number[] =>
	[...new Set(trials.map(({ rate }) => rate))].sort((a, b) => a - b);

/** A bin of the spectrum is about 1 per minute wide. */
const followsPacer = ({ coherence, peakRate, rate }: Trial): boolean =>
	coherence.value! >= 100 * COHERENCE.medium && Math.abs(peakRate! - rate) < 1;

/** Returns the share of the pacer's steps that the person's own rate made (Theil-Sen slope), or NaN if that rate is unknown. */
function trackingOf(trials: readonly Trial[]): number {
	const points = trials.flatMap((trial) => {
		const { value } = ownRateOf(trial);
		return value === null ? [] : { pacer: trial.rate, own: value };
	});
	if (new Set(points.map(({ pacer }) => pacer)).size < MIN_TESTED_RATES) return Number.NaN;
	const slopes = points.flatMap((a) =>
		points.filter((b) => b.pacer > a.pacer).map((b) => (b.own - a.own) / (b.pacer - a.pacer)),
	);
	return median(slopes);
}

/** Returns the breaths per minute at which a person really breathed in a trial: measured, or else from the heart rhythm. */
export function ownRateOf(results: PhaseResults): Measurement {
	const { beats = [], breaths = [], coherence, windows = [] } = results;
	if (breaths.length > 0) return found(medianOverTime(breaths));
	if (coherence.value === null) return coherence;
	const rhythm = rhythmOfHeart(results).filter(({ value }) => !Number.isNaN(value));
	if (lengthOf(rhythm) < MIN_RHYTHM_SHARE * lengthOf(windows)) return withheld("no_rhythm");
	const roughRate = medianOverTime(rhythm);
	if (roughRate < OWN_RATE.min || roughRate > OWN_RATE.max) return found(roughRate);
	// The tested rates are half a bin of a window's spectrum apart, so the wave is fitted over the whole trial.
	const heartRates = normalHeartRates(beats);
	let best = { rate: roughRate, amplitude: 0 };
	for (let rate: number = OWN_RATE.min; rate <= OWN_RATE.max; rate += OWN_RATE.step) {
		const { amplitude } = fitWave(heartRates, rate / 60);
		if (amplitude > best.amplitude) best = { rate, amplitude };
	}
	return found(best.rate);
}

function normalHeartRates(beats: readonly BeatInterval[]): BeatInterval[] {
	const isNormal = normalIntervals([beats.map(({ value }) => value)], {});
	return beats
		.filter(({ isAtypical }, index) => isNormal[index] && !isAtypical)
		.map((beat) => ({ ...beat, value: MINUTE_MS / beat.value }));
}

/** Compares the lead of the best rate with the scatter of the person's swing within each rate. */
function standsOut(best: Trial, others: readonly Trial[]): boolean {
	const typical = median(others.map(({ heart_swing }) => heart_swing.value!));
	if (best.heart_swing.value! < MIN_LEAD.ratio * typical) return false;
	const groups = [best, ...others].map(blockSwings);
	const squares = groups.flatMap((swings) => swings.map((swing) => (swing - mean(swings)) ** 2));
	const variance = (mean(squares) * squares.length) / (squares.length - groups.length);
	const own = groups[0]!;
	const rest = groups.slice(1).flat();
	const standardError = Math.sqrt(variance / own.length + variance / rest.length);
	return mean(own) - mean(rest) > MIN_LEAD.errors * standardError;
}

/** Returns the heart rate's swing at the pacer's rate in each block of a trial, in beats per minute. */
function blockSwings({ beats = [], rate }: Trial): number[] {
	const blockMs = (BLOCK.breaths * MINUTE_MS) / rate;
	const heartRates = normalHeartRates(beats);
	const blocks = Map.groupBy(heartRates, ({ to }) => Math.floor((to - beats[0]!.from) / blockMs));
	return [...blocks.values()]
		.filter((block) => lengthOf(block) >= BLOCK.minShare * blockMs)
		.map((block) => 2 * fitWave(block, rate / 60).amplitude);
}
