import type { GuidedSession, MyPlans, ProgressEntry } from "@sensocto/protocol/schemas";
import { overlaps, type Pause, type Period } from "../../features/practice/course-weeks.ts";
import { hasAttended } from "../../features/sessions/attendance.ts";

/** Counts the sessions with both answers, and those after which the person felt better or worse. */
export function feelingChanges(
	entries: readonly Pick<ProgressEntry, "feeling">[],
): Record<"answered" | "better" | "worse", number> {
	const changes = entries.flatMap(({ feeling }) =>
		feeling?.before && feeling.after ? feeling.after - feeling.before : [],
	);
	return {
		answered: changes.length,
		better: changes.filter((change) => change > 0).length,
		worse: changes.filter((change) => change < 0).length,
	};
}

/** Returns the days per week that applied in the middle of a week, or else at its end. */
export function goalOf({ from, until }: Period, goals: MyPlans["goals"] = []): number | null {
	const at = (ms: number) => goals.findLast((goal) => Date.parse(goal.from) < ms)?.days_per_week;
	return at((from + until) / 2) ?? at(until) ?? null;
}

type Meeting = Pick<GuidedSession, "attendees" | "from" | "participants" | "room_id" | "to">;

/**
 * Counts the finished meetings, those that a person joined or was measured in, and those that they may have attended unseen. A room's
 * sessions on one day are one meeting.
 */
export function attendanceOf(
	personId: string,
	sessions: readonly Meeting[],
	pauses: readonly Pause[],
): Record<"attended" | "held" | "paused", number> {
	const count = (some: readonly Meeting[]): number =>
		new Set(some.map(({ from, room_id }) => room_id + new Date(from).toDateString())).size;
	const hasPerson = (session: Meeting): boolean => hasAttended(personId, session);
	const finished = sessions.filter(({ to }) => to !== null);
	const isPaused = ({ from, to }: Meeting): boolean =>
		pauses.some((pause) => overlaps(pause, { from: Date.parse(from), until: Date.parse(to!) }));
	const attended = count(finished.filter(hasPerson));
	const possible = count(finished.filter((each) => hasPerson(each) || isPaused(each)));
	return { attended, paused: possible - attended, held: count(finished) };
}
