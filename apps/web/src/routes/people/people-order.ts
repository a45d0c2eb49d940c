import type { HostedPerson } from "@sensocto/protocol/schemas";
import { isOld, mainMeasure, trendIn } from "../../features/practice/trend-text.ts";
import { daysPractised, lastSeenAt, type PersonSummary } from "./person-summary.ts";
import { isWeekKnown } from "./shared-week.ts";

/** The orders of the list. Each starts with the people who are most likely to need their host. */
export const ORDERS = [
	{ id: "name", label: "Name" },
	{ id: "session", label: "Longest absent" },
	{ id: "days", label: "Fewest days" },
	{ id: "minutes", label: "Fewest minutes" },
	{ id: "pacer", label: "Not following the pacer" },
	{ id: "trend", label: "Falling trend" },
] as const;

type Order = (typeof ORDERS)[number]["id"];

const PACER_VERDICTS = ["not_followed", "partly", "followed"];
const TREND_VERDICTS = ["lower", "no_clear_change", "higher"];

/** Sorts people, who are in the order of their names. Those without a current value come last. */
export function sortPeople(
	people: readonly HostedPerson[],
	order: Order,
	summaryOf: (person: HostedPerson) => PersonSummary | undefined,
	nowMs: number,
): HostedPerson[] {
	const ranked = people.map((person) => ({
		person,
		rank: rankOf(person, order, summaryOf(person), nowMs) ?? Number.MAX_SAFE_INTEGER,
	}));
	return ranked.sort((a, b) => a.rank - b.rank).map(({ person }) => person);
}

function rankOf(
	person: HostedPerson,
	order: Order,
	summary: PersonSummary | undefined,
	nowMs: number,
): number | undefined {
	switch (order) {
		case "name":
			return undefined;
		case "session":
			return Date.parse(lastSeenAt(person) ?? "") || undefined;
		case "days":
			return isWeekKnown(person, nowMs) ? daysPractised(person, nowMs) : undefined;
		case "minutes":
			return isWeekKnown(person, nowMs) ? summary?.measuredMinutes : undefined;
		case "pacer": {
			const last = summary?.lastPaced;
			if (last === undefined || isOld(last.from, nowMs)) return undefined;
			return positionIn(PACER_VERDICTS, last.pacing.following?.verdict);
		}
		case "trend": {
			const trends = summary?.trends?.[0];
			if (trends === undefined || isOld(trends.to, nowMs)) return undefined;
			const measure = mainMeasure(trends);
			return positionIn(TREND_VERDICTS, measure && trendIn(trends, measure)?.verdict);
		}
	}
}

const positionIn = (verdicts: readonly string[], verdict: string | undefined): number | undefined =>
	verdict !== undefined && verdicts.includes(verdict) ? verdicts.indexOf(verdict) : undefined;
