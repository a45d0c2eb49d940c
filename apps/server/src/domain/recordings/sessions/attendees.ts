import { sql } from "kysely";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { maySeeAttendance } from "../../../policy/attendance.ts";
import { type Identity, isGuestId } from "../../../policy/identity.ts";
import type { Room } from "../../rooms/room.ts";

/** One person's presence in a meeting. */
export interface Visit {
	readonly personId: string;
	readonly sessionId: string;
	readonly from: Date;
	readonly isRunning: boolean;
}

/** Records who has joined a meeting, with or without a sensor. An entry grants no access to the session. */
export class Attendees {
	readonly #database: DatabaseRef;

	constructor(database: DatabaseRef) {
		this.#database = database;
	}

	/** A repeated call has no effect. */
	async add(sessionId: string, personId: string): Promise<void> {
		const column = sql.ref(isGuestId(personId) ? "guest_id" : "user_id");
		await sql`
			insert into session_attendees (session_id, ${column}) values (${sessionId}, ${personId})
			on conflict do nothing`.execute(this.#kysely);
	}

	/** Returns the visits to a room's meetings that the caller may see, newest first. */
	async inRoom(who: Identity, room: Room): Promise<Visit[]> {
		const { rows } = await sql<Visit>`
			select coalesce(user_id::text, guest_id) as "personId", session_id as "sessionId",
				from_at as "from", to_at is null as "isRunning"
			from recordings join session_attendees on session_id = recordings.id
			where room_id = ${room.id} order by from_at desc, 1`.execute(this.#kysely);
		const stopped = [...room.sharing.values()].filter(({ isHidden, isWithdrawn }) => isHidden || isWithdrawn);
		const withdrawn = new Set(stopped.map(({ owner }) => owner));
		return rows.filter(({ personId: id }) =>
			maySeeAttendance(who, room, { id, hasWithdrawn: withdrawn.has(id) }),
		);
	}

	/** Returns the ids of the meetings that a user has joined. */
	async exportOf(userId: string): Promise<string[]> {
		const { rows } = await sql<{ session_id: string }>`
			select session_id from session_attendees where user_id = ${userId} order by 1`.execute(this.#kysely);
		return rows.map(({ session_id }) => session_id);
	}

	/** Copies a guest's visits to an account. */
	async transfer(guestId: string, userId: string): Promise<void> {
		await sql`
			insert into session_attendees (session_id, user_id)
			select session_id, ${userId}::uuid from session_attendees where guest_id = ${guestId}
			on conflict do nothing`.execute(this.#kysely);
	}

	get #kysely() {
		return this.#database.get().kysely;
	}
}
