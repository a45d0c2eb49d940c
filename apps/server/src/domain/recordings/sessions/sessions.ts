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
import { uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import type { Identity } from "../../../policy/identity.ts";
import type { RoomPerson } from "../../rooms/live/presence.ts";
import type { Room } from "../../rooms/room.ts";
import type { RoomStore } from "../../rooms/room-store.ts";
import type { Phones } from "../../rooms/sharing/practice/phones.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import {
	isSession,
	type RecordingChange,
	type RecordingRows,
	type SessionChange,
} from "../recording-rows.ts";
import type { Recordings } from "../recordings.ts";
import type { RecordingRow, SessionRow, StoredPhase } from "../tables.ts";
import type { CheckedAssignment } from "../wearers.ts";
import type { Attendees } from "./attendees.ts";
import type { Participants } from "./participants.ts";

/** Dependencies of {@link Sessions}. */
export interface SessionsContext {
	readonly attendees: Pick<Attendees, "add" | "inRoom">;
	readonly clock: Clock;
	readonly ownership: Pick<Ownership, "ownedBy" | "resource" | "wornBy">;
	readonly participants: Participants;
	readonly phones: Pick<Phones, "takeBack">;
	/** Keeps a practice that is removed before its upload from arriving. */
	readonly closeReceipt: (id: string, roomId: string) => Promise<void>;
	readonly recordings: Pick<Recordings, "allows" | "wearers">;
	readonly rows: RecordingRows;
	readonly store: Pick<RoomStore, "practiceRoomsOf">;
	/** Returns the sensors of a room that a host's session records now. */
	readonly recordable: (room: Room, hostId: string) => string[];
}

/** A person, or a sensor that belongs to no participant. */
export interface Attendee {
	readonly personId?: string | undefined;
	readonly sensorId?: string | undefined;
}

/** The newest part of a list of sessions. */
export interface NewestSessions {
	readonly sessions: GuidedSession[];
	/** All other sessions started before this time. Undefined if there are none. */
	readonly before: Date | undefined;
}

/** The sensors and rooms by which attendees' sessions are found, and the condition that finds them. */
interface Traces {
	readonly worn: readonly string[];
	readonly practiceRooms: readonly string[];
	readonly attended: RawBuilder<boolean>;
}

/** Limits a list of sessions. */
export interface SessionFilter {
	/** Only sessions that started before this time. */
	readonly before?: Date | undefined;
	/** Only sessions in which at least this many phases have a pacer rate. */
	readonly minPacerRates?: number;
	/** Only practice whose plan has no paced phase. */
	readonly isUnpacedPractice?: boolean;
	/** Only sessions whose plan has a feedback. */
	readonly hasFeedback?: boolean;
	/** The number of sessions that the caller will probably read. */
	readonly expected?: number;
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
		const [session] = await collect(this.#list(who, sql`id = ${id}`));
		if (session === undefined) throw new SensoctoError("session_not_found", { id });
		return session;
	}

	/** Returns those of these sessions that the caller may see, newest first. */
	withIds(who: Identity, ids: readonly string[]): Promise<GuidedSession[]> {
		return collect(this.#list(who, sql`id = any(${ids}::uuid[])`));
	}

	/** Returns a room's sessions that the caller may see, newest first. */
	inRoom(who: Identity, roomId: string): Promise<GuidedSession[]> {
		return collect(this.heldIn(who, roomId));
	}

	/** Like {@link inRoom}, with the attendees whom the caller may see. */
	async withAttendees(who: Identity, room: Room): Promise<GuidedSession[]> {
		const visits = Map.groupBy(await this.#context.attendees.inRoom(who, room), ({ sessionId }) => sessionId);
		return (await this.inRoom(who, room.id)).map((session) => {
			const attendees = visits.get(session.id)?.map(({ personId }) => personId);
			return { ...session, ...(attendees && { attendees }) };
		});
	}

	/**
	 * Like {@link inRoom}, but reads older sessions only when they are needed.
	 *
	 * @param before Limits the result to sessions that started before this time.
	 */
	heldIn(who: Identity, roomId: string, before?: Date): AsyncGenerator<GuidedSession> {
		return this.#list(who, sql`room_id = ${roomId} and from_at < ${before ?? "infinity"}`);
	}

	/** Returns the running sessions of these rooms that the caller may see, newest first. */
	async runningIn(who: Identity, roomIds: readonly string[]): Promise<GuidedSession[]> {
		const unended = await collect(this.#list(who, sql`room_id = any(${roomIds}::uuid[]) and to_at is null`));
		// The last phase may have run out before the end is stored.
		return unended.filter(({ to }) => to === null);
	}

	/** Returns the sessions in which the caller can see a person as a participant, newest first. */
	ofPerson(who: Identity, personId: string): Promise<GuidedSession[]> {
		return collect(this.attendedBy(who, { personId }));
	}

	/** Like {@link ofPerson}, for a person or for a sensor. It reads older sessions only when they are needed. */
	async *attendedBy(
		who: Identity,
		{ personId, sensorId }: Attendee,
		{ before, expected, hasFeedback, isUnpacedPractice, minPacerRates }: SessionFilter = {},
	): AsyncGenerator<GuidedSession> {
		const { attended, practiceRooms, worn } = this.#tracesOf([{ personId, sensorId }]);
		const conditions = [attended];
		if (before !== undefined) conditions.push(sql`from_at < ${before}`);
		if (isUnpacedPractice)
			conditions.push(sql`room_id = any(${practiceRooms}::uuid[]) and not phases @> '[{"paced": true}]'`);
		if (hasFeedback) conditions.push(sql`phases @> '[{"feedback": {}}]'`);
		if (minPacerRates !== undefined)
			conditions.push(
				sql`jsonb_array_length(jsonb_path_query_array(phases, '$[*].pacer_rate')) >= ${minPacerRates}`,
			);
		for await (const session of this.#list(who, sql`${sql.join(conditions, sql` and `)}`, expected)) {
			const isAttended = session.participants.some(
				({ name_id, sensors, user_id }) =>
					(user_id ?? name_id ?? null) === personId || sensors.some((id) => worn.includes(id)),
			);
			if (isAttended) yield session;
		}
	}

	/** Returns up to `limit` sessions that the caller may see and that any of these may have attended, newest first. */
	async newestOf(who: Identity, attendees: readonly Attendee[], limit: number): Promise<NewestSessions> {
		const pages = this.#context.rows.sessions(this.#tracesOf(attendees).attended, limit);
		const rows: SessionRow[] = (await pages.next()).value;
		const last = rows[limit - 1];
		// Further sessions may have started at the same time as the last one.
		const before = last && new Date(last.from_at.getTime() + 1);
		const newest = rows.filter(({ from_at }) => before === undefined || from_at >= before);
		return { sessions: await this.#views(who, newest), before };
	}

	#tracesOf(attendees: readonly Attendee[]): Traces {
		const { ownership, store } = this.#context;
		const people = attendees.flatMap(({ personId }) => personId ?? []);
		const sensors = attendees.flatMap(({ sensorId }) => sensorId ?? []);
		const worn = [...sensors, ...people.flatMap((id) => ownership.ownedBy(id))];
		// Without accounts, the sensors that a person practises with have no owner.
		const practiceRooms = people.flatMap((id) => store.practiceRoomsOf(id)).map(({ id }) => id);
		const assigned = people.flatMap((id) =>
			ownership
				.wornBy(id)
				.flatMap((sensorId) => ownership.resource(sensorId).wearers ?? [])
				.flatMap(({ recordingId, wearerId }) => (wearerId === id ? recordingId : [])),
		);
		// With `?|` and many sensors, the planner would scan all sessions.
		const attended = sql<boolean>`(room_id = any(${practiceRooms}::uuid[]) or id = any(${assigned}::uuid[] || array(
			select distinct r.id from unnest(${worn}::text[]) worn join recordings r on r.sensors ? worn
			where r.room_id is not null and r.room_id <> all(${practiceRooms}::uuid[]))))`;
		return { worn, practiceRooms, attended };
	}

	/** Starts a session and returns its id. @throws SensoctoError `session_running`, `too_many_recordings` */
	async start(
		room: Room,
		hostId: string,
		name: string,
		plan: readonly PlannedPhase[],
		chosenId?: string,
		assignments: readonly CheckedAssignment[] = [],
	): Promise<string> {
		const { recordable, recordings } = this.#context;
		const { id } = await recordings.wearers.assignNew(
			{
				...(room.roomKind === "practice" ? { kind: "practice" } : { kind: "hosted", ownerId: hostId }),
				id: chosenId,
				roomId: room.id,
				name,
				sensors: recordable(room, hostId),
				phases: plan.map((phase) => this.#stored(phase)),
			},
			assignments,
		);
		return id;
	}

	/** Ends a room's running session, if there is one. */
	async endRunning(roomId: string): Promise<void> {
		const { rows } = this.#context;
		for await (const [row] of rows.sessions(sql`room_id = ${roomId} and to_at is null`))
			if (row !== undefined) await rows.change(row.id, { ended: true });
	}

	/** Renames or ends a session. @throws SensoctoError `session_not_found` */
	async change(roomId: string, id: string, change: RecordingChange): Promise<void> {
		await this.#requireInRoom(roomId, id);
		await this.#context.rows.change(id, change);
	}

	/** Deletes a session but not its samples. Hosts lose those of a practice. @throws SensoctoError `session_not_found` */
	async remove(roomId: string, id: string): Promise<void> {
		const { closeReceipt, phones, rows } = this.#context;
		const row = sessionInRoom(await rows.find(id), roomId, id);
		if (row.kind === "practice") {
			await closeReceipt(row.id, row.room_id);
			await phones.takeBack(row);
		}
		await rows.remove(id);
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
				clearsPauseRequests: !isPaused,
			};
		});
	}

	/**
	 * Sets the target of a member's feedback in the running phase. Their browser applies it, and stores it with their results.
	 * @throws SensoctoError `session_not_found`, `phase_ended`, `not_in_room`, `invalid_request`
	 */
	moveTarget(room: Room, id: string, personId: string, phase: number, value: number): Promise<void> {
		return this.#changePhases(room.id, id, ({ targets }, { phases: started }) => {
			if (phase !== started.length - 1) throw new SensoctoError("phase_ended");
			if (!room.members.has(personId)) throw new SensoctoError("not_in_room", { id: personId });
			if (started[phase]!.feedback === undefined)
				throw new SensoctoError("invalid_request", { received: phrase`the phase has no feedback` });
			const number = (targets[personId]?.number ?? 0) + 1;
			return { targets: { ...targets, [personId]: { phase, value, number } } };
		});
	}

	/** Changes the phases of a running session under a lock, and stores the session's end if that results. */
	#changePhases(
		roomId: string,
		id: string,
		decide: (row: SessionRow, timeline: SessionTimeline, now: number) => SessionChange,
	): Promise<void> {
		const { clock, rows } = this.#context;
		return rows.changeLocked(id, (found) => {
			const row = sessionInRoom(found, roomId, id);
			const now = clock.now();
			const timeline = timelineOf(row, now);
			if (timeline.end !== null) throw new SensoctoError("phase_ended");
			const change = decide(row, timeline, now);
			const { end } = timelineOf({ ...row, phases: change.phases ?? row.phases }, now);
			return { ...change, end };
		});
	}

	/** Stores or withdraws a person's request for a pause. @throws SensoctoError `session_not_found`, `phase_ended` */
	async setPause(roomId: string, id: string, person: RoomPerson, isWanted: boolean): Promise<void> {
		await this.#requireInRoom(roomId, id);
		await this.#context.rows.setPauseRequest(id, person, isWanted);
	}

	/** Records that a person has joined a running meeting. @throws SensoctoError `session_not_found`, `phase_ended` */
	async attend(roomId: string, id: string, personId: string): Promise<void> {
		const { attendees, clock, rows } = this.#context;
		const row = sessionInRoom(await rows.find(id), roomId, id);
		if (timelineOf(row, clock.now()).end !== null) throw new SensoctoError("phase_ended");
		await attendees.add(row.id, personId);
	}

	async #requireInRoom(roomId: string, id: string): Promise<void> {
		sessionInRoom(await this.#context.rows.find(id), roomId, id);
	}

	async *#list(
		who: Identity,
		condition: RawBuilder<boolean>,
		expected?: number,
	): AsyncGenerator<GuidedSession> {
		for await (const page of this.#context.rows.sessions(condition, expected))
			yield* await this.#views(who, page);
	}

	async #views(who: Identity, rows: readonly SessionRow[]): Promise<GuidedSession[]> {
		const { clock, participants, recordings } = this.#context;
		const visible = rows.filter((row) => recordings.allows(who, "see", row));
		const people = await participants.of(who, visible);
		return visible.map((row, index) => ({
			...progressOf(row, clock.now()),
			...(row.kind === "practice" && { is_practice: true }),
			participants: people[index]!,
		}));
	}

	#stored(phase: PlannedPhase): StoredPhase {
		return { ...phase, id: uuidV7(this.#context.clock.now()) };
	}
}

function sessionInRoom(row: RecordingRow | undefined, roomId: string, id: string): SessionRow {
	if (row === undefined || !isSession(row) || row.room_id !== roomId.toLowerCase())
		throw new SensoctoError("session_not_found", { id });
	return row;
}

async function collect(sessions: AsyncIterable<GuidedSession>): Promise<GuidedSession[]> {
	const all: GuidedSession[] = [];
	for await (const session of sessions) all.push(session);
	return all;
}
