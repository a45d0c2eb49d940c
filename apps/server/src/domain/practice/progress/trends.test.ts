import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import type { Pacing, ProgressEntry } from "@sensocto/protocol/schemas";
import { SeededRng } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { isBeforeBreak, trendsOf } from "./trends.ts";

const NONE = { value: null, problem: "no_data" } as const;

function entry(day: number, coherence: number, pacing: Partial<Pacing> = {}): ProgressEntry {
	const others = { heart_swing: NONE, heart_rate: NONE, rmssd: NONE, breathing_rate: NONE };
	return {
		id: String(day),
		name: "",
		from: new Date(day * DAY_MS).toISOString(),
		person_name: "",
		results: { ...others, coherence: { value: coherence, problem: null } },
		pacing: {
			pacer_rate: { min: 6, max: 6 },
			duration_s: 600,
			source: "pulse",
			measured_percent: 100,
			following: null,
			...pacing,
		},
	};
}

const weekly = (values: number[], firstDay = 0) =>
	values.map((value, week) => entry(firstDay + 7 * week, value));
const coherenceOf = (entries: ProgressEntry[]) => trendsOf(entries.toReversed())[0]!.measures.coherence;

interface Course {
	readonly daysPerWeek: number;
	/** How much of a good or bad day carries over to the next. */
	readonly carry: number;
	/** The change over the course on a logit scale, from 50 %. */
	readonly change: number;
	readonly weeks?: number;
}

/** Returns the share of people who read one of these verdicts, if they look every week. Sessions scatter by 0.35 on a logit scale, and vary in their time of day. */
function shareOf(verdicts: string[], { carry, change, daysPerWeek, weeks = 8 }: Course): number {
	const rng = new SeededRng(1);
	const people = Array.from({ length: 500 }, () => {
		const entries: ProgressEntry[] = [];
		const read: string[] = [];
		let mood = rng.normal();
		for (let week = 0; week < weeks; week++) {
			const chosen = rng.shuffle([0, 1, 2, 3, 4, 5, 6]).slice(0, daysPerWeek);
			for (let day = 7 * week; day < 7 * week + 7; day++) {
				mood = carry * mood + Math.sqrt(1 - carry ** 2) * rng.normal();
				const logit = (change * day) / (7 * weeks) + 0.35 * mood;
				if (chosen.includes(day % 7))
					entries.push(entry(day + rng.int(7, 21) / 24, 100 / (1 + Math.exp(-logit))));
			}
			read.push(coherenceOf(entries).verdict);
		}
		return read;
	});
	return people.filter((read) => read.some((verdict) => verdicts.includes(verdict))).length / people.length;
}

it.each([
	{ daysPerWeek: 1, carry: 0.5, weeks: 8, limit: 0.12 },
	{ daysPerWeek: 5, carry: 0, weeks: 8, limit: 0.04 },
	{ daysPerWeek: 5, carry: 0.5, weeks: 4, limit: 0.14 },
	{ daysPerWeek: 5, carry: 0.5, weeks: 8, limit: 0.21 },
	{ daysPerWeek: 7, carry: 0.5, weeks: 16, limit: 0.19 },
])("rarely finds a change in unchanged people: %j", (course) => {
	expect(shareOf(["higher", "lower"], { ...course, change: 0 })).toBeLessThanOrEqual(course.limit);
});

it.each([
	["higher", 0.85, 0.71],
	["lower", -0.85, 0.68],
])("says %s for most people whose coherence changes by 20 points", (verdict, change, limit) => {
	expect(shareOf([verdict], { daysPerWeek: 5, carry: 0.5, change })).toBeGreaterThanOrEqual(limit);
});

it("gives the means of the first and the last sessions, and no values before the fourth week", () => {
	expect(coherenceOf(weekly([50, 50, 50, 80, 80, 80]))).toEqual({
		verdict: "higher",
		weeks: 6,
		start: 50,
		recent: 80,
		weekly_means: [50, 50, 50, 80, 80, 80],
	});
	expect(coherenceOf(weekly([40, 60, 80]))).toMatchObject({
		verdict: "too_few_weeks",
		weeks: 3,
		start: null,
	});
});

it("finds a gain that comes early and stays, while the plan grows", () => {
	const days = Array.from({ length: 56 }, (_, day) =>
		entry(day, day < 5 ? 42 : 88, { duration_s: day < 21 ? 600 : 1_200 }),
	);
	expect(coherenceOf(days)).toMatchObject({ verdict: "higher", weeks: 8, start: 42, recent: 88 });
});

it("finds no change that is too small to matter", () => {
	expect(coherenceOf(weekly([80, 82, 84, 86, 88])).verdict).toBe("no_clear_change");
});

it("counts a weekly meeting that starts a little earlier as a new week", () => {
	const meetings = [0, 1, 2, 3].map((week) => entry(7 * week - (week * HOUR_MS) / DAY_MS, 60));
	expect(coherenceOf(meetings).weeks).toBe(4);
});

it("starts with the kind that covers the most weeks, and leaves out sessions at the person's own pace", () => {
	const practice = [22, 23, 24, 25, 29, 30].map((day) =>
		entry(day, 90, { pacer_rate: { min: 5.5, max: 5.5 } }),
	);
	const ownPace = entry(28, 99, {
		following: { verdict: "not_followed", basis: "heart", percent: 0, rate: 15 },
	});
	const all = [...weekly([50, 50, 50, 50]), ownPace, ...practice].sort((a, b) =>
		b.from.localeCompare(a.from),
	);
	expect(trendsOf(all)).toMatchObject([
		{ session_id: "21", measures: { coherence: { weeks: 4, recent: 50 }, rmssd: { weeks: 0 } } },
		{ session_id: "30", conditions: { pacer_rate: { min: 5.5 } }, measures: { coherence: { weeks: 2 } } },
	]);
});

it("starts with a new pace as soon as that has a trend", () => {
	const slower = (weeks: number) =>
		Array.from({ length: weeks }, (_, week) =>
			entry(42 + 7 * week, 50 + 10 * week, { pacer_rate: { min: 5.5, max: 5.5 } }),
		);
	const verdictAfter = (weeks: number) =>
		coherenceOf([...weekly([90, 80, 70, 60, 50, 40]), ...slower(weeks)]).verdict;
	expect([3, 4].map(verdictAfter)).toEqual(["lower", "higher"]);
});

it("starts again after more than eight weeks without a result", () => {
	const after = (breakDays: number) => [...weekly([20, 20, 20]), ...weekly([70, 70, 70, 70], 14 + breakDays)];
	expect([56, 57].map((days) => coherenceOf(after(days)).start)).toEqual([20, 70]);
	expect([44, 43].map((day) => isBeforeBreak(entry(day, 0).from, [entry(100, 50)]))).toEqual([false, true]);
});
