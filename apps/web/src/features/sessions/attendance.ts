import type { GuidedSession } from "@sensocto/protocol/schemas";

type Meeting = Pick<GuidedSession, "attendees" | "from" | "participants" | "to">;

/** Returns the IDs of the people who joined a session or were measured in it, as far as the user may know. */
export function peopleAt({ attendees = [], participants }: Meeting): Set<string> {
	return new Set([
		...attendees,
		...participants.map(({ name_id, sensors, user_id }) => user_id ?? name_id ?? `sensor:${sensors[0]}`),
	]);
}

/** Whether a person joined a session or was measured in it. */
export function hasAttended(personId: string, session: Meeting): boolean {
	const isWorn = session.participants.some(({ sensors }) =>
		sensors.some((id) => `sensor:${id}` === personId),
	);
	return isWorn || peopleAt(session).has(personId);
}

/** Returns the sessions of a room that a person could attend. For a person who has rejoined, they start with the first visit. */
export function sinceJoining<Session extends Meeting>(
	personId: string,
	joinedAt: string | null | undefined,
	sessions: readonly Session[],
): Session[] {
	const visits = sessions.filter((each) => hasAttended(personId, each)).map(({ from }) => Date.parse(from));
	const sinceMs = Math.min(joinedAt ? Date.parse(joinedAt) : 0, ...visits);
	return sessions.filter(({ to }) => to === null || Date.parse(to) >= sinceMs);
}
