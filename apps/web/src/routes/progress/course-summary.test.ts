import { expect, it } from "vitest";
import { attendanceOf, feelingChanges, goalOf } from "./course-summary.ts";

it("compares feelings only where both answers exist", () => {
	const feelings = [
		{ before: 2, after: 4 },
		{ before: 3, after: 3 },
		{ before: 3, after: 1 },
		{ after: 5 },
		undefined,
	];
	expect(feelingChanges(feelings.map((feeling) => ({ feeling })))).toEqual({
		answered: 3,
		better: 1,
		worse: 1,
	});
});

it("counts a day's sessions as one meeting, and distinguishes a pause from an absence", () => {
	const at = (day: number, hour = 18): string => new Date(2026, 0, day, hour).toISOString();
	const meeting = (from: string, user_id: string) => ({
		from,
		to: from,
		room_id: "room",
		participants: [{ user_id, name: "", sensors: [] }],
	});
	const sessions = [
		meeting(at(1), "a"),
		meeting(at(1, 19), "b"),
		meeting(at(8), "b"),
		meeting(at(15), "b"),
		meeting(at(22), "a"),
		{ ...meeting(at(29), "a"), to: null },
	];
	expect(attendanceOf("a", sessions, [{ from: at(10), until: null }])).toEqual({
		attended: 2,
		paused: 1,
		held: 4,
	});
});

it("gives each week the goal that applied for most of it, and none before the first plan", () => {
	const day = (n: number) => Date.UTC(2026, 0, n);
	const goal = (n: number, days_per_week: number | null) => ({
		from: new Date(day(n)).toISOString(),
		days_per_week,
	});
	const goals = [goal(13, 3), goal(20, 5), goal(29, null)];
	expect([0, 7, 14, 21, 28].map((n) => goalOf({ from: day(n), until: day(n + 7) }, goals))).toEqual([
		null,
		3,
		3,
		5,
		null,
	]);
});
