import type { HostedPerson } from "@sensocto/protocol/schemas";
import { expect, it } from "vitest";
import { isBehind } from "./person-summary.ts";
import { sharedWeekText } from "./shared-week.ts";

const NOW = new Date(2026, 2, 31, 9).getTime();

const daysAgo = (days: number) => new Date(2026, 2, 31 - days, 8).toISOString();

it.each([
	["1 of 5 days", { from: null, until: daysAgo(7) }, true],
	["Paused", { from: daysAgo(0), until: null }, false],
	["Paused for 2 days", { from: daysAgo(4), until: daysAgo(2) }, false],
])("describes a week as %s", (text, pause, behind) => {
	const person = {
		shares_practice: true,
		practice_pauses: [pause],
		plan: { days_per_week: 5 },
		follow_up: { days_due: 5 },
		recent_sessions: [{ from: daysAgo(2), is_practice: true }],
	} as HostedPerson;
	expect(sharedWeekText(person, NOW)).toBe(text);
	expect(isBehind(person, NOW)).toBe(behind);
});
