import { describe, expect, it } from "vitest";
import { SilenceBaseline } from "./silence-baseline.ts";

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

/** Simulates silences of the given lengths at regular intervals. Returns which of them were reported. */
function reported(
	lengthsS: readonly number[],
	everyMs = 10 * MINUTE,
	silences = new SilenceBaseline(),
): boolean[] {
	return lengthsS.map((length, i) => {
		let reports = 0;
		for (let second = 6; second <= length; second++) {
			if (silences.lasts(1_000 * second, i * everyMs + 1_000 * second)) reports++;
		}
		silences.ends(i * everyMs + 1_000 * length);
		expect(reports).toBeLessThanOrEqual(1);
		return reports === 1;
	});
}

describe("SilenceBaseline", () => {
	it("reports the first silence but not similar later ones", () => {
		expect(reported([20, 30, 25, 40, 28, 45])).toEqual([true, false, false, false, false, false]);
	});

	it("reports a silence as soon as it is twice as long as the typical one", () => {
		const silences = new SilenceBaseline();
		reported([20, 30], 10 * MINUTE, silences);
		expect(silences.lasts(50_000, HOUR)).toBe(false);
		expect(silences.lasts(50_001, HOUR)).toBe(true);
	});

	it("resets after a day without a silence", () => {
		const silences = new SilenceBaseline();
		reported([20, 30, 25], 10 * MINUTE, silences);
		expect(silences.lasts(6_000, 23 * HOUR)).toBe(false);
		silences.ends(23 * HOUR);
		expect(silences.lasts(6_000, 48 * HOUR)).toBe(true);
		silences.ends(48 * HOUR);
		expect(silences.lasts(6_000, 49 * HOUR)).toBe(false);
	});

	it("ignores values that do not follow a silence", () => {
		const silences = new SilenceBaseline();
		for (let i = 0; i < 100; i++) silences.ends(1_000 * i);
		expect(silences.lasts(6_000, HOUR)).toBe(true);
	});
});
