import type { Following, PacedResults, Pacing } from "@sensocto/protocol/schemas";
import { expect, it } from "vitest";
import { headlineOf } from "./headline.ts";

const NONE = { value: null, problem: "no_data" } as const;
const NOTHING = { coherence: NONE, heart_swing: NONE, heart_rate: NONE, rmssd: NONE, breathing_rate: NONE };
const only = (key: keyof PacedResults, value: number) => ({ ...NOTHING, [key]: { value, problem: null } });
const pacing = (verdict: Following["verdict"], rate: number | null, measured_percent = 96): Pacing => ({
	pacer_rate: { min: 6, max: 6 },
	duration_s: 600,
	source: "pulse",
	measured_percent,
	following: { verdict, basis: "heart", percent: 50, rate },
});

it.each<[string, number, Pacing]>([
	["Coherence: High", 82, pacing("followed", 6)],
	["Coherence", 82, pacing("followed", 6, 20)],
	["Coherence", 82, pacing("partly", 6)],
	["Coherence", 82, pacing("unclear", null)],
	["Faster than the pacer", 14.6, pacing("not_followed", 14.6)],
	["Slower than the pacer", 3.8, pacing("not_followed", 3.8)],
])("heads a coherence of 82 with %j and %d", (title, value, given) => {
	expect(headlineOf(only("coherence", 82), given)).toMatchObject({ title, value });
});

it("gives a person who measured only breathing a result, with its share of the time", () => {
	expect(headlineOf(only("breathing_rate", 6.1), pacing("followed", 6.1))).toMatchObject({
		title: "Breathing rate",
		value: 6.1,
		following: { short: "Followed the pacer" },
		measured: { text: "Measured for 96 % of the paced time." },
	});
	expect(headlineOf(NOTHING, { ...pacing("unclear", null), following: null })).toBeUndefined();
});
