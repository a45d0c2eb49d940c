import type { Pacing, ProgressEntry } from "./schemas/responses/report-responses.ts";
import { trainingKey } from "./session-feedback.ts";
import { DAY_MS } from "./time-units.ts";

/** Number of weeks with a value that a trend needs. */
export const MIN_TREND_WEEKS = 4;
/** An older result does not describe a person now, in ms. */
export const CURRENT_RESULT_MS = 14 * DAY_MS;
/** Maximum number of people whose progress one request summarises. */
export const MAX_SUMMARIES = 50;
/** Paces are alike if they differ by less than this, in breaths per minute. */
const SAME_PACE = 0.25;
/** Lengths are alike up to this factor. In a real course, 5 and 20 minutes differ by 2 points of coherence. */
const SAME_LENGTH = 4;
/** A result that rests on less of the paced time is neither rated nor compared, in percent. */
export const MIN_MEASURED_PERCENT = 50;

/** A condition of a session that changes its results, whatever the person does. */
export type SessionCondition = "feedback" | "pace" | "source" | "length";

/** Returns the conditions in which two sessions differ. */
export function differingConditions(a: Pacing, b: Pacing): SessionCondition[] {
	const lengths = [a.duration_s, b.duration_s];
	const found: SessionCondition[] = [];
	if ((a.feedback && trainingKey(a.feedback)) !== (b.feedback && trainingKey(b.feedback)))
		found.push("feedback");
	if (!isSamePace(a.pacer_rate, b.pacer_rate)) found.push("pace");
	if (a.source !== b.source || !isSameChannel(a.feedback, b.feedback)) found.push("source");
	if (Math.max(...lengths) > SAME_LENGTH * Math.min(...lengths)) found.push("length");
	return found;
}

const isSameChannel = (a: Pacing["feedback"], b: Pacing["feedback"]): boolean =>
	a?.channel === b?.channel && a?.unit === b?.unit;

function isSamePace(a: Pacing["pacer_rate"], b: Pacing["pacer_rate"]): boolean {
	if (a === null || b === null) return a === b;
	return Math.abs(a.min - b.min) < SAME_PACE && Math.abs(a.max - b.max) < SAME_PACE;
}

/** Whether a session's results describe its conditions. A person who ignored the pacer had another pace. */
export const isComparable = ({ following, measured_percent }: Pacing): boolean =>
	measured_percent >= MIN_MEASURED_PERCENT && following?.verdict !== "not_followed";

/** Returns the comparable sessions that have the pace or feedback, the source and the length of `reference`. */
export const likeSessions = (entries: readonly ProgressEntry[], reference: Pacing): ProgressEntry[] =>
	entries.filter(({ pacing }) => isComparable(pacing) && differingConditions(pacing, reference).length === 0);

/** Groups sessions, oldest first, into weeks. These start half a day before the first session, so that they need no time zone. */
export function byWeek(entries: readonly ProgressEntry[]): ProgressEntry[][] {
	const weeks = new Map<number, ProgressEntry[]>();
	for (const entry of entries) {
		const days = (Date.parse(entry.from) - Date.parse(entries[0]!.from)) / DAY_MS;
		const number = Math.floor((days + 0.5) / 7);
		if (weeks.get(number)?.push(entry) === undefined) weeks.set(number, [entry]);
	}
	return [...weeks.values()];
}

/**
 * Returns the newest comparable session of each kind. The kinds that are still in use and have enough weeks for a trend
 * come first. Then the number of weeks decides, the number of sessions, and the time. `entries` are oldest first.
 */
export function kindsOf(entries: readonly ProgressEntry[]): ProgressEntry[] {
	const newest: ProgressEntry[] = [];
	for (const entry of entries.toReversed())
		if (isComparable(entry.pacing) && likeSessions(newest, entry.pacing).length === 0) newest.push(entry);
	const kinds = newest.map((entry) => {
		const alike = likeSessions(entries, entry.pacing);
		const weeks = byWeek(alike).length;
		const isInUse = Date.parse(newest[0]!.from) - Date.parse(entry.from) <= CURRENT_RESULT_MS;
		return { entry, rank: Number(isInUse && weeks >= MIN_TREND_WEEKS), weeks, sessions: alike.length };
	});
	kinds.sort((a, b) => b.rank - a.rank || b.weeks - a.weeks || b.sessions - a.sessions);
	return kinds.map(({ entry }) => entry);
}
