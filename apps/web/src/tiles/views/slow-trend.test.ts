import { expect, it } from "vitest";
import { isBinary, type Point, statePeriods, switchLevel, trendPath, trendSpan } from "./slow-trend.ts";

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

it("chooses the shortest span that includes the oldest point", () => {
	const spans = [0.1, 2, 7, 40].map((hours) => trendSpan([[(50 - hours) * HOUR, 1]], 50 * HOUR) / HOUR);
	expect(spans).toEqual([1, 6, 24, 24]);
	expect([0.1, 1, 12, 48].map((hours) => trendSpan([[0, 1]], 2 * HOUR, hours * HOUR) / HOUR)).toEqual([
		6, 1, 12, 24,
	]);
});

it("breaks the line at an outage and draws an isolated point as a dot", () => {
	const path = (...minutes: number[]): string =>
		trendPath(
			minutes.map((at): Point => [at * MINUTE, 1]),
			([t, value]) => `${t / MINUTE} ${value}`,
		);
	expect(path(0, 15, 30, 45, 300)).toBe("M0 1h0L15 1L30 1L45 1M300 1h0");
	expect(path(7)).toBe("M7 1h0");
	expect(path()).toBe("");
});

it("treats numbers as states only if they alternate between 0 and 1", () => {
	const series = [[1, 0, 1], [0, 0], [0, 1, 2], []];
	const results = series.map((values) => isBinary(values.map((value, t): Point => [t, value])));
	expect(results).toEqual([true, false, false, false]);
});

it("merges repeated states and leaves out the time in which the state is unknown", () => {
	const points = ["ON", true, "closed", "unavailable", "open"].map(
		(value, i): Point => [i, switchLevel(value)],
	);
	expect(statePeriods(points, 9)).toEqual([
		{ fromMs: 0, toMs: 2, level: 1 },
		{ fromMs: 2, toMs: 3, level: 0 },
		{ fromMs: 4, toMs: 9, level: 1 },
	]);
});
