import type { PacedResults, Pacing, ReportProblem } from "@sensocto/protocol/schemas";
import { expect, it } from "vitest";
import { adviceFor } from "./result-advice.ts";

const PACING: Pacing = {
	pacer_rate: { min: 6, max: 6 },
	duration_s: 600,
	source: "pulse",
	measured_percent: 90,
	following: null,
};

const advice = (problem: ReportProblem | null, pacing: Partial<Pacing>) =>
	adviceFor({ coherence: { problem, value: problem === null ? 70 : null } } as PacedResults, {
		...PACING,
		...pacing,
	});

it("gives no advice for a rated result", () => {
	expect(advice(null, {})).toBeUndefined();
});

it.each<[ReportProblem | null, Partial<Pacing>, RegExp]>([
	["no_data", { source: null }, /Nothing was measured.*Options/],
	["no_data", { source: "breathing" }, /needs the heartbeat.*your pulse/],
	["too_noisy", {}, /irregular.*Sit still/],
	["no_beats", {}, /each beat.*another chest strap/],
	[
		"too_many_gaps",
		{
			interruptions: [
				{ cause: "slow", seconds: 9 },
				{ cause: "hidden", seconds: 300 },
			],
		},
		/locked.*screen on/,
	],
	[null, { measured_percent: 20 }, /only 20 %.*Sit still/],
	[
		null,
		{ following: { verdict: "not_followed", basis: "heart", percent: 0, rate: 14 } },
		/pacer's rate.*easier rhythm/,
	],
])("gives a reason and a tip for %s with %j", (problem, pacing, expected) => {
	const { reason, tip } = advice(problem, pacing)!;
	expect(`${reason} ${tip}`).toMatch(expected);
});
