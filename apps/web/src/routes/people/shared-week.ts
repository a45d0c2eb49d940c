import type { HostedPerson } from "@sensocto/protocol/schemas";
import { overlaps } from "../../features/practice/course-weeks.ts";
import { practiceDays } from "../../features/practice/practice-week.ts";
import { counted } from "../../text/counted.ts";

/** One day as a host sees it. On a paused day, the person may have practised unseen. */
export interface SharedDay {
	/** The start of the day in the host's time zone, in ms. */
	readonly at: number;
	readonly state: "practised" | "paused" | "none";
}

/** Returns a person's last seven days, ending with today. */
export function sharedWeek(person: HostedPerson, nowMs: number): SharedDay[] {
	return practiceDays(person, nowMs).map(({ at, hasPractice }, index, days) => {
		if (hasPractice) return { at, state: "practised" };
		const end = days[index + 1]?.at ?? Number.POSITIVE_INFINITY;
		const isPaused = person.practice_pauses.some((pause) => overlaps(pause, { from: at, until: end }));
		return { at, state: isPaused ? "paused" : "none" };
	});
}

/** Whether the host gets none of a person's new practice, although the person shares it. */
export const isPausedNow = ({ practice_pauses }: HostedPerson): boolean =>
	practice_pauses.some(({ until }) => until === null);

/** Whether the host knows all of a person's last seven days. */
export const isWeekKnown = (person: HostedPerson, nowMs: number): boolean =>
	person.shares_practice &&
	!isPausedNow(person) &&
	sharedWeek(person, nowMs).every(({ state }) => state !== "paused");

/** Describes a person's week. Only a week that the host knows is compared with the plan. */
export function sharedWeekText(person: HostedPerson, nowMs: number): string {
	if (!person.shares_practice) return "Not shared";
	if (isPausedNow(person)) return "Paused";
	const states = sharedWeek(person, nowMs).map(({ state }) => state);
	const paused = states.filter((state) => state === "paused").length;
	if (paused > 0) return `Paused for ${counted(paused, "day")}`;
	const days = states.filter((state) => state === "practised").length;
	const goal = person.plan?.days_per_week ?? 0;
	return goal > 1 && days <= goal ? `${days} of ${goal} days` : counted(days, "day");
}
