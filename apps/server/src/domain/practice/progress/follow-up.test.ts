import { DAY_MS } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { type Client, followUpsOf, type Group } from "./follow-up.ts";

const NOW = Date.UTC(2026, 5, 1);
const SHARED = [{ from: null, until: null }];

const ago = (days: number) => NOW - days * DAY_MS;
const plan = (days: number) => ({ setAt: ago(days), daysPerWeek: 5 });

function client(id: string, lastSessionDays: number | undefined, more: Partial<Client> = {}): Client {
	const lastSessionAt = lastSessionDays === undefined ? undefined : ago(lastSessionDays);
	return {
		id,
		joinedAt: ago(50),
		lastSessionAt,
		isPaused: false,
		practiceGrants: [],
		plan: undefined,
		...more,
	};
}

const group = (lastMeetingDays: number, ...clients: Client[]): Group => ({
	lastMeetingAt: ago(lastMeetingDays),
	clients,
});
const absent = (...groups: Group[]) =>
	[...followUpsOf(groups, NOW)].filter(([, { is_absent }]) => is_absent).map(([id]) => id);
const due = (...groups: Group[]) =>
	[...followUpsOf(groups, NOW)].filter(([, { days_due }]) => days_due !== null).map(([id]) => id);

it("counts as absent only a person who was measured before, and has missed meetings for two weeks", () => {
	const weekly = group(
		2,
		client("came", 2),
		client("missed one", 9),
		client("missed two", 16),
		client("practises at home", 1),
		client("never measures", undefined),
		client("paused sharing", 30, { isPaused: true }),
		client("resumed sharing", 30, { practiceGrants: [{ from: ago(1), until: null }] }),
		client("came back yesterday", 40, { joinedAt: ago(1) }),
		client("left long ago", 70, { joinedAt: ago(100) }),
	);
	expect(absent(weekly)).toEqual(["missed two"]);
});

it("finds no one absent during a group's holidays, or after its course", () => {
	expect(absent(group(18, client("a", 18), client("b", 18)))).toEqual([]);
	const practises = { practiceGrants: SHARED, plan: plan(80) };
	const ended = group(22, client("keen", 1, practises), client("b", 22, practises), client("c", 36));
	expect(followUpsOf([ended], NOW).size).toBe(0);
});

it("finds an only client absent for a week, and then takes the course to have ended", () => {
	expect([13, 15, 22].map((days) => absent(group(days, client("a", days))))).toEqual([[], ["a"], []]);
});

it("does not take a new plan for a sign that meetings were missed", () => {
	const planned = { plan: plan(1) };
	expect(absent(group(30, client("a", 30, planned), client("b", 37, planned)))).toEqual([]);
});

it("expects the days of a plan only after a whole week in which the host could see the practice", () => {
	const usual = { practiceGrants: SHARED, plan: plan(30) };
	const closed = { from: null, until: ago(3) };
	const weekly = group(
		2,
		client("usual", 2, usual),
		client("never started", undefined, usual),
		client("plan of yesterday", 2, { ...usual, plan: plan(1) }),
		client("no goal", 2, { ...usual, plan: { setAt: ago(30), daysPerWeek: null } }),
		client("new member", 2, { ...usual, joinedAt: ago(2) }),
		client("not shared", 2, { ...usual, practiceGrants: [] }),
		client("paused", 2, { ...usual, practiceGrants: [closed] }),
		client("resumed", 2, { ...usual, practiceGrants: [closed, { from: ago(2), until: null }] }),
	);
	expect(due(weekly)).toEqual(["usual", "never started"]);
});

it("follows a course without meetings for as long as most of its clients practise", () => {
	const usual = { practiceGrants: SHARED, plan: plan(40) };
	const course = group(40, client("a", 1, usual), client("b", 3, usual), client("stopped", 20, usual));
	expect(due(course)).toEqual(["a", "b", "stopped"]);
});

it("keeps what one of a person's rooms has found", () => {
	const withPlan = group(2, client("a", 16, { practiceGrants: SHARED, plan: plan(30) }), client("b", 2));
	const onHoliday = group(16, client("a", 16), client("c", 16));
	expect(followUpsOf([withPlan, onHoliday], NOW).get("a")).toEqual({ is_absent: true, days_due: 5 });
});
