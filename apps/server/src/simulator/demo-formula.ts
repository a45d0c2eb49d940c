import type { Draft } from "../domain/formulas/saved-formula.ts";

/** Shows how far a simulated person's heart rate rises and falls with each breath. It grows while the pacer runs. */
export const DEMO_FORMULA: Draft = {
	name: "Heart rate swing (simulated)",
	unit: "bpm",
	expression: "rate = 60000 / rr; mean(highest(rate, 12s) - lowest(rate, 12s), 10s)",
	everyMs: null,
	inputs: [
		{
			name: "rr",
			sensorId: "demo-room-1",
			attributeId: "rr",
			field: null,
			maxGapS: 5,
			rateHz: null,
			unit: "ms",
			measuredHz: null,
		},
	],
};
