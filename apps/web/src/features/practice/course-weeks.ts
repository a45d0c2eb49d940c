import { WEEK_MS } from "@sensocto/protocol";
import type { HostedPerson, ProgressEntry } from "@sensocto/protocol/schemas";

/** Maximum number of weeks in an overview. */
export const MAX_WEEKS = 26;
/** After this time without a session, a course is over, in ms. */
const ENDED_MS = 8 * WEEK_MS;

/** A period whose practice the user may not see. Null is an open end. */
export type Pause = HostedPerson["practice_pauses"][number];

/** A time range in ms, without its end. */
export interface Period {
	readonly from: number;
	readonly until: number;
}

/** Seven calendar days in the user's time zone. */
export interface CourseWeek extends Period {
	readonly practisedDays: number;
	/** The other days on which the person may have practised unseen. */
	readonly pausedDays: number;
}

/** Returns the sessions that started in a period. */
export const within = <Session extends { readonly from: string }>(
	{ from, until }: Period,
	sessions: readonly Session[],
): Session[] => sessions.filter((each) => Date.parse(each.from) >= from && Date.parse(each.from) < until);

/**
 * Returns the weeks since a person's first session, oldest first. The last one has the 7 days of Home and People, unless the
 * course is over: it then ends with the last session.
 */
export function courseWeeks(
	sessions: readonly Pick<ProgressEntry, "from" | "is_practice">[],
	pauses: readonly Pause[],
	nowMs: number,
): CourseWeek[] {
	if (sessions.length === 0) return [];
	const lastMs = Math.max(...sessions.map(({ from }) => Date.parse(from)));
	// Without a connection, the device's clock can be behind the last session.
	const end = new Date(nowMs - lastMs > ENDED_MS ? lastMs : Math.max(nowMs, lastMs));
	const midnight = (daysAgo: number): number =>
		new Date(end.getFullYear(), end.getMonth(), end.getDate() - daysAgo).getTime();
	const period = (daysAgo: number, days: number): Period => ({
		from: midnight(daysAgo),
		until: midnight(daysAgo - days),
	});
	const weeks = Array.from({ length: MAX_WEEKS }, (_, weeksAgo): CourseWeek => {
		const week = period(7 * weeksAgo + 6, 7);
		const practice = within(week, sessions).filter(({ is_practice }) => is_practice);
		const days = Array.from({ length: 7 }, (_, index) => period(7 * weeksAgo + index, 1));
		const others = days.filter((day) => within(day, practice).length === 0);
		const paused = others.filter((day) => pauses.some((pause) => overlaps(pause, day)));
		return { ...week, practisedDays: 7 - others.length, pausedDays: paused.length };
	}).reverse();
	return weeks.slice(weeks.findIndex((week) => within(week, sessions).length > 0));
}

/** Whether a pause covers a part of a period. */
export const overlaps = ({ from, until }: Pause, period: Period): boolean =>
	(from === null || Date.parse(from) < period.until) && (until === null || Date.parse(until) > period.from);
