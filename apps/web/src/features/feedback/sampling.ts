import type { FeedbackInput } from "@sensocto/formulas";

/** A slower signal may consist of events, such as heartbeats, and is not treated as evenly sampled. In Hz. */
const MIN_EVEN_HZ = 5;

/** The silence that is a gap, in s. A chest strap sends its ECG in packets of 0.56 s. */
const GAP_S = { even: 0.75, slow: 5 } as const;

/** Returns how a feedback treats a signal whose samples are this far apart. */
export function samplingOf(intervalMs: number, unit: string | null): FeedbackInput {
	const rateHz = Number((1_000 / intervalMs).toPrecision(5));
	if (rateHz >= MIN_EVEN_HZ) return { rateHz, maxGapS: GAP_S.even, unit };
	return { rateHz: null, maxGapS: Math.max(GAP_S.slow, 3 / rateHz), unit };
}
