import type { HostedPerson, ProgressSummary } from "@sensocto/protocol/schemas";
import { expect, it } from "vitest";
import { followedPeople, personItems } from "./person-items.ts";

const NOW = new Date(2026, 2, 31, 9).getTime();

const daysAgo = (days: number) => new Date(2026, 2, 31 - days, 8).toISOString();

function person(id: string, days_due: number | null, practised: number, more: object = {}): HostedPerson {
	const recent_sessions = Array.from({ length: practised }, (_, day) => ({
		from: daysAgo(day),
		is_practice: true,
	}));
	const last_session = recent_sessions[0] ?? { from: daysAgo(20) };
	return {
		id,
		name: id,
		recent_sessions,
		last_session,
		shares_practice: true,
		practice_pauses: [] as object[],
		follow_up: { is_absent: false, days_due },
		...more,
	} as HostedPerson;
}

const lines = (people: HostedPerson[], summaries: ProgressSummary[] = []) =>
	personItems(people, summaries, NOW).map(({ detail, text }) => [text, detail].join(", "));

it("lists a person as behind with less than half of the days, if at least two are missing", () => {
	const highestBehind = [1, 2, 3, 4, 5, 6, 7].map((due) =>
		[0, 1, 2, 3, 4, 5, 6, 7].findLast((done) => lines([person("Bo", due, done)]).length > 0),
	);
	expect(highestBehind).toEqual([undefined, 0, 1, 1, 2, 2, 3]);
	expect(lines([person("Bo", null, 0)])).toEqual([]);
});

it("gives each person one line, in which an absence replaces the plan", () => {
	const pacing = { pacer_rate: { min: 6, max: 6 }, following: { verdict: "not_followed", rate: 12 } };
	const summary = {
		id: "Bo",
		concerns: ["not_following", "lower_coherence", "feeling_bad"],
		bad_feelings: 4,
		sessions: [{ pacing }],
		trends: [{ measures: { coherence: { start: 71.2, recent: 55 } } }],
	} as ProgressSummary;
	const absent = person("Al", 5, 0, { follow_up: { is_absent: true, days_due: 5 } });
	expect(lines([absent, person("Bo", 5, 1), person("Cy", 5, 4)], [summary])).toEqual([
		expect.stringMatching(/^Al, Absent since (11 Mar|Mar 11)$/),
		"Bo, Felt bad 4 times in a row · Behind the plan: 1 of 5 days · Faster than the pacer · Coherence fell from 71 to 55\u00a0%",
	]);
});

it("follows simulated people only until the host has real ones", () => {
	const simulated = person("Simulated", 5, 0, { is_simulated: true });
	expect(followedPeople([simulated])).toEqual([simulated]);
	expect(followedPeople([simulated, person("Co-host", null, 0, { follow_up: null })])).toEqual([]);
});
