import { expect, it } from "vitest";
import { coherenceLevel, measuredIn, type ProgressEntry, usualRange } from "./progress-measures.ts";

it("has a usual range from five sessions, which never exceeds what has occurred", () => {
	expect(usualRange([50, 60, 70, 80])).toBeUndefined();
	expect(usualRange([50, 50, 60, 70, 70])).toEqual([50, 70]);
	expect(usualRange([40, 58, 60, 60, 62, 80])!.map(Math.round)).toEqual([47, 73]);
	expect(usualRange([20, 98, 99, 99, 99])![1]).toBe(99);
});

it("leads with breathing for a person who has never measured their heart", () => {
	const none = { value: null };
	const results = {
		coherence: none,
		heart_swing: none,
		heart_rate: none,
		rmssd: none,
		breathing_rate: { value: 6 },
	};
	expect(measuredIn([{ results } as ProgressEntry]).map(({ key }) => key)).toEqual(["breathing_rate"]);
});

it("has the levels of the live ring", () => {
	expect([49.9, 50, 75].map(coherenceLevel)).toEqual(["Low", "Medium", "High"]);
});
