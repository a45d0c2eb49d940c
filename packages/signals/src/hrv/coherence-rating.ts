import { COHERENCE, type Coherence } from "./coherence.ts";

/** A rate follows the pacer if it is this near: in breaths per minute, or as a fraction of the pacer's rate. */
const TOLERANCE = { perMinute: 1, fraction: 0.15 } as const;
/** If the pacer's rates differ by more, a rate between them does not show that a person followed it. */
const MAX_PACER_SPREAD = 2;
/** Below this rate, the heart can make several waves per breath. */
const ONE_WAVE_FROM = 4.5;
/** An estimate within this many breaths per minute of a multiple of the main wave is a harmonic of that wave. */
const HARMONIC_TOLERANCE = 1.5;

/** Whether a person breathed at the pacer's rate. */
export type PacerVerdict = "followed" | "partly" | "not_followed" | "unclear";

/** The levels of coherence. */
export type CoherenceLevel = "low" | "medium" | "high";

/**
 * Rates a coherence, live and in reports. Any even breath gives a high share, so "high" requires following the pacer.
 *
 * @param share from 0 to 1
 * @returns null if the coherence gets no level
 */
export function coherenceLevel(share: number, verdict: PacerVerdict | "no_pacer"): CoherenceLevel | null {
	if (verdict === "not_followed") return null;
	if (share < COHERENCE.medium) return "low";
	if (share < COHERENCE.high) return "medium";
	return verdict === "followed" || verdict === "no_pacer" ? "high" : null;
}

/**
 * Compares a breathing rate with the range of a pacer's rates, all per minute.
 *
 * @param rate NaN if it is unknown
 * @param basis whether the rate was measured, or comes from {@link breathingRateOfHeart}
 */
export function pacerVerdict(
	rate: number,
	{ max, min }: { readonly min: number; readonly max: number },
	basis: "breathing" | "heart",
): Exclude<PacerVerdict, "partly"> {
	if (Number.isNaN(rate)) return "unclear";
	const toleranceAt = (pacer: number): number => Math.max(TOLERANCE.perMinute, TOLERANCE.fraction * pacer);
	if (rate >= min - toleranceAt(min) && rate <= max + toleranceAt(max))
		return max - min > MAX_PACER_SPREAD ? "unclear" : "followed";
	const mayBeHarmonic = basis === "heart" && min < ONE_WAVE_FROM && rate > max && rate < 2.5 * max;
	return mayBeHarmonic ? "unclear" : "not_followed";
}

/**
 * Returns the breaths per minute that one window of the heart rhythm shows, or NaN if it shows none.
 *
 * The heart's main wave is not enough. During fast breathing, the blood pressure drives a wave of about 6 per minute, which
 * would pass as following the pacer. The estimate of the breathing rate is less sensitive to that wave.
 *
 * @param estimate the result of `BreathingEstimate` for the same window, or NaN
 */
export function breathingRateOfHeart({ peakHz, share }: Coherence, estimate: number): number {
	if (share < COHERENCE.medium) return estimate;
	const mainWave = 60 * peakHz;
	if (Number.isNaN(estimate)) return mainWave;
	// Uneven halves of a deep breath add harmonics, which the estimate can prefer.
	const multiple = Math.round(estimate / mainWave);
	const isHarmonic = multiple > 1 && Math.abs(estimate - multiple * mainWave) < HARMONIC_TOLERANCE;
	return isHarmonic && share >= COHERENCE.high ? mainWave : estimate;
}
