import type { PhaseCoherence, Span } from "@sensocto/results";
import { BreathingEstimate, breathingRateOfHeart } from "@sensocto/signals";

/** An estimate belongs to a window if both end within this time of each other, in ms. */
const NEAR_MS = 5_000;

/** Returns the breaths per minute that the heart rhythm shows in each window of a phase, or NaN if it shows none. */
export function rhythmOfHeart({ beats = [], windows = [] }: PhaseCoherence): Span[] {
	const estimator = new BreathingEstimate();
	const estimates = beats
		.filter(({ isExcluded }) => !isExcluded)
		.flatMap(({ to, value }) => {
			const compute = estimator.pushDeferred({ timeMs: to, lengthMs: value });
			return compute === undefined ? [] : { to, compute };
		});
	return windows.map((window) => {
		const estimate = estimates.find(({ to }) => Math.abs(to - window.endMs) <= NEAR_MS);
		const value = breathingRateOfHeart(window, estimate?.compute() ?? Number.NaN);
		return { from: window.from, to: window.to, value };
	});
}
