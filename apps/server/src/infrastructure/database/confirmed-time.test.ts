import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { advance, type ConfirmedTime } from "./confirmed-time.ts";

const T = Date.UTC(2026, 0, 1);
const YEAR_MS = 365 * DAY_MS;

/** Runs a server once for each pair of a start time and a duration. Returns the confirmed time at the end of each run. */
function confirmedAfter(...runs: [start: number, ms: number][]): number[] {
	let time: ConfirmedTime = { confirmedAt: T };
	return runs.map(([start, ms]) => {
		time = advance(time, T + start, 0);
		for (let at = MINUTE_MS; at <= ms; at += MINUTE_MS) time = advance(time, T + start + at, MINUTE_MS);
		return time.confirmedAt - T;
	});
}

describe("the confirmed time", () => {
	it("follows the clock across a short restart", () => {
		expect(confirmedAfter([10 * MINUTE_MS, HOUR_MS])).toEqual([70 * MINUTE_MS]);
	});

	it.each([YEAR_MS, -YEAR_MS, 3 * DAY_MS])("ignores starts with a clock that is off by %d ms", (wrong) => {
		const times = confirmedAfter([wrong, HOUR_MS], [wrong + 2 * HOUR_MS, HOUR_MS], [2 * HOUR_MS, 0]);
		expect(times).toEqual([HOUR_MS, 2 * HOUR_MS, 2 * HOUR_MS]);
	});

	it("does not adopt a wrong clock when the correct one returns days later", () => {
		expect(confirmedAfter([-YEAR_MS, HOUR_MS], [7 * DAY_MS, 0])).toEqual([HOUR_MS, HOUR_MS]);
		expect(confirmedAfter([YEAR_MS, HOUR_MS], [7 * DAY_MS, 0])).toEqual([HOUR_MS, HOUR_MS]);
	});

	it("accepts a jump after a day of running", () => {
		expect(confirmedAfter([YEAR_MS, DAY_MS - MINUTE_MS])).toEqual([DAY_MS - MINUTE_MS]);
		expect(confirmedAfter([YEAR_MS, DAY_MS])).toEqual([YEAR_MS + DAY_MS]);
	});

	it("stays one run behind on a server that runs once a week", () => {
		const weeks = [1, 2, 3].map((week): [number, number] => [7 * week * DAY_MS, HOUR_MS]);
		expect(confirmedAfter(...weeks)).toEqual([HOUR_MS, 7 * DAY_MS + 2 * HOUR_MS, 14 * DAY_MS + 2 * HOUR_MS]);
	});
});
