import { expect, it } from "vitest";
import { shownRange, usualRange } from "./usual-range.ts";

const risen = { verdict: "higher" as const, weeks: 6, start: 52, recent: 88, weekly_means: [] };

it("hides the usual range until it has left the start of a change behind", () => {
	const plateau = [86, 88, 87, 89, 88];
	expect(shownRange([50, 55, 70, 86, 90], "coherence", risen)).toBeUndefined();
	expect(shownRange(plateau, "coherence", risen)).toEqual(usualRange(plateau, "coherence"));
});

it("shows the usual range of an unchanged person", () => {
	const unchanged = { ...risen, verdict: "no_clear_change" as const, recent: 54 };
	expect(shownRange([50, 55, 52, 57, 51], "coherence", unchanged)).toHaveLength(2);
});
