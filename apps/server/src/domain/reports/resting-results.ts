import type { PacedResults, ProgressEntry } from "@sensocto/protocol/schemas";
import { activeMsOf, meanResults } from "@sensocto/results";
import { type MeasuredPhase, sourceOf } from "./pacing.ts";

/** Returns a person's results in a resting reading, in the form that Progress has for a paced session. */
export function restingResults(
	measured: readonly MeasuredPhase[],
	byPhase: readonly PacedResults[],
): Pick<ProgressEntry, "pacing" | "results"> {
	const results = meanResults(measured.map(({ phase }, index) => ({ phase, results: byPhase[index]! })));
	const activeMs = measured.reduce((sum, { phase }) => sum + activeMsOf(phase), 0);
	const heartMs = measured
		.filter(({ measures }) => measures.heart_rate.value !== null)
		.reduce((sum, { heartRateMs }) => sum + heartRateMs, 0);
	return {
		results,
		pacing: {
			is_resting: true,
			pacer_rate: null,
			duration_s: Math.round(activeMs / 1_000),
			source: sourceOf(measured, results),
			measured_percent: Math.min(100, Math.round((100 * heartMs) / Math.max(1, activeMs))),
			following: null,
		},
	};
}
