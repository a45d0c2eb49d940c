import { BreathingEstimate, COHERENCE } from "@sensocto/signals";
import type { CoherenceWindow, PhaseCoherence } from "./coherence-results.ts";
import type { Span } from "./tracks.ts";

/** An estimate belongs to a window if both end within this time of each other, in ms. */
const NEAR_MS = 5_000;
/** An estimate within this many breaths per minute of a multiple of the main wave is a harmonic of that wave. */
const HARMONIC_TOLERANCE = 1.5;

/**
 * Returns the breaths per minute that the heart rhythm shows in each window of a phase, or NaN if it shows none.
 *
 * The heart's main wave is not enough. During fast breathing, the blood pressure drives a wave of about 6 per minute, which
 * would pass as following the pacer. The estimate of the breathing rate is less sensitive to that wave.
 */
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
		return { from: window.from, to: window.to, value: rateOf(window, estimate?.compute() ?? Number.NaN) };
	});
}

function rateOf({ peakHz, share }: CoherenceWindow, estimate: number): number {
	if (share < COHERENCE.medium) return estimate;
	const mainWave = 60 * peakHz;
	if (Number.isNaN(estimate)) return mainWave;
	// Uneven halves of a deep breath add harmonics, which the estimate can prefer.
	const multiple = Math.round(estimate / mainWave);
	const isHarmonic = multiple > 1 && Math.abs(estimate - multiple * mainWave) < HARMONIC_TOLERANCE;
	return isHarmonic && share >= COHERENCE.high ? mainWave : estimate;
}
