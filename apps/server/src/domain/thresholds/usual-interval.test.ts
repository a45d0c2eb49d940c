import { HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { expect, it } from "vitest";
import {
	type ArrivalKind,
	NO_INTERVALS,
	reportsOnlyChanges,
	usualInterval,
	withInterval,
} from "./usual-interval.ts";

function usualOf(intervals: readonly number[], kind: ArrivalKind = "other"): number | null {
	return usualInterval(intervals.reduce((before, ms) => withInterval(before, ms, kind), NO_INTERVALS));
}

function times(count: number, ...intervals: number[]): number[] {
	return Array.from({ length: count }, () => intervals).flat();
}

it("needs six steady intervals, or three if values repeat", () => {
	expect([5, 6].map((count) => usualOf(times(count, 1_000)))).toEqual([null, 1_024]);
	expect([2, 3].map((count) => usualOf(times(count, 1_000), "repeat"))).toEqual([null, 1_024]);
});

it("finds no interval for events, or for changes at irregular times", () => {
	expect(usualOf(times(50, 1_000), "event")).toBeNull();
	expect(usualOf(times(20, 1_000, 30_000, 6_000, 200_000))).toBeNull();
});

it("ignores a single outage, and rare ones", () => {
	expect(usualOf([...times(10, 1_000), HOUR_MS, 1_000])).toBe(1_024);
	expect(usualOf(times(3, HOUR_MS, ...times(1_000, MINUTE_MS)))).toBeLessThan(1.2 * MINUTE_MS);
});

it("learns the nights of a signal that arrives only by day", () => {
	expect(usualOf(times(2, 12 * HOUR_MS, ...times(720, MINUTE_MS)))).toBeGreaterThan(10 * HOUR_MS);
});

it("waits for a signal that rests at zero, until it knows its pauses or has seen it repeat the zero", () => {
	let intervals = NO_INTERVALS;
	const add = (ms: number, isZero = false) => {
		intervals = withInterval(intervals, ms, "other", isZero);
	};
	const atDusk = times(7, 600).map((minutes) => {
		for (let k = 1; k <= minutes; k++) add(MINUTE_MS, k === minutes);
		const usualMs = usualInterval(intervals);
		expect(reportsOnlyChanges(intervals, usualMs)).toBe(true);
		add(14 * HOUR_MS);
		return usualMs && usualMs > 10 * HOUR_MS;
	});
	expect(atDusk).toEqual([null, null, null, null, null, null, true]);

	intervals = NO_INTERVALS;
	for (let k = 0; k < 6; k++) add(1_000, true);
	expect([usualInterval(intervals), reportsOnlyChanges(intervals, 1_024)]).toEqual([1_024, false]);
});

it("follows a device that becomes slower after two intervals", () => {
	expect(usualOf([...times(5_000, MINUTE_MS), HOUR_MS, HOUR_MS])).toBe(HOUR_MS);
});

it("forgets a slower past", () => {
	expect(usualOf([...times(300, HOUR_MS), ...times(12_000, 5 * MINUTE_MS)])).toBeLessThan(6 * MINUTE_MS);
});
