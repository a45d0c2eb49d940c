import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { continueCourse, courseEndingAt, currentCourse, type DemoCourse } from "./demo-course.ts";

const NOW = Date.UTC(2026, 5, 1, 10, 30);

const start = (stored: DemoCourse | undefined, days: number, used: number[] = []) =>
	continueCourse(currentCourse(stored, NOW + days * DAY_MS), NOW + days * DAY_MS, new Set(used));
const meetings = ({ sessions }: ReturnType<typeof start>) => sessions.filter(({ isPractice }) => !isPractice);
const weeksOf = (result: ReturnType<typeof start>) =>
	meetings(result).map(({ name }) => /\d+/.exec(name)?.[0] ?? "test");

it("starts with six meetings, of which one person has missed the last three, and at least a week of practice", () => {
	const first = start(undefined, 0);
	expect(meetings(first).map(({ people }) => people.length)).toEqual([6, 6, 6, 5, 5, 5]);
	const practice = first.sessions.filter(({ isPractice }) => isPractice);
	const days = [0, 1, 2, 3, 4, 5].map(
		(person) => practice.filter(({ people }) => people[0] === person).length,
	);
	expect(days).toEqual([4, 4, 20, 1, 4, 0]);
	expect(first.sessions.at(-1)!.fromMs).toBeLessThan(NOW - HOUR_MS);
});

it("simulates each session once, however often the server starts", () => {
	let { course, sessions } = start(undefined, 0);
	expect(start(course, 0).sessions).toEqual([]);
	for (let days = 0.4; days < 20; days += 0.4) {
		const next = start(course, days);
		[course, sessions] = [next.course, [...sessions, ...next.sessions]];
	}
	expect(new Set(sessions.map(({ fromMs, people }) => [fromMs, people].join())).size).toBe(sessions.length);
	expect(weeksOf({ course, sessions })).toEqual(["1", "2", "test", "4", "5", "6", "7", "8"]);
});

it("continues an old course with its last weeks, and starts again after a long break", () => {
	const { course } = start(undefined, 0);
	expect(weeksOf(start(course, 70))).toEqual(["11", "12", "13", "14", "15", "16"]);
	expect(weeksOf(start(course, 200))).toEqual(["1", "2", "test", "4", "5", "6"]);
});

it("adds only the practice to a recent course of an earlier version", () => {
	const { sessions } = start(courseEndingAt(NOW - DAY_MS), 0.5);
	expect(sessions.map(({ isPractice }) => isPractice)).toEqual(Array(33).fill(true));
});

it("avoids the hours in which the people were simulated live", () => {
	const { course } = start(undefined, 0);
	const hour = Date.UTC(2026, 5, 7, 10);
	const at = (used: number[]) =>
		meetings(start(course, 7, used)).map(({ fromMs }) => Math.floor((fromMs - hour) / HOUR_MS));
	expect(at([])).toEqual([0]);
	expect(at([hour, hour - HOUR_MS])).toEqual([-2]);
	expect(at(Array.from({ length: 24 }, (_, index) => hour - index * HOUR_MS))).toEqual([]);
});
