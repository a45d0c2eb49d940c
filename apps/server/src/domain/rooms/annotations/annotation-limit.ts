import { type Annotation, belongsInDocument, LOBBY_ROOM_ID, phrase, SensoctoError } from "@sensocto/protocol";
import { type RawBuilder, sql } from "kysely";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { KeyedQueue } from "../../../infrastructure/keyed-queue.ts";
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
	readonly #additions = new KeyedQueue<string>();

	constructor(database: DatabaseRef) {
		this.#database = database;
	}

	/**
	 * Runs `add` if there is space, after the earlier additions that count towards the same limit.
	 * @throws SensoctoError `room_full`
	 */
	reserve<T>(roomId: string, note: Counted, add: () => Promise<T>): Promise<T> {
		const key = belongsInDocument(note) ? roomId : `${roomId} ${note.author.id}`;
		return this.#additions.run(key, async () => {
			if (await this.isFull(roomId, note))
				throw new SensoctoError("room_full", { limit: MAX_ANNOTATIONS, of: phrase`annotations` });
			return add();
		});
	}

	async isFull(roomId: string, note: Counted): Promise<boolean> {
		const isOwn = sql`author_id = ${note.author.id}`;
		if ((await this.#count(roomId, isOwn)) >= MAX_ANNOTATIONS) return true;
		if (!belongsInDocument(note) || (await this.#count(roomId, IN_DOCUMENT)) < MAX_ANNOTATIONS) return false;
		if (roomId !== LOBBY_ROOM_ID) return true;
		return (await this.#count(roomId, sql`${isOwn} and ${IN_DOCUMENT}`)) >= LOBBY_RESERVE;
	}

	async #count(roomId: string, condition: RawBuilder<unknown>): Promise<number> {
		const { rows } = await sql<{ count: number }>`
			select count(*)::int from room_annotations where room_id = ${roomId} and ${condition}`.execute(
			this.#database.get().kysely,
		);
		return rows[0]!.count;
	}
}
