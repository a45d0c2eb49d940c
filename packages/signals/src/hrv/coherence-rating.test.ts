import { expect, it } from "vitest";
import { coherenceLevel } from "./coherence-rating.ts";

it.each([
	["followed", ["low", "medium", "high"]],
	["no_pacer", ["low", "medium", "high"]],
	["partly", ["low", "medium", null]],
	["unclear", ["low", "medium", null]],
	["not_followed", [null, null, null]],
] as const)("rates coherence with the verdict %s as %j", (verdict, levels) => {
	expect([0.499, 0.5, 0.75].map((share) => coherenceLevel(share, verdict))).toEqual(levels);
});
