import { ClockMap, HOUR_MS } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { affectedResults, type SavedFormula } from "./saved-formula.ts";

const input = { name: "x", sensorId: "logger", attributeId: "level", field: null, unit: null };
const formula = {
	sensorId: "doubled",
	expression: "2 * x",
	everyMs: null,
	inputs: [{ ...input, maxGapS: 10, rateHz: 1, measuredHz: 1 }],
} as unknown as SavedFormula;

it.each([
	["measured", HOUR_MS],
	["inferred", 0],
] as const)("finds the results of deleted samples whose offset is %s", (source, appliedMs) => {
	const timeline = new ClockMap([{ from: 0, offset_ms: HOUR_MS, source }], 10 * HOUR_MS);
	const deleted = { ...input, derivedIds: [], fromMs: 1_000, toMs: 2_000, offsetMs: HOUR_MS };
	const ranges = affectedResults(formula, deleted, timeline);
	expect(ranges).toMatchObject([{ sensorId: "doubled", fromMs: 1_000 + appliedMs }]);
	expect(ranges[0]!.toMs).toBeGreaterThanOrEqual(2_000 + appliedMs);
});
