import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ForecastGate } from "./forecast-gate.ts";
import { MATERIAL, materialForecast } from "./material-forecast.ts";

const reading = (skill: number | null) => ({
	skill,
	comparisons: 400,
	mse: 0.05,
	persistenceMse: 0.06,
	lastWeekMse: null,
});

describe("ForecastGate", () => {
	it("is closed without a skill score, and when forecasts are no better than a baseline", () => {
		const gate = new ForecastGate();
		expect(gate.at(0).state).toBe("learning");
		gate.setSkill(reading(null));
		expect(gate.at(0).reason).toContain("400 forecasts");
		gate.setSkill(reading(0));
		expect(gate.at(0).state).toBe("no better");
		gate.setSkill(reading(-0.034));
		expect(gate.at(0).reason).toBe(
			"Off: forecasts are no better than the baseline. Mean squared error over 7 days 0.0500, current-value baseline 0.0600, last-week baseline unknown; 400 comparisons.",
		);
	});

	it("opens with positive skill, and closes during contention and for five minutes after it", () => {
		const gate = new ForecastGate();
		gate.setSkill(reading(0.2));
		expect(gate.at(0)).toMatchObject({ state: "open", reason: expect.stringMatching(/^On\. /) });
		gate.contention(true, 1_000);
		expect(gate.at(900_000).state).toBe("held back");
		gate.contention(false, 1_000_000);
		expect(gate.at(1_299_999).state).toBe("held back");
		expect(gate.at(1_300_000).state).toBe("open");
	});
});

describe("materialForecast", () => {
	it("starts, changes and ends a forecast only on a significant difference", () => {
		const course = [0.1, 0.14, 0.2, 0.25, 0.31, 0.09, 0.07, 0.1, 0.15];
		let published = 0;
		const all = course.map((expected) => {
			published = materialForecast(published, expected);
			return published;
		});
		expect(all).toEqual([0, 0, 0.2, 0.2, 0.31, 0.09, 0, 0, 0.15]);
	});

	it("changes at most once under noise within its margins, at any level", async () => {
		const level = fc.double({ min: 0, max: 1, noNaN: true });
		const noise = fc.array(fc.double({ min: -0.034, max: 0.034, noNaN: true }), {
			minLength: 1,
			maxLength: 50,
		});
		await fc.assert(
			fc.property(level, noise, (mean, deviations) => {
				let [published, changes] = [0, 0];
				for (const deviation of deviations) {
					const next = materialForecast(published, Math.max(0, mean + deviation));
					if (next !== published) changes++;
					published = next;
				}
				expect(changes).toBeLessThanOrEqual(1);
				if (published > 0) expect(published).toBeGreaterThanOrEqual(MATERIAL.ends);
			}),
		);
	});
});
