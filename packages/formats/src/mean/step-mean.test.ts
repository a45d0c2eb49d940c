import { expect, it } from "vitest";
import { meanRuleOf } from "./step-mean.ts";

it.each([
	["pulses on an 8-bit cable", 500, (at: number) => (at % 100 < 5 ? 65_290 : 65_280), 65_280],
	["pulses from a high level", 500, (at: number) => (at % 100 < 5 ? 7 : 255), 255],
	["codes that hold until the next one", 500, (at: number) => 1 + (Math.floor(at / 100) % 3), 0],
	["a fast stream of codes", 20, (at: number) => 1 + (at % 7), 0],
	["a curve", 20, Math.sin, undefined],
	["a converter's counts", 500, (at: number) => Math.round(900 * Math.sin(at)), undefined],
])("finds the rule for a trigger with %s", (_, rateHz, valueAt, resting) => {
	const signal = {
		attributeId: "stim",
		attributeType: "numeric",
		unit: null,
		rateHz,
		precision: 64,
	} as const;
	const times = Float64Array.from({ length: 1_000 }, (_, at) => (1_000 * at) / rateHz);
	expect(meanRuleOf(signal, 0, { times, values: times.map((_, at) => valueAt(at)) })).toEqual(
		resting === undefined ? { kind: "level" } : { kind: "marker", resting },
	);
});
