import { SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { type Kysely, type RawBuilder, type Selectable, sql, type UpdateObject } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { type RowLimit, withinLimits } from "../../infrastructure/database/row-limits.ts";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { MAX_RECORDINGS } from "../quotas/max-recordings.ts";
import type { RecordingRow, RecordingsTable, SessionRow, StoredPhase } from "./tables.ts";

/** Maximum number of sessions per query. Other work runs between the queries of a long list. */
const PAGE_SIZE = 500;

/** Size of the first page. Most callers stop after the newest few sessions, so each further page only doubles it. */
const FIRST_PAGE_SIZE = 16;

/** Dependencies of {@link RecordingRows}. */
export interface RecordingRowsContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	/** Called and awaited after each write. */
	readonly afterWrite: () => Promise<void>;
}

/** A new recording. Times are in ms since 1970. */
export type NewRecording = {
	/** Default: a new id. */
	readonly id?: string | undefined;
	readonly name: string;
	readonly sensors: readonly string[];
	readonly from?: number;
	readonly to?: number | null;
	readonly clockOffsets?: Readonly<Record<string, number>>;
	readonly phases?: readonly StoredPhase[];
} & (
	| { readonly kind: "plain"; readonly ownerId: string; readonly followedRoomId?: string | undefined }
	| { readonly kind: "hosted"; readonly ownerId: string; readonly roomId: string }
	| { readonly kind: "practice"; readonly roomId: string }
);

/** A change that a user can make to every kind of recording. */
export interface RecordingChange {
	readonly name?: string;
	readonly ended?: true;
}

/** A change to a running session. */
export interface SessionChange {
	readonly phases?: readonly StoredPhase[];
	readonly addedSensors?: readonly string[];
	/** Numbers of the phases and pause changes whose effects have been applied. */
	readonly announced?: { readonly phases: number; readonly pauses: number };
	readonly clearsPauseRequests?: boolean;
	readonly targets?: SessionRow["targets"];
	/** End of the session in ms since 1970, or null if it continues. */
	readonly end?: number | null;
}

/** Reads and writes the table of recordings, sessions and practice. It checks no permissions. */
export class RecordingRows {
	readonly #context: RecordingRowsContext;

	constructor(context: RecordingRowsContext) {
		this.#context = context;
	}

	async find(id: string): Promise<RecordingRow | undefined> {
		const row = await this.#select().where("id", "=", id).executeTakeFirst();
		return row && withKind(row);
	}

	/** Returns the stored clock offsets of recordings in ms, by recording id and sensor id. */
	async clockOffsets(ids: readonly string[]): Promise<Map<string, Map<string, number>>> {
		const rows = await this.#kysely
			.selectFrom("recordings")
			.select(["id", "clock_offsets"])
			.where(sql<boolean>`id = any(${ids}::uuid[])`)
			.execute();
		return new Map(rows.map(({ clock_offsets, id }) => [id, new Map(Object.entries(clock_offsets))]));
	}

	/** Returns the ids of ended sessions between two ids, highest first. An id starts with the time of its creation. */
	async endedSessionIds(above: string, below: string, limit: number): Promise<string[]> {
		const rows = await this.#kysely
			.selectFrom("recordings")
			.select("id")
			.where("id", ">", above)
			.where("id", "<", below)
			.where("room_id", "is not", null)
			.where("to_at", "is not", null)
			.orderBy("id", "desc")
			.limit(limit)
			.execute();
		return rows.map(({ id }) => id);
	}

	/** Returns the recordings of all kinds that have not ended. */
	async running(): Promise<RecordingRow[]> {
		const rows = await this.#select().where("to_at", "is", null).execute();
		return rows.map(withKind);
	}

	/** Returns a user's recordings and hosted sessions, newest first. */
	async ownedBy(ownerId: string): Promise<RecordingRow[]> {
		const rows = await this.#select()
			.where("owner_id", "=", ownerId)
			.orderBy("from_at", "desc")
			.limit(MAX_RECORDINGS)
			.execute();
		return rows.map(withKind);
	}

	/** Yields the sessions that match a condition in pages, newest first. A page is read only when it is needed. */
	async *sessions(
		condition: RawBuilder<boolean>,
		firstPageSize = FIRST_PAGE_SIZE,
	): AsyncGenerator<SessionRow[]> {
		const all = this.#select()
			.where("room_id", "is not", null)
			.where(condition)
			.orderBy("from_at", "desc")
			.orderBy("id", "desc");
		let query = all;
		for (let size = firstPageSize; ; size = Math.min(2 * size, PAGE_SIZE)) {
			const rows = await query.limit(size).execute();
			yield rows.map(withKind).filter(isSession);
			const last = rows[size - 1];
			if (last === undefined) return;
			query = all.where(sql<boolean>`(from_at, id) < (${last.from_at}, ${last.id})`);
		}
	}

	/** @throws SensoctoError `too_many_recordings`, `session_running` */
	async insert(recording: NewRecording): Promise<RecordingRow> {
		const { clock } = this.#context;
		const { clockOffsets = {}, from, name, phases = [], sensors, to } = recording;
		const row = await withinLimits(this.#kysely, [limitOf(recording)], (transaction) =>
			transaction
				.insertInto("recordings")
				.values({
					id: recording.id ?? uuidV7(clock.now()),
					owner_id: recording.kind === "practice" ? null : recording.ownerId,
					room_id: recording.kind === "plain" ? null : recording.roomId,
					followed_room_id: recording.kind === "plain" ? recording.followedRoomId : null,
					name,
					sensors: JSON.stringify(sensors),
					clock_offsets: JSON.stringify(clockOffsets),
					phases: JSON.stringify(phases),
					from_at: new Date(from ?? clock.now()),
					to_at: to ? new Date(to) : null,
				})
				// A unique index allows one running session per room.
				.onConflict((conflict) => conflict.doNothing())
				.returningAll()
				.executeTakeFirst(),
		);
		if (row === undefined) throw new SensoctoError("session_running");
		await this.#context.afterWrite();
		return withKind(row);
	}

	/** Renames or stops a recording. An existing end time is kept. @throws SensoctoError `recording_not_found` */
	async change(id: string, { ended, name }: RecordingChange): Promise<RecordingRow> {
		const now = new Date(this.#context.clock.now());
		const row = await this.#update(id)
			.set(({ fn, val }) => ({
				updated_at: now,
				...(name !== undefined && { name }),
				...(ended && { to_at: fn.coalesce("to_at", val(now)), pauses: "{}", targets: "{}" }),
			}))
			.returningAll()
			.executeTakeFirst();
		if (row === undefined) throw new SensoctoError("recording_not_found", { id });
		await this.#context.afterWrite();
		return withKind(row);
	}

	/** Deletes a recording but not its samples. @throws SensoctoError `recording_not_found` */
	async remove(id: string): Promise<void> {
		const row = await this.#kysely
			.deleteFrom("recordings")
			.where("id", "=", id)
			.returning("id")
			.executeTakeFirst();
		if (row === undefined) throw new SensoctoError("recording_not_found", { id });
		await this.#context.afterWrite();
	}

	/** Changes a session under a lock. `decide` receives undefined if there is no such recording. */
	async changeLocked(id: string, decide: (row: RecordingRow | undefined) => SessionChange): Promise<void> {
		await this.#kysely.transaction().execute(async (transaction) => {
			const row = await this.#select(transaction).where("id", "=", id).forUpdate().executeTakeFirst();
			const change = decide(row && withKind(row));
			const updated_at = new Date(this.#context.clock.now());
			await this.#update(id, transaction)
				.set({ ...columnsOf(change), updated_at })
				.execute();
		});
		await this.#context.afterWrite();
	}

	/** Changes a session, unless it has ended or its phases have changed since the row was read. */
	async changeIfCurrent({ id, phases }: SessionRow, change: SessionChange): Promise<void> {
		await this.#update(id)
			.set(columnsOf(change))
			.where("to_at", "is", null)
			.where(sql<boolean>`phases = ${JSON.stringify(phases)}::jsonb`)
			.execute();
		await this.#context.afterWrite();
	}

	/** Stores or withdraws a person's request for a pause. @throws SensoctoError `phase_ended` */
	async setPauseRequest(
		id: string,
		person: { readonly id: string; readonly name: string },
		isWanted: boolean,
	): Promise<void> {
		const pauses = isWanted
			? sql<string>`pauses || jsonb_build_object(${person.id}::text, ${person.name}::text)`
			: sql<string>`pauses - ${person.id}::text`;
		const { numUpdatedRows } = await this.#update(id)
			.set({ pauses })
			.where("to_at", "is", null)
			.executeTakeFirstOrThrow();
		if (numUpdatedRows === 0n) throw new SensoctoError("phase_ended");
		await this.#context.afterWrite();
	}

	/** Adds sensors to a recording, unless it has ended. */
	async addSensors(id: string, addedSensors: readonly string[]): Promise<void> {
		await this.#update(id).set(columnsOf({ addedSensors })).where("to_at", "is", null).execute();
		await this.#context.afterWrite();
	}

	/** Stores clock offsets of a running recording in ms, by sensor id. */
	async addClockOffsets(id: string, offsets: Readonly<Record<string, number>>): Promise<void> {
		await this.#update(id)
			.set({ clock_offsets: sql`clock_offsets || ${JSON.stringify(offsets)}::jsonb` })
			.where("to_at", "is", null)
			// A sensor may have been erased meanwhile.
			.where(sql<boolean>`sensors ?& ${Object.keys(offsets)}::text[]`)
			.execute();
		await this.#context.afterWrite();
	}

	#select(kysely = this.#kysely) {
		return kysely.selectFrom("recordings").selectAll();
	}

	#update(id: string, kysely = this.#kysely) {
		return kysely.updateTable("recordings").where("id", "=", id);
	}

	get #kysely(): Kysely<Schema> {
		return this.#context.database.get().kysely;
	}
}

/** Whether a recording is a hosted session or practice. */
export const isSession = (row: RecordingRow): row is SessionRow => row.kind !== "plain";

function withKind(row: Selectable<RecordingsTable>): RecordingRow {
	const { owner_id, room_id } = row;
	if (room_id === null) return { ...row, kind: "plain", owner_id: owner_id!, room_id };
	if (owner_id === null) return { ...row, kind: "practice", owner_id, room_id };
	return { ...row, kind: "hosted", owner_id, room_id };
}

function limitOf(recording: NewRecording): RowLimit {
	const rows =
		recording.kind === "practice"
			? sql`recordings where room_id = ${recording.roomId}`
			: sql`recordings where owner_id = ${recording.ownerId}`;
	return {
		rows,
		max: MAX_RECORDINGS,
		error: () => new SensoctoError("too_many_recordings", { limit: MAX_RECORDINGS }),
	};
}

function columnsOf(change: SessionChange): UpdateObject<Schema, "recordings"> {
	const { addedSensors, announced, clearsPauseRequests, end = null, phases, targets } = change;
	const columns: UpdateObject<Schema, "recordings"> = {};
	if (phases !== undefined) columns.phases = JSON.stringify(phases);
	if (addedSensors !== undefined)
		columns.sensors = sql`(sensors - ${addedSensors}::text[]) || ${JSON.stringify(addedSensors)}::jsonb`;
	if (announced !== undefined) {
		columns.announced_phases = announced.phases;
		columns.announced_pauses = announced.pauses;
	}
	if (end !== null) columns.to_at = new Date(end);
	if (end !== null || targets !== undefined) columns.targets = JSON.stringify(end === null ? targets : {});
	if (end !== null || clearsPauseRequests) columns.pauses = "{}";
	return columns;
}
