import type { SessionCondition } from "@sensocto/protocol";
import type { Pacing, Trends } from "@sensocto/protocol/schemas";
import { duration } from "../../text/duration.ts";
import { roundedText } from "../../text/number-text.ts";
import { trainedName } from "./feedback-measures.ts";

/** Describes a pacer's rate: "6 per minute". */
export function paceText(rate: Pacing["pacer_rate"] | undefined): string {
	if (!rate) return "Unknown pace";
	const [min, max] = [roundedText(rate.min, 1), roundedText(rate.max, 1)];
	return min === max ? `${min} per minute` : `${min} to ${max} per minute`;
}

/** Describes a session's pace or feedback, its source and length. */
export function conditionsText({
	duration_s,
	feedback,
	is_resting,
	pacer_rate,
	source,
}: Trends["conditions"]): string {
	if (feedback !== undefined)
		return [trainedName(feedback), feedback.channel ?? "No data", duration(1_000 * duration_s)].join(" · ");
	const sources = { heart: "Pulse (strap or ECG)", pulse: "Pulse", breathing: "Breathing" };
	const sourceText = source === null || source === "feedback" ? "No data" : sources[source];
	return [is_resting ? "At rest" : paceText(pacer_rate), sourceText, duration(1_000 * duration_s)].join(
		" · ",
	);
}

/** Returns the label of each changed condition. */
export const changeLabels = (): Record<SessionCondition, string> => ({
	feedback: "Feedback changed",
	pace: "Pace changed",
	source: "Source changed",
	length: "Length changed",
});
