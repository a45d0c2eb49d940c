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
		const { rows } = await sql<Visit & { userId: string | null }>`
			select coalesce(guest_id, user_id::text) as "personId", user_id as "userId", session_id as "sessionId",
				from_at as "from", to_at is null as "isRunning"
			from recordings join session_attendees on session_id = recordings.id
			where room_id = ${room.id} order by from_at desc, 1`.execute(this.#kysely);
		const stopped = [...room.sharing.values()].filter(({ isHidden, isWithdrawn }) => isHidden || isWithdrawn);
		const withdrawn = new Set(stopped.map(({ owner }) => owner));
		return rows.filter(({ personId: id, userId }) =>
			maySeeAttendance(who, room, { id, hasWithdrawn: withdrawn.has(id) || withdrawn.has(userId ?? id) }),
		);
	}

	/** Returns the ids of the meetings that a user has joined. */
	async exportOf(userId: string): Promise<string[]> {
		const { rows } = await sql<{ session_id: string }>`
			select distinct session_id from session_attendees where user_id = ${userId} order by 1`.execute(
			this.#kysely,
		);
		return rows.map(({ session_id }) => session_id);
	}

	/**
	 * Copies a guest's visits to an account. A withdrawal moves with its sensor, so the visits name both people while
	 * `moveSensors` runs, and a withdrawal of either hides them.
	 */
	async transfer(guestId: string, userId: string, moveSensors: () => Promise<void>): Promise<void> {
		await sql`
			with visits as (
				delete from session_attendees where guest_id = ${guestId} and user_id is null returning session_id)
			insert into session_attendees (session_id, user_id, guest_id)
			select session_id, ${userId}::uuid, ${guestId} from visits
			on conflict do nothing`.execute(this.#kysely);
		await moveSensors();
		await sql`
			insert into session_attendees (session_id, user_id)
			select session_id, ${userId}::uuid from session_attendees where guest_id = ${guestId}
			on conflict do nothing`.execute(this.#kysely);
	}

	get #kysely() {
		return this.#database.get().kysely;
	}
}
