import type { HostedPerson, ProgressEntry, ProgressSummary, Trends } from "@sensocto/protocol/schemas";
import { measuredMinutes, practiceDays } from "../../features/practice/practice-week.ts";
import { isWeekKnown } from "./shared-week.ts";

/** The columns of a person's row that are computed from their signals. */
export interface PersonSummary {
	/** The measured time of the paced phases in the last 7 days. */
	readonly measuredMinutes: number;
	/** The last paced session. */
	readonly lastPaced: ProgressEntry | undefined;
	/** The trends of the main kind of session, if any. Undefined while the server is analysing earlier sessions. */
	readonly trends: readonly Trends[] | undefined;
	/** The last answer to "How do you feel?" in the last 7 days. */
	readonly feeling: number | undefined;
	/** The number of bad feelings in a row, if they are a concern. */
	readonly badFeelings: number | undefined;
}

/** Summarises a person's recent results. */
export function summarise(
	person: HostedPerson,
	{ bad_feelings, concerns, sessions, trends }: Pick<ProgressSummary, "sessions"> & Partial<ProgressSummary>,
): PersonSummary {
	const recent = sessions.filter(({ id }) => person.recent_sessions.some((each) => each.id === id));
	const [feeling] = recent.flatMap((each) => each.feeling?.after ?? each.feeling?.before ?? []);
	return {
		measuredMinutes: measuredMinutes(person, sessions),
		lastPaced: sessions[0],
		trends,
		feeling,
		badFeelings: concerns?.includes("feeling_bad") ? bad_feelings : undefined,
	};
}

/** Returns the number of days with practice among the last seven. */
export const daysPractised = (person: HostedPerson, nowMs: number): number =>
	practiceDays(person, nowMs).filter(({ hasPractice }) => hasPractice).length;

/** Whether a person has practised on less than half of their plan's days. One missing day is no concern, because today is not over. */
export function isBehind(person: HostedPerson, nowMs: number): boolean {
	const due = person.follow_up?.days_due ?? null;
	const done = daysPractised(person, nowMs);
	return due !== null && isWeekKnown(person, nowMs) && done < due / 2 && due - done >= 2;
}

/** Returns the start of the last session that a person joined or was measured in. */
export function lastSeenAt({ last_attended_at, last_session }: HostedPerson): string | undefined {
	return [last_attended_at, last_session?.from].filter(Boolean).sort().at(-1);
}
