import { describe, expect, it } from "vitest";
import { courseWeeks, MAX_WEEKS, type Pause } from "./course-weeks.ts";

const at = (daysAgo: number, hour = 12): string => new Date(2026, 3, 3 - daysAgo, hour).toISOString();
const practice = (daysAgo: number, hour?: number) => ({
	from: at(daysAgo, hour),
	is_practice: true as const,
});
const daysOf = (sessions: Parameters<typeof courseWeeks>[0], pauses: Pause[] = []) =>
	courseWeeks(sessions, pauses, Date.parse(at(0))).map((week) => [week.practisedDays, week.pausedDays]);

describe("courseWeeks", () => {
	it("counts each calendar day once, and starts with a meeting without counting it", () => {
		const sessions = [practice(0, 8), practice(0, 9), practice(6, 0), practice(7, 23), { from: at(14) }];
		expect(daysOf(sessions)).toEqual([
			[0, 0],
			[1, 0],
			[2, 0],
		]);
	});

	it("has no weeks without a session", () => {
		expect(daysOf([])).toEqual([]);
	});

	it("distinguishes paused days from days without practice", () => {
		expect(daysOf([practice(9)])).toEqual([
			[1, 0],
			[0, 0],
		]);
		expect(daysOf([practice(9)], [{ from: at(9, 14), until: null }])).toEqual([
			[1, 2],
			[0, 7],
		]);
		expect(daysOf([practice(1)], [{ from: null, until: at(4, 0) }])).toEqual([[1, 2]]);
	});

	it("ends a finished course with its last session", () => {
		expect(daysOf([practice(300), practice(306)])).toEqual([[2, 0]]);
	});

	it("shows only the latest weeks of a long course", () => {
		expect(daysOf(Array.from({ length: 400 }, (_, day) => practice(day)))).toEqual(
			Array(MAX_WEEKS).fill([7, 0]),
		);
	});
});
