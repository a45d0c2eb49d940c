import type { HostedPerson, ProgressSummary } from "@sensocto/protocol/schemas";
import { progressHref } from "../../features/practice/practice-api.ts";
import { changeText } from "../../features/practice/trend-text.ts";
import { dayText } from "../../text/date-text.ts";
import { daysPractised, isBehind, lastSeenAt } from "../people/person-summary.ts";
import { sharedWeek } from "../people/shared-week.ts";
import { followingFact } from "../report/headline.ts";
import type { AttentionItem } from "./attention-items.ts";

interface Reason {
	readonly kind: AttentionItem["kind"];
	readonly text: string;
}

/** Returns the people whom Home follows. The demo's people are an example, which a host with real ones no longer needs. */
export function followedPeople(people: readonly HostedPerson[]): HostedPerson[] {
	const real = people.filter(({ is_simulated }) => !is_simulated);
	return (real.length > 0 ? real : people).filter(({ follow_up }) => follow_up !== null);
}

/** Returns one line for each person who needs their host, with all reasons. */
export function personItems(
	people: readonly HostedPerson[],
	summaries: readonly ProgressSummary[],
	nowMs: number,
): AttentionItem[] {
	return people.flatMap((person): AttentionItem[] => {
		const summary = summaries.find(({ id }) => id === person.id);
		const reasons = [
			...feelingReasons(summary),
			...attendanceReasons(person, nowMs),
			...(summary ? resultReasons(summary) : []),
		];
		const [first] = reasons;
		if (first === undefined) return [];
		return [
			{
				key: [person.id, first.kind].join(),
				kind: first.kind,
				text: person.name,
				detail: reasons.map(({ text }) => text).join(" · "),
				...(person.shares_practice && { days: sharedWeek(person, nowMs) }),
				href: progressHref(person.id),
				isDismissible: true,
			},
		];
	});
}

function feelingReasons(summary: ProgressSummary | undefined): Reason[] {
	if (!summary?.concerns.includes("feeling_bad")) return [];
	return [{ kind: "unwell", text: `Felt bad ${summary.bad_feelings} times in a row` }];
}

function attendanceReasons(person: HostedPerson, nowMs: number): Reason[] {
	const { follow_up } = person;
	const seenAt = lastSeenAt(person);
	if (follow_up?.is_absent && seenAt !== undefined)
		return [{ kind: "absent", text: `Absent since ${dayText(seenAt)}` }];
	if (!isBehind(person, nowMs)) return [];
	const days = daysPractised(person, nowMs);
	return [{ kind: "behind", text: `Behind the plan: ${days} of ${follow_up?.days_due} days` }];
}

function resultReasons({ concerns, sessions, trends }: ProgressSummary): Reason[] {
	const reasons: Reason[] = [];
	const missed = sessions.find(({ pacing }) => pacing.following?.verdict === "not_followed");
	const fact = missed && followingFact(missed.pacing);
	if (concerns.includes("not_following") && fact) reasons.push({ kind: "off_pace", text: fact.short });
	const coherence = trends?.[0]?.measures.coherence;
	if (concerns.includes("lower_coherence") && coherence) {
		const change = changeText(coherence, { digits: 0, unit: "%" });
		reasons.push({ kind: "lower", text: `Coherence fell ${change}` });
	}
	return reasons;
}
