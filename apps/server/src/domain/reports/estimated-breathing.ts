import type { Measurement, Measures } from "@sensocto/protocol/schemas";
import type { BeatInterval } from "@sensocto/results";
import { found, withheld } from "@sensocto/results";
import { BreathingEstimate, median } from "@sensocto/signals";

/** Share of a phase's windows that must have a clear rhythm. */
const MIN_CLEAR_SHARE = 0.5;

interface Phase {
	readonly beats: readonly BeatInterval[];
	readonly measures: Measures;
}

/** Estimates the breathing rate of each phase from its beats. Returns undefined if that fills no gap in the measured rates. */
export function estimatedBreathing(phases: readonly Phase[]): Measurement[] | undefined {
	const isMissing = phases.map(({ measures }) => measures.breathing_rate.value === null);
	if (!isMissing.includes(true)) return undefined;
	const rates = phases.map(estimateOf);
	return rates.some(({ value }, index) => value !== null && isMissing[index]) ? rates : undefined;
}

function estimateOf({ beats, measures }: Phase): Measurement {
	const estimate = new BreathingEstimate();
	const rates = beats
		.filter(({ isExcluded }) => !isExcluded)
		.flatMap(({ to, value }) => estimate.push({ timeMs: to, lengthMs: value }) ?? []);
	if (rates.length === 0) return withheld(measures.rmssd.problem ?? "too_short");
	const clear = rates.filter(Number.isFinite);
	return clear.length < MIN_CLEAR_SHARE * rates.length ? withheld("no_rhythm") : found(median(clear));
}
