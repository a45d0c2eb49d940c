import type { Pacing } from "@sensocto/protocol/schemas";
import { duration } from "../../text/duration.ts";
import { roundedText } from "../../text/number-text.ts";
import type { ProgressEntry } from "./progress-measures.ts";

/** Paces are alike if they differ by less than this, in breaths per minute. */
const SAME_PACE = 0.25;
/** Lengths are alike up to this factor. */
const SAME_LENGTH = 1.25;
/** A result that rests on less of the paced time is neither rated nor compared, in percent. */
export const MIN_MEASURED = 50;

/** A condition of a session that changes its results, whatever the person does. */
export type Condition = "pace" | "source" | "length";

/** Returns the conditions in which two sessions differ. */
export function differences(a: Pacing, b: Pacing): Condition[] {
	const lengths = [a.duration_s, b.duration_s];
	const found: Condition[] = [];
	if (!isSamePace(a.pacer_rate, b.pacer_rate)) found.push("pace");
	if (a.source !== b.source) found.push("source");
	if (Math.max(...lengths) > SAME_LENGTH * Math.min(...lengths)) found.push("length");
	return found;
}

function isSamePace(a: Pacing["pacer_rate"], b: Pacing["pacer_rate"]): boolean {
	if (a === null || b === null) return a === b;
	return Math.abs(a.min - b.min) < SAME_PACE && Math.abs(a.max - b.max) < SAME_PACE;
}

/** Whether a session's results describe its conditions. A person who ignored the pacer had another pace. */
export const isComparable = ({ following, measured_percent }: Pacing): boolean =>
	measured_percent >= MIN_MEASURED && following?.verdict !== "not_followed";

/** Returns the comparable sessions that have the pace, source and length of `reference`. */
export const likeSessions = (entries: readonly ProgressEntry[], reference: Pacing): ProgressEntry[] =>
	entries.filter(({ pacing }) => isComparable(pacing) && differences(pacing, reference).length === 0);

/** Returns the newest comparable session of each kind, newest first. `entries` are oldest first. */
export function kindsOf(entries: readonly ProgressEntry[]): ProgressEntry[] {
	const kinds: ProgressEntry[] = [];
	for (const entry of entries.toReversed())
		if (isComparable(entry.pacing) && likeSessions(kinds, entry.pacing).length === 0) kinds.push(entry);
	return kinds;
}

/** Describes a pacer's rate: "6 per minute". */
export function paceText(rate: Pacing["pacer_rate"] | undefined): string {
	if (!rate) return "Unknown pace";
	const [min, max] = [roundedText(rate.min, 1), roundedText(rate.max, 1)];
	return min === max ? `${min} per minute` : `${min} to ${max} per minute`;
}

/** Describes a session's pace, source and length. */
export function conditionsText({ duration_s, pacer_rate, source }: Pacing): string {
	const sources = { heart: "Pulse (strap or ECG)", pulse: "Pulse", breathing: "Breathing" };
	const sourceText = source === null ? "No data" : sources[source];
	return [paceText(pacer_rate), sourceText, duration(1_000 * duration_s)].join(" · ");
}

/** Returns the label of each changed condition. */
export const changeLabels = (): Record<Condition, string> => ({
	pace: "Pace changed",
	source: "Source changed",
	length: "Length changed",
});
