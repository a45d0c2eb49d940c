import { expect, it } from "vitest";
import { differingConditions, kindsOf, likeSessions } from "./like-sessions.ts";
import type { Pacing, ProgressEntry } from "./schemas.ts";

const USUAL: Pacing = {
	pacer_rate: { min: 6, max: 6 },
	duration_s: 600,
	source: "pulse",
	measured_percent: 95,
	following: { verdict: "followed", basis: "heart", percent: 90, rate: 6 },
};
const entries = (...changes: Partial<Pacing>[]) =>
	changes.map(
		(change, index) =>
			({
				id: String(index),
				from: new Date(index).toISOString(),
				pacing: { ...USUAL, ...change },
			}) as ProgressEntry,
	);

it.each<[Partial<Pacing>, string[]]>([
	[{ duration_s: 1_200 }, []],
	[{ pacer_rate: { min: 5.5, max: 5.5 } }, ["pace"]],
	[{ pacer_rate: { min: 4.5, max: 6 } }, ["pace"]],
	[{ pacer_rate: null }, ["pace"]],
	[{ source: "heart", duration_s: 120 }, ["source", "length"]],
])("finds the differences of %j", (change, expected) => {
	expect(differingConditions(USUAL, { ...USUAL, ...change })).toEqual(expected);
});

it("compares neither a session at the person's own pace nor one that was hardly measured", () => {
	const all = entries(
		{},
		{ source: "heart" },
		{ following: { verdict: "unclear", basis: "heart", percent: 0, rate: null } },
		{ following: { verdict: "not_followed", basis: "heart", percent: 0, rate: 14 } },
		{ measured_percent: 30 },
	);
	expect(likeSessions(all, USUAL).map(({ id }) => id)).toEqual(["0", "2"]);
	expect(kindsOf(all).map(({ id }) => id)).toEqual(["2", "1"]);
});
