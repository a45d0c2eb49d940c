import { expect, it } from "vitest";
import { derivedIds } from "./affected-series.ts";

const signals = (sources: Record<string, string | null>) =>
	Object.entries(sources).map(([attribute_id, derived_from]) => ({ attribute_id, derived_from }));

const SIGNALS = signals({
	ppg_rr_breathing: "ppg_rr",
	ppg_rr: "ppg",
	ppg: null,
	ppg_2: null,
	ppg_2_rr: "ppg_2",
});

it.each([
	["ppg", ["ppg_rr", "ppg_rr_breathing"]],
	["ppg_2", ["ppg_2_rr"]],
	["ppg_rr_breathing", []],
	[null, ["ppg_rr_breathing", "ppg_rr", "ppg_2_rr"]],
])("finds the signals that are derived from %s", (attributeId, expected) => {
	expect(derivedIds(attributeId, SIGNALS)).toEqual(expected);
});
