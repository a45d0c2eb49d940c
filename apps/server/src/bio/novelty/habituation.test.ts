import { describe, expect, it } from "vitest";
import { Habituation } from "./habituation.ts";

const MINUTE = 60_000;

/** Returns the minutes at which alarms are reported when one with this score occurs every 30 s. */
function alertMinutes(habituation: Habituation, minutes: number, score = 8): number[] {
	const found: number[] = [];
	for (let now = 0; now < minutes * MINUTE; now += 30_001) {
		if (habituation.shouldReport(now, score)) found.push(Math.round(now / MINUTE));
	}
	return found;
}

describe("Habituation", () => {
	it("reports repeated alarms less and less often, but never stops", () => {
		expect(alertMinutes(new Habituation(), 90)).toEqual([0, 1, 2, 4, 8, 16, 31, 46, 61, 76]);
	});

	it("reports a much higher score immediately, but not twice within 30 s", () => {
		const habituation = new Habituation();
		alertMinutes(habituation, 20);
		const now = 20 * MINUTE;
		expect(habituation.shouldReport(now, 11)).toBe(false);
		expect(habituation.shouldReport(now + 1, 12)).toBe(true);
		expect(habituation.shouldReport(now + 30_001, 99)).toBe(false);
		expect(habituation.shouldReport(now + 30_002, 17)).toBe(false);
		expect(habituation.shouldReport(now + 30_003, 18)).toBe(true);
	});

	it("resets after an hour without alarms", () => {
		const habituation = new Habituation();
		alertMinutes(habituation, 60);
		const later = 200 * MINUTE;
		expect([0, 40_000, 120_000].map((ms) => habituation.shouldReport(later + ms, 6))).toEqual([
			true,
			true,
			true,
		]);
	});
});
