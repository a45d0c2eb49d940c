import { expect, it } from "vitest";
import { proposeStepMs } from "./export-step.ts";

it.each([
	[[4, 1_003, 5_000], 1_000],
	[[4, 1_000], 4],
	[[240_000], 300_000],
	[[9e9], 86_400_000],
	[[], 1_000],
])("proposes a step for the intervals %j", (intervals, stepMs) => {
	expect(proposeStepMs(intervals.map((interval_ms) => ({ interval_ms })))).toBe(stepMs);
});
