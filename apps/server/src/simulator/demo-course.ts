import { DAY_MS, HOUR_MS, MINUTE_MS, WEEK_MS } from "@sensocto/protocol";
import type { Feeling, PracticePlan } from "@sensocto/protocol/schemas";

/** The pacer's ratio in all sessions. */
export const DEMO_RATIO = { inhale: 4, hold: 0, exhale: 6 };

/** The demo room's plan for practice at home. */
export const DEMO_PLAN = {
	rhythm: { rate: 6, ratio: DEMO_RATIO },
	minutes: 5,
	days_per_week: 4,
} satisfies PracticePlan;

/** A phase: its name, its length in minutes, and the pacer's rate if it is paced. */
type Phase = readonly [name: string, minutes: number, rate?: number];

const MEETING: readonly Phase[] = [
	["Baseline", 2],
	["Paced breathing", 6, 6],
	["Rest", 2],
];
const RESONANCE_TEST = [6.5, 6, 5.5, 5, 4.5].map((rate): Phase => [`Breathing at ${rate}/min`, 2, rate]);
const PRACTICE: readonly Phase[] = [["Paced breathing", DEMO_PLAN.minutes, DEMO_PLAN.rhythm.rate]];

/** Scales how steadily the people follow the pacer, by week. Later weeks have the last value. */
const SKILLS = [0.48, 0.56, 0.64, 0.72, 0.86, 1.1];
/** The index of the week whose meeting is the resonance test. */
const TEST_WEEK = 2;

/** Number of weekly meetings that one start simulates at most. */
const COURSE_WEEKS = SKILLS.length;
/** After this time without a session, a new course starts, in ms. Its first meeting then follows a break that ends the old trends. */
const RESTART_MS = 93 * DAY_MS;

/** The days of the week on which each person practises, counted from the meeting. The fourth is behind the plan. */
const PRACTICE_DAYS: readonly (readonly number[])[] = [
	[2, 3, 4, 6],
	[2, 4, 5, 6],
	[2, 3, 5, 6],
	[4],
	[3, 4, 5, 6],
	[],
];
/** The index of the person who has stopped coming, and the time since then in ms. */
const ABSENT = { person: 5, forMs: 16 * DAY_MS };
/** The index of the person who feels bad after practice. */
const UNWELL = 1;
/** The index of the person whom Progress shows as an example. Only their practice is simulated for all weeks, to keep the start short. */
const EXAMPLE = 2;

/** A session starts this long after the full hour, so that all of its samples are in one hour, in ms. */
const START_MS = 5 * MINUTE_MS;
/** Number of hours in which a session can take place, counted back from its usual one. */
const HOURS_TRIED = 8;

/** How far the demo's course has been simulated. Times are in ms since 1970. */
export interface DemoCourse {
	/** The hour of the first meeting. */
	readonly startedAt: number;
	readonly weeks: number;
	readonly practisedUntil: number;
}

/** A session that is to be simulated. */
export interface DemoSession {
	readonly name: string;
	readonly isPractice: boolean;
	readonly fromMs: number;
	readonly phases: readonly Phase[];
	readonly skill: number;
	readonly feeling?: Feeling;
	/** The indexes of the scenario's sensors that take part. */
	readonly people: readonly number[];
}

/** Returns the course to continue: a new one whose last meeting was yesterday, unless there is a recent one. */
export function currentCourse(stored: DemoCourse | undefined, nowMs: number): DemoCourse {
	if (stored !== undefined && nowMs - meetingAt(stored, stored.weeks - 1) < RESTART_MS) return stored;
	return { ...courseEndingAt(nowMs - DAY_MS), weeks: 0 };
}

/** Returns a course without practice that has had all of its first meetings, the last one in the hour of `lastMs`. */
export function courseEndingAt(lastMs: number): DemoCourse {
	const startedAt = Math.floor(lastMs / HOUR_MS) * HOUR_MS - (COURSE_WEEKS - 1) * WEEK_MS;
	return { startedAt, weeks: COURSE_WEEKS, practisedUntil: 0 };
}

const meetingAt = ({ startedAt }: DemoCourse, week: number): number => startedAt + week * WEEK_MS;

/**
 * Returns the sessions that bring a course up to date, oldest first: the meetings of the last weeks, and the practice
 * of at least the last 7 days.
 *
 * @param usedHours The starts of the hours that already have samples, which new ones would garble.
 */
export function continueCourse(
	course: DemoCourse,
	nowMs: number,
	usedHours: ReadonlySet<number>,
): { readonly sessions: DemoSession[]; readonly course: DemoCourse } {
	const until = nowMs - HOUR_MS;
	const weeks = Math.max(course.weeks, Math.floor((until - course.startedAt) / WEEK_MS) + 1);
	const sessions: DemoSession[] = [];
	const add = (usualHour: number, session: Omit<DemoSession, "fromMs">): void => {
		const hours = Array.from({ length: HOURS_TRIED }, (_, index) => usualHour - index * HOUR_MS);
		const hour = hours.find((each) => !usedHours.has(each));
		if (hour !== undefined) sessions.push({ ...session, fromMs: hour + START_MS });
	};
	for (let week = Math.max(0, weeks - COURSE_WEEKS); week < weeks; week++) {
		const at = meetingAt(course, week);
		const skill = SKILLS[Math.min(week, SKILLS.length - 1)]!;
		if (week >= course.weeks) add(at, meeting(week, skill, nowMs - at));
		for (const [person, days] of PRACTICE_DAYS.entries())
			for (const day of days) {
				const hour = at + day * DAY_MS;
				const isWanted = person === EXAMPLE || hour > nowMs - WEEK_MS;
				if (isWanted && hour > course.practisedUntil && hour <= until)
					add(hour, {
						name: "Practice (simulated)",
						isPractice: true,
						phases: PRACTICE,
						skill,
						people: [person],
						feeling: feelingOf(person, week, day),
					});
			}
	}
	return {
		sessions: sessions.sort((a, b) => a.fromMs - b.fromMs),
		course: { ...course, weeks, practisedUntil: Math.max(course.practisedUntil, until) },
	};
}

/** Most people feel better after most practices, and better in the later weeks. */
function feelingOf(person: number, week: number, day: number): Feeling {
	if (person === UNWELL) return { before: 2, after: 1 + (day % 2) };
	const before = (week > TEST_WEEK ? 3 : 2) + ((person + day) % 2);
	return { before, after: (week + day) % 4 === 0 ? before : before + 1 };
}

function meeting(week: number, skill: number, ageMs: number): Omit<DemoSession, "fromMs"> {
	const people = [...PRACTICE_DAYS.keys()].filter((each) => each !== ABSENT.person || ageMs > ABSENT.forMs);
	return week === TEST_WEEK
		? { name: "Resonance test (simulated)", isPractice: false, phases: RESONANCE_TEST, skill: 1, people }
		: { name: `Week ${week + 1} (simulated)`, isPractice: false, phases: MEETING, skill, people };
}
