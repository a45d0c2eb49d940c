import { RECORDING_EXTENSION } from "@sensocto/peer";
import { type Kysely, type Selectable, sql } from "kysely";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import type { Schema } from "../../../infrastructure/database/schema.ts";
import type { Blob } from "../../../storage/blobs/blob-files.ts";
import type { RoomPerson } from "../live/presence.ts";
import type { AttachedRecordingsTable, AttachedSensor } from "./tables.ts";

/** An attached recording with its file. */
export interface NewAttachedRow extends Omit<Selectable<AttachedRecordingsTable>, "created_at">, Blob {
	/** Null for an operator token and in open mode. */
	readonly uploader_id: string | null;
}

/** A stored {@link NewAttachedRow}. */
export interface AttachedRow extends NewAttachedRow {
	/** Whether samples in the file have been deleted or repaired since it was written, also by an undo. */
	readonly is_outdated: boolean;
}

// A shift changes the samples at its old times and at its new ones.
const IS_OUTDATED = sql<boolean>`exists (
	select from jsonb_to_recordset(r.sensors)
		as s (sensor_id text, from_ms float8, to_ms float8, last_edit bigint, last_undo_ms bigint)
	join sample_edits e on e.sensor_id = s.sensor_id
		and (e.number > s.last_edit or extract(epoch from e.undone_at) * 1000 > s.last_undo_ms)
	cross join unnest(array[0, coalesce(e.by_ms, 0)]) as moved_ms
	where extract(epoch from e.from_at) * 1000 + moved_ms <= s.to_ms
		and extract(epoch from e.to_at) * 1000 + moved_ms >= s.from_ms)`;

/** Reads and writes the table of attached recordings. It checks no permissions. */
export class AttachedRecordingRows {
	readonly #database: DatabaseRef;

	constructor(database: DatabaseRef) {
		this.#database = database;
	}

	/** Returns the rows of one room, or of all. */
	read(roomId?: string): Promise<AttachedRow[]> {
		return this.#kysely
			.selectFrom("attached_recordings as r")
			.innerJoin("blob_refs as f", (join) =>
				join.onRef("f.room_id", "=", "r.room_id").onRef("f.name", "=", "r.source"),
			)
			.innerJoin("blobs", "blobs.hash", "f.hash")
			.selectAll("r")
			.select(["f.hash", "f.uploader_id", "blobs.size", IS_OUTDATED.as("is_outdated")])
			.$if(roomId !== undefined, (query) => query.where("r.room_id", "=", roomId!))
			.execute();
	}

	/** Returns a room's files of recordings, including the copies from other servers. */
	files(roomId: string): Promise<{ name: string; hash: string }[]> {
		return this.#kysely
			.selectFrom("blob_refs")
			.select(["name", "hash"])
			.where("room_id", "=", roomId)
			.where("name", "like", `%${RECORDING_EXTENSION}`)
			.execute();
	}

	/** Returns a sensor's last edit and its last undo. */
	async lastEdit(sensorId: string): Promise<Pick<AttachedSensor, "last_edit" | "last_undo_ms">> {
		const { last, undone } = await this.#kysely
			.selectFrom("sample_edits")
			.select(({ fn }) => fn.max<number | null>("number").as("last"))
			.select(({ fn }) => fn.max<Date | null>("undone_at").as("undone"))
			.where("sensor_id", "=", sensorId)
			.executeTakeFirstOrThrow();
		return { last_edit: Number(last ?? 0), last_undo_ms: undone?.getTime() ?? 0 };
	}

	/** Stores a row together with the reference to its file, so that a crash leaves no samples without their grants. */
	async insert({ hash, sensors, size: _, uploader_id, ...row }: NewAttachedRow): Promise<void> {
		await this.#kysely.transaction().execute(async (transaction) => {
			await transaction
				.insertInto("blob_refs")
				.values({ room_id: row.room_id, name: row.source, hash, uploader_id })
				.execute();
			await transaction
				.insertInto("attached_recordings")
				.values({ ...row, sensors: JSON.stringify(sensors) })
				.execute();
		});
	}

	/** Gives a recording another file, unless the recording has been removed. */
	async replaceFile(row: AttachedRow, source: string, hash: string): Promise<void> {
		const { id, room_id, source: oldSource, uploader_id } = row;
		await this.#kysely.transaction().execute(async (transaction) => {
			const recording = transaction.selectFrom("attached_recordings").select("id").where("id", "=", id);
			if ((await recording.where("source", "=", oldSource).forUpdate().executeTakeFirst()) === undefined)
				return;
			await transaction
				.insertInto("blob_refs")
				.values({ room_id, name: source, hash, uploader_id })
				.execute();
			await transaction.updateTable("attached_recordings").set({ source }).where("id", "=", id).execute();
			await transaction
				.deleteFrom("blob_refs")
				.where("room_id", "=", room_id)
				.where("name", "=", oldSource)
				.execute();
		});
	}

	/** Corrects a person's name in these rooms. Returns the ids of the rooms in which they have attached a recording. */
	async renameAuthor(roomIds: readonly string[], { id, name }: RoomPerson): Promise<Set<string>> {
		const rows = await this.#kysely
			.updateTable("attached_recordings")
			.set({ author_name: name })
			.where("room_id", "in", roomIds)
			.where("author_id", "=", id)
			.returning("room_id")
			.execute();
		return new Set(rows.map(({ room_id }) => room_id));
	}

	get #kysely(): Kysely<Schema> {
		return this.#database.get().kysely;
	}
}
