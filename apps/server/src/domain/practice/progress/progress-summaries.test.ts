import { DAY_MS } from "@sensocto/protocol";
import type { ProgressEntry, Trends } from "@sensocto/protocol/schemas";
import { expect, it } from "vitest";
import { concernsOf } from "./progress-summaries.ts";

const NOW = Date.UTC(2026, 5, 1);

const ago = (days: number) => new Date(NOW - days * DAY_MS).toISOString();
const session = (days: number, verdict: string, measured_percent = 100) =>
	({ from: ago(days), pacing: { following: { verdict }, measured_percent } }) as ProgressEntry;

it.each([
	["the last two sessions", [session(1, "not_followed"), session(8, "not_followed")], true],
	["the only session", [session(1, "not_followed")], true],
	[
		"two around an unclear one",
		[session(1, "not_followed"), session(2, "unclear"), session(3, "not_followed")],
		true,
	],
	["one bad day", [session(1, "not_followed"), session(2, "followed")], false],
	["earlier sessions", [session(1, "partly"), session(2, "not_followed"), session(3, "not_followed")], false],
	["old sessions", [session(15, "not_followed"), session(22, "not_followed")], false],
	["a session that was hardly measured", [session(1, "not_followed", 20)], false],
	["no session", [], false],
])("another rate in %s", (_name, sessions, isConcern) => {
	expect(concernsOf(sessions, undefined, NOW)).toEqual(isConcern ? ["not_following"] : []);
});

it("reports a lower coherence only while it is current", () => {
	const trends = (days: number, verdict: string) =>
		({ to: ago(days), measures: { coherence: { verdict }, heart_rate: { verdict: "lower" } } }) as Trends;
	expect(concernsOf([], trends(3, "lower"), NOW)).toEqual(["lower_coherence"]);
	expect(concernsOf([], trends(15, "lower"), NOW)).toEqual([]);
	expect(concernsOf([], trends(3, "no_clear_change"), NOW)).toEqual([]);
});

it.each([
	["three bad answers", 1, [{ after: 1 }, { before: 4, after: 2 }, { before: 2 }, { after: 5 }], true],
	["three around a meeting", 1, [{ after: 1 }, undefined, { after: 2 }, { after: 2 }], true],
	["two", 1, [{ after: 1 }, { after: 1 }, { after: 3 }, { after: 1 }], false],
	["a practice that helped", 1, [{ before: 1, after: 3 }, { after: 1 }, { after: 1 }, { after: 1 }], false],
	["old answers", 15, [{ after: 1 }, { after: 1 }, { after: 1 }], false],
])("bad feelings: %s", (_name, days, feelings, isConcern) => {
	const sessions = feelings.map((feeling, index) => ({ ...session(days + index, "followed"), feeling }));
	expect(concernsOf(sessions, undefined, NOW)).toEqual(isConcern ? ["feeling_bad"] : []);
});
