import { type Annotation, belongsInDocument, LOBBY_ROOM_ID, phrase, SensoctoError } from "@sensocto/protocol";
import { type RawBuilder, sql } from "kysely";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { MAX_ANNOTATIONS } from "../../../storage/documents/document-guard.ts";

/** Number of annotations that each person may have in the lobby's document when it is full. No host can clear it. */
const LOBBY_RESERVE = 100;

type Counted = Pick<Annotation, "audience" | "author" | "sensor_id">;

const IN_DOCUMENT = sql`sensor_id is null and audience = 'room'`;

/**
 * Limits the annotations of each author in a room, and those in each room's document. Private annotations and those
 * about a sensor count only for their author.
 *
 * The document is written before the row, so no transaction can do that.
 */
export class AnnotationLimit {
	readonly #database: DatabaseRef;
	/** Number of annotations that are being added, by document and by author. They count towards the limits. */
	readonly #adding = new Map<string, number>();

	constructor(database: DatabaseRef) {
		this.#database = database;
	}

	/**
	 * Reserves space for one annotation while `add` runs.
	 * @throws SensoctoError `room_full`
	 */
	async reserve<T>(roomId: string, note: Counted, add: () => Promise<T>): Promise<T> {
		const authorKey = `${roomId} ${note.author.id}`;
		const keys = belongsInDocument(note) ? [authorKey, roomId] : [authorKey];
		const ahead = { ofAuthor: this.#adding.get(authorKey) ?? 0, inDocument: this.#adding.get(roomId) ?? 0 };
		for (const key of keys) this.#change(key, 1);
		try {
			if (await this.isFull(roomId, note, ahead))
				throw new SensoctoError("room_full", { limit: MAX_ANNOTATIONS, of: phrase`annotations` });
			return await add();
		} finally {
			for (const key of keys) this.#change(key, -1);
		}
	}

	/** Whether there is no space for an annotation, after those that are `ahead` of it. */
	async isFull(roomId: string, note: Counted, ahead = { ofAuthor: 0, inDocument: 0 }): Promise<boolean> {
		const isOwn = sql`author_id = ${note.author.id}`;
		if ((await this.#count(roomId, isOwn)) + ahead.ofAuthor >= MAX_ANNOTATIONS) return true;
		if (!belongsInDocument(note)) return false;
		if ((await this.#count(roomId, IN_DOCUMENT)) + ahead.inDocument < MAX_ANNOTATIONS) return false;
		if (roomId !== LOBBY_ROOM_ID) return true;
		return (await this.#count(roomId, sql`${isOwn} and ${IN_DOCUMENT}`)) + ahead.ofAuthor >= LOBBY_RESERVE;
	}

	async #count(roomId: string, condition: RawBuilder<unknown>): Promise<number> {
		const { rows } = await sql<{ count: number }>`
			select count(*)::int from room_annotations where room_id = ${roomId} and ${condition}`.execute(
			this.#database.get().kysely,
		);
		return rows[0]!.count;
	}

	#change(key: string, by: number): void {
		const count = (this.#adding.get(key) ?? 0) + by;
		if (count === 0) this.#adding.delete(key);
		else this.#adding.set(key, count);
	}
}
