import { MIN_MEASURED_PERCENT } from "@sensocto/protocol";
import type { PacedResults, Pacing, ReportProblem } from "@sensocto/protocol/schemas";
import { interruptionFacts, isExplainedByPhone } from "./interruption-facts.ts";
import { problemTexts } from "./report-labels.ts";

/** Why a result is withheld or not rated, and what to try next time. */
export interface Advice {
	readonly reason: string;
	readonly tip: string;
}

/** Returns the advice for a practice with the pacer alone. */
export const unmeasuredAdvice = (): Advice => ({
	reason: "Nothing was measured.",
	tip: "For a result, choose what to measure under Options.",
});

/** Returns the advice for a missing result of the heartbeat. */
export function problemAdvice(problem: ReportProblem): Advice {
	if (problem === "no_data")
		return { reason: "Coherence needs the heartbeat.", tip: "To get it, measure your pulse." };
	if (problem === "too_short")
		return { reason: "The signal was too short.", tip: "Measure for at least two minutes." };
	const reason = problemTexts()[problem][1];
	if (["no_beats", "implausible_intervals", "low_sampling_rate"].includes(problem))
		return { reason, tip: "Try the camera or another chest strap." };
	return { reason, tip: "Sit still, and keep the sensor in place." };
}

/** Returns the most important advice for a paced practice. Undefined if its coherence needs none. */
export function adviceFor({ coherence }: PacedResults, pacing: Pacing): Advice | undefined {
	const { following, interruptions = [], measured_percent, source } = pacing;
	if (following?.verdict === "not_followed")
		return {
			reason: "Coherence is rated only at the pacer's rate.",
			tip: "Choose an easier rhythm under Options.",
		};
	if (coherence.problem === null && measured_percent >= MIN_MEASURED_PERCENT) return undefined;
	// The other reasons would blame the person for what their phone did.
	if (isExplainedByPhone(pacing)) {
		const longest = interruptions.toSorted((a, b) => b.seconds - a.seconds)[0]!;
		const tip =
			longest.cause === "slow"
				? "Close other apps, and turn off power saving."
				: "Keep this page open and the screen on.";
		return { reason: interruptionFacts([longest])[0]!.text, tip };
	}
	if (coherence.problem === null)
		return {
			reason: `Measured for only ${measured_percent} % of the time, which is too little to compare.`,
			tip: "Sit still, and keep the sensor in place.",
		};
	return source === null && coherence.problem === "no_data"
		? unmeasuredAdvice()
		: problemAdvice(coherence.problem);
}
