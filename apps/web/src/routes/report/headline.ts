import { isComparable, MIN_MEASURED_PERCENT } from "@sensocto/protocol";
import type { Following, PacedResults, Pacing } from "@sensocto/protocol/schemas";
import { type CoherenceLevel, coherenceLevel } from "@sensocto/signals";
import {
	levelText,
	otherPaceTitle,
	type ProgressMeasure,
	progressMeasures,
} from "../../features/practice/progress-measures.ts";
import { roundedText } from "../../text/number-text.ts";

/** A statement about how a result came about. */
export interface Fact {
	readonly tone: "good" | "neutral" | "warning";
	readonly text: string;
	/** The same in a few words, for a row of a group's list. */
	readonly short: string;
}

/** One person's main result. */
export interface Headline {
	readonly measure: ProgressMeasure;
	readonly value: number;
	readonly title: string;
	readonly following: Fact | undefined;
	readonly measured: Fact;
}

/**
 * Returns the main result of a person's paced phases, or undefined if nothing was measured. A fast, even breath gives a
 * high coherence too, so the result of a person who ignored the pacer is their breathing rate.
 */
export function headlineOf(results: PacedResults, pacing: Pacing): Headline | undefined {
	const { following, pacer_rate } = pacing;
	const facts = { following: followingFact(pacing), measured: measuredFact(pacing.measured_percent) };
	if (following?.verdict === "not_followed") {
		const breathing = progressMeasures().find(({ key }) => key === "breathing_rate")!;
		const measure =
			following.basis === "heart" ? { ...breathing, title: "Estimated breathing rate" } : breathing;
		return { measure, value: following.rate!, title: otherPaceTitle(following.rate!, pacer_rate!), ...facts };
	}
	// A phone on the belly measures no heartbeat, so breathing can be the main result.
	const measure = progressMeasures().find(({ key }) => results[key].value !== null);
	if (measure === undefined) return undefined;
	const value = results[measure.key].value!;
	const level = measure.key === "coherence" ? levelOf(value, pacing) : null;
	const title = level === null ? measure.title : [measure.title, levelText(level)].join(": ");
	return { measure, value, title, ...facts };
}

/** Early versions did not store the pacer's rate. */
function levelOf(percent: number, pacing: Pacing): CoherenceLevel | null {
	if (!isComparable(pacing)) return null;
	const verdict = pacing.pacer_rate === null ? "no_pacer" : (pacing.following?.verdict ?? "unclear");
	return coherenceLevel(percent / 100, verdict);
}

function measuredFact(percent: number): Fact {
	const short = `${percent} % measured`;
	if (percent >= MIN_MEASURED_PERCENT)
		return { tone: "neutral", text: `Measured for ${percent} % of the paced time.`, short };
	const text = `Measured for only ${percent} % of the paced time, which is too little to rate or compare.`;
	return { tone: "warning", text, short };
}

/** States whether a person followed the pacer. Undefined if the pacer's rate is unknown. */
export function followingFact({ following, pacer_rate }: Pacing): Fact | undefined {
	if (pacer_rate === null) return undefined;
	if (following === null || following.verdict === "unclear")
		return {
			tone: "neutral",
			text: "The signal does not show whether the breathing followed the pacer.",
			short: "Pace unclear",
		};
	if (following.verdict === "not_followed")
		return {
			tone: "warning",
			text: otherPaceText(following),
			short: otherPaceTitle(following.rate!, pacer_rate),
		};
	const { basis, percent, verdict } = following;
	const text =
		basis === "breathing"
			? `The breathing followed the pacer for ${percent} % of the measured time.`
			: `The heart rhythm followed the pacer for ${percent} % of the measured time.`;
	if (verdict === "followed") return { tone: "good", text, short: "Followed the pacer" };
	return { tone: "neutral", text, short: "Partly followed the pacer" };
}

function otherPaceText({ basis, rate }: Following): string {
	const shown = roundedText(rate!, 1);
	return basis === "breathing"
		? `The breathing did not follow the pacer. It was mostly at ${shown} breaths per minute.`
		: `The heart rhythm did not follow the pacer. It suggests ${shown} breaths per minute.`;
}
