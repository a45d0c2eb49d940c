import { CURRENT_RESULT_MS, WEEK_MS } from "@sensocto/protocol";
import type { HostedPerson } from "@sensocto/protocol/schemas";
import type { PracticeGrant } from "../../../policy/rooms.ts";

/** A course goes on for this long after its last meeting or change of plan, in ms. */
const COURSE_MS = 3 * WEEK_MS;
/** A person without a session for this long has left the course, in ms. */
const LEFT_MS = 8 * WEEK_MS;

/** A member of a room who is neither a host nor a viewer. Times are in ms since 1970, and those of sessions are the ones that the host may read. */
export interface Client {
	readonly id: string;
	readonly joinedAt: number;
	/** The start of the last session, in any room or alone. */
	readonly lastSessionAt: number | undefined;
	/** Whether the person has stopped sharing a sensor with the room, or paused their practice. They may then attend unseen. */
	readonly isPaused: boolean;
	readonly practiceGrants: readonly PracticeGrant[];
	/** The person's plan, if it is from this room. */
	readonly plan: { readonly setAt: number; readonly daysPerWeek: number | null } | undefined;
}

/** The clients of one room. */
export interface Group {
	readonly clients: readonly Client[];
	/** The start of the last finished session that a client attended. */
	readonly lastMeetingAt: number | undefined;
}

/** A person's absence, and the days of practice that are due. */
export type FollowUp = NonNullable<HostedPerson["follow_up"]>;

/** Returns an entry for each person who takes part in a running course, by id. Data that the host cannot read raises no concern. */
export function followUpsOf(groups: readonly Group[], nowMs: number): Map<string, FollowUp> {
	const followUps = new Map<string, FollowUp>();
	for (const group of groups) {
		const isRunning = isCourseRunning(group, nowMs);
		for (const client of group.clients) {
			const { id, joinedAt, lastSessionAt = joinedAt, plan } = client;
			const hasNewPlan = isWithin(COURSE_MS, plan?.setAt, nowMs);
			if (!(isRunning || hasNewPlan) || !isWithin(LEFT_MS, Math.max(joinedAt, lastSessionAt), nowMs))
				continue;
			const inOtherRooms = followUps.get(id);
			followUps.set(id, {
				is_absent: inOtherRooms?.is_absent || (isRunning && isAbsent(client, group, nowMs)),
				days_due: inOtherRooms?.days_due ?? daysDue(client, nowMs),
			});
		}
	}
	return followUps;
}

const isWithin = (ms: number, at: number | undefined, nowMs: number): boolean =>
	at !== undefined && nowMs - at <= ms;

/** A course without meetings runs for as long as most of its clients practise. */
function isCourseRunning({ clients, lastMeetingAt }: Group, nowMs: number): boolean {
	const active = clients.filter(({ lastSessionAt }) => isWithin(CURRENT_RESULT_MS, lastSessionAt, nowMs));
	return isWithin(COURSE_MS, lastMeetingAt, nowMs) || active.length > clients.length / 2;
}

function isAbsent(
	{ isPaused, joinedAt, lastSessionAt, practiceGrants }: Client,
	group: Group,
	nowMs: number,
): boolean {
	// A person who has never been seen may attend without a device.
	if (lastSessionAt === undefined || isPaused) return false;
	// They may have practised until the end of a pause.
	const seenAt = Math.max(joinedAt, lastSessionAt, practiceGrants.at(-1)?.from ?? 0);
	if (isWithin(CURRENT_RESULT_MS, seenAt, nowMs)) return false;
	// No one is absent during a group's holidays. An only client's meetings do not take place without them.
	const { clients, lastMeetingAt = seenAt } = group;
	return lastMeetingAt > seenAt || clients.length === 1;
}

/** Returns the plan's days per week, if the person has had the plan and shared their practice for a whole week. */
function daysDue({ joinedAt, plan, practiceGrants }: Client, nowMs: number): number | null {
	const grant = practiceGrants.at(-1);
	if (plan === undefined || grant === undefined || grant.until !== null) return null;
	const since = Math.max(joinedAt, plan.setAt, grant.from ?? joinedAt);
	return isWithin(WEEK_MS, since, nowMs) ? null : plan.daysPerWeek;
}
