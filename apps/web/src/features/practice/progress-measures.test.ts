import { expect, it } from "vitest";
import { restingMeasures } from "./progress-measures.ts";

it("labels a fingertip's RMSSD as pulse rate variability", () => {
	expect(restingMeasures("pulse").map(({ title }) => title)).toEqual([
		"Heart rate",
		"Pulse rate variability (RMSSD)",
	]);
	expect(restingMeasures("heart").map(({ title }) => title)).toEqual(["Heart rate", "RMSSD"]);
});
