import type { HostedPerson, ProgressEntry } from "@sensocto/protocol/schemas";

/** A hosted person or the user. People and Home count their week with the same functions. */
type Person = Pick<HostedPerson, "recent_sessions">;

/** One calendar day of the last week. */
export interface PracticeDay {
	/** The start of the day in the user's time zone, in ms. */
	readonly at: number;
	readonly hasPractice: boolean;
}

/** Returns the last seven calendar days, ending with today. */
export function practiceDays({ recent_sessions }: Person, nowMs: number): PracticeDay[] {
	const startOfDay = (at: number | string, offset = 0): number => {
		const date = new Date(at);
		return new Date(date.getFullYear(), date.getMonth(), date.getDate() + offset).getTime();
	};
	const practised = new Set(
		recent_sessions.filter((each) => each.is_practice).map(({ from }) => startOfDay(from)),
	);
	const days = Array.from({ length: 7 }, (_, index) => startOfDay(nowMs, index - 6));
	return days.map((at) => ({ at, hasPractice: practised.has(at) }));
}

/** Returns the measured time of the paced phases in the last 7 days. */
export function measuredMinutes({ recent_sessions }: Person, sessions: readonly ProgressEntry[]): number {
	const recent = sessions.filter(({ id }) => recent_sessions.some((each) => each.id === id));
	const measuredS = recent.reduce(
		(sum, { pacing }) => sum + (pacing.duration_s * pacing.measured_percent) / 100,
		0,
	);
	return measuredS / 60;
}
