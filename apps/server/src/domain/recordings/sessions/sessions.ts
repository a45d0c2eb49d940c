import {
	pausedAt,
	phrase,
	progressOf,
	SESSION_LIMITS,
	SensoctoError,
	type SessionTimeline,
	timelineOf,
} from "@sensocto/protocol";
import type { GuidedSession, PlannedPhase } from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import { type RawBuilder, sql } from "kysely";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { withinLimits } from "../../../infrastructure/database/row-limits.ts";
import { uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import type { Identity } from "../../../policy/identity.ts";
import type { RoomPerson } from "../../rooms/live/presence.ts";
import type { Room } from "../../rooms/room.ts";
import type { RoomStore } from "../../rooms/room-store.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import { practiceLimit, type Recordings, recordingLimit } from "../recordings.ts";
import type { StoredPhase } from "../tables.ts";
import type { Participants } from "./participants.ts";
import type { SessionRow } from "./timeline.ts";

/** Number of sessions per query. Other work runs between the queries of a long list. */
const PAGE_SIZE = 500;

/** Dependencies of {@link Sessions}. */
export interface SessionsContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly ownership: Pick<Ownership, "ownedBy">;
	readonly participants: Participants;
	readonly recordings: Pick<Recordings, "allows" | "change" | "load">;
	readonly store: Pick<RoomStore, "find" | "practiceRoomsOf">;
	/** Returns the sensors of a room that a host's session records now. */
	readonly recordable: (room: Room, hostId: string) => string[];
}

/**
 * Reads and changes sessions. A session refers to the history and grants no access to it.
 *
 * Methods that take an identity check the policy. For the others, the route has checked the permission in the room.
 */
export class Sessions {
	readonly #context: SessionsContext;

	constructor(context: SessionsContext) {
		this.#context = context;
	}

	/** @throws SensoctoError `session_not_found`, also if the caller may not see the session */
	async get(who: Identity, id: string): Promise<GuidedSession> {
		const [session] = await this.#views(who, await this.#rows().where("id", "=", id).execute());
		if (session === undefined) throw new SensoctoError("session_not_found", { id });
		return session;
	}

	/** Returns a room's sessions that the caller may see, newest first. */
	async inRoom(who: Identity, roomId: string): Promise<GuidedSession[]> {
		return this.#list(who, sql<boolean>`room_id = ${roomId}`);
	}

	/** Returns the sessions in which the caller can see a person as a participant, newest first. */
	async ofPerson(who: Identity, personId: string): Promise<GuidedSession[]> {
		return this.attendedBy(who, { personId });
	}

	/** Like {@link ofPerson}, for a person or for a sensor. */
	async attendedBy(
		who: Identity,
		{ personId, sensorId }: { personId?: string; sensorId?: string },
	): Promise<GuidedSession[]> {
		const { ownership, store } = this.#context;
		const worn = personId === undefined ? [sensorId] : ownership.ownedBy(personId);
		// Without accounts, the sensors that a person practises with have no owner.
		const practiceRooms = personId === undefined ? [] : store.practiceRoomsOf(personId).map(({ id }) => id);
		const all = await this.#list(
			who,
			sql<boolean>`(sensors ?| ${worn}::text[] or room_id = any(${practiceRooms}::uuid[]))`,
		);
		return all.filter(({ participants }) =>
			participants.some(
				({ sensors, user_id }) => user_id === personId || sensors.some((id) => worn.includes(id)),
			),
		);
	}

	/** Starts a session and returns its id. @throws SensoctoError `session_running`, `too_many_recordings` */
	async start(room: Room, hostId: string, name: string, plan: readonly PlannedPhase[]): Promise<string> {
		const { clock, recordable, recordings } = this.#context;
		const isPractice = room.practiceOf !== undefined;
		const limit = isPractice ? practiceLimit(room.id) : recordingLimit(hostId);
		const row = await withinLimits(this.#kysely, [limit], (transaction) =>
			transaction
				.insertInto("recordings")
				.values({
					id: uuidV7(clock.now()),
					owner_id: isPractice ? null : hostId,
					room_id: room.id,
					name,
					sensors: JSON.stringify(recordable(room, hostId)),
					phases: JSON.stringify(plan.map((phase) => this.#stored(phase))),
					from_at: new Date(clock.now()),
				})
				.onConflict((conflict) => conflict.doNothing())
				.returning("id")
				.executeTakeFirst(),
		);
		if (row === undefined) throw new SensoctoError("session_running");
		await recordings.load();
		return row.id;
	}

	/** Ends a room's running session, if there is one. */
	async endRunning(roomId: string): Promise<void> {
		const row = await this.#rows()
			.where("room_id", "=", roomId)
			.where("to_at", "is", null)
			.executeTakeFirst();
		if (row !== undefined) await this.#context.recordings.change(row.owner_id, row.id, { ended: true });
	}

	/**
	 * Ends the running phase, and starts `added` or else the next phase of the plan. After the last phase, the session ends.
	 * @throws SensoctoError `session_not_found`, `phase_ended`, `room_full`
	 */
	advance(roomId: string, id: string, current: number, added?: PlannedPhase): Promise<void> {
		return this.#changePhases(roomId, id, (row, { phases: started }, now) => {
			if (current !== started.length - 1) throw new SensoctoError("phase_ended");
			const phases = row.phases
				.with(current, { ...row.phases[current]!, actual_ms: Math.max(1, now - started[current]!.from) })
				.toSpliced(current + 1, 0, ...(added === undefined ? [] : [this.#stored(added)]));
			if (phases.length > SESSION_LIMITS.phases)
				throw new SensoctoError("room_full", {
					limit: SESSION_LIMITS.phases,
					of: phrase`phases in a session`,
				});
			return { phases };
		});
	}

	/**
	 * Pauses or resumes the running phase. Resuming clears the requests for a pause. A repeated call has no effect.
	 * @throws SensoctoError `session_not_found`, `phase_ended`, `room_full`
	 */
	setPaused(roomId: string, id: string, isPaused: boolean): Promise<void> {
		return this.#changePhases(roomId, id, ({ phases }, timeline, now) => {
			const since = pausedAt(timeline);
			if (isPaused === (since !== undefined)) return { phases };
			if (isPaused && phases.flatMap(({ paused = [] }) => paused).length >= SESSION_LIMITS.pauses)
				throw new SensoctoError("room_full", {
					limit: SESSION_LIMITS.pauses,
					of: phrase`pauses in a session`,
				});
			const current = timeline.phases.length - 1;
			const { from, paused: earlier = [] } = timeline.phases[current]!;
			// This node's clock may be behind that of the node that stored the last change.
			const at = Math.max(now, since ?? earlier.at(-1)?.to ?? from);
			const paused =
				since === undefined
					? [...earlier, { from: at, to: null }]
					: earlier.with(-1, { from: since, to: at });
			return {
				phases: phases.with(current, { ...phases[current]!, paused }),
				...(!isPaused && { pauses: "{}" }),
			};
		});
	}

	/** Changes the phases of a running session under a lock, and stores the session's end if that results. */
	async #changePhases(
		roomId: string,
		id: string,
		change: (
			row: SessionRow,
			timeline: SessionTimeline,
			now: number,
		) => { phases: StoredPhase[]; pauses?: string },
	): Promise<void> {
		const { clock, recordings } = this.#context;
		await this.#kysely.transaction().execute(async (transaction) => {
			const row = await this.#rows(transaction)
				.where("id", "=", id)
				.where("room_id", "=", roomId)
				.forUpdate()
				.executeTakeFirst();
			if (row === undefined) throw new SensoctoError("session_not_found", { id });
			const now = clock.now();
			const timeline = timelineOf(row, now);
			if (timeline.end !== null) throw new SensoctoError("phase_ended");
			const { phases, ...rest } = change(row, timeline, now);
			const to = timelineOf({ ...row, phases }, now).end;
			await transaction
				.updateTable("recordings")
				.set({
					...rest,
					phases: JSON.stringify(phases),
					updated_at: new Date(now),
					...(to !== null && { to_at: new Date(to), pauses: "{}" }),
				})
				.where("id", "=", id)
				.execute();
		});
		await recordings.load();
	}

	/** Returns the id of the account whose recording a session is, or null for practice. @throws SensoctoError `session_not_found` */
	async ownerOf(roomId: string, id: string): Promise<string | null> {
		const row = await this.#rows().where("id", "=", id).where("room_id", "=", roomId).executeTakeFirst();
		if (row === undefined) throw new SensoctoError("session_not_found", { id });
		return row.owner_id;
	}

	/** Stores or withdraws a person's request for a pause. @throws SensoctoError `session_not_found`, `phase_ended` */
	async setPause(roomId: string, id: string, person: RoomPerson, isWanted: boolean): Promise<void> {
		const pauses = isWanted
			? sql<string>`pauses || jsonb_build_object(${person.id}::text, ${person.name}::text)`
			: sql<string>`pauses - ${person.id}::text`;
		await this.ownerOf(roomId, id);
		const { numUpdatedRows } = await this.#kysely
			.updateTable("recordings")
			.set({ pauses })
			.where("id", "=", id)
			.where("to_at", "is", null)
			.executeTakeFirstOrThrow();
		if (numUpdatedRows === 0n) throw new SensoctoError("phase_ended");
		await this.#context.recordings.load();
	}

	async #list(who: Identity, condition: RawBuilder<boolean>): Promise<GuidedSession[]> {
		// By id, because a session that starts meanwhile shifts the pages.
		const found = new Map<string, GuidedSession>();
		for (let offset = 0; ; offset += PAGE_SIZE) {
			const rows = await this.#rows().where(condition).offset(offset).execute();
			for (const session of await this.#views(who, rows)) found.set(session.id, session);
			if (rows.length < PAGE_SIZE) return [...found.values()];
		}
	}

	async #views(who: Identity, rows: readonly SessionRow[]): Promise<GuidedSession[]> {
		const { clock, participants, recordings, store } = this.#context;
		const visible = rows.filter((row) => recordings.allows(who, "see", row));
		const people = await participants.of(who, visible);
		return visible.map((row, index) => ({
			...progressOf(row, clock.now()),
			...(store.find(row.room_id)?.practiceOf !== undefined && { is_practice: true }),
			participants: people[index]!,
		}));
	}

	#stored(phase: PlannedPhase): StoredPhase {
		return { ...phase, id: uuidV7(this.#context.clock.now()) };
	}

	#rows(kysely = this.#kysely) {
		return kysely
			.selectFrom("recordings")
			.selectAll()
			.where("room_id", "is not", null)
			.$narrowType<{ room_id: string }>()
			.orderBy("from_at", "desc")
			.orderBy("id", "desc")
			.limit(PAGE_SIZE);
	}

	get #kysely() {
		return this.#context.database.get().kysely;
	}
}
