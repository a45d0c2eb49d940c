import { phrase, SensoctoError } from "@sensocto/protocol";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { MAX_ANNOTATIONS } from "../../../storage/documents/document-guard.ts";
import type { Room } from "../room.ts";
import type { RoomStore } from "../room-store.ts";

/** Limits the annotations of each room. The document is written before the row, so no transaction can do that. */
export class AnnotationLimit {
	readonly #database: DatabaseRef;
	readonly #rooms: Pick<RoomStore, "find">;
	/** Upper bound of the number of annotations, for as long as a room exists. Avoids a count query for each new one. */
	readonly #counts = new WeakMap<Room, number>();
	/** Number of annotations that have been added to any room. */
	#added = 0;
	/** Number of annotations that are being added, by room id. They count towards the limit. */
	readonly #adding = new Map<string, number>();

	constructor(database: DatabaseRef, rooms: Pick<RoomStore, "find">) {
		this.#database = database;
		this.#rooms = rooms;
	}

	/**
	 * Reserves space for one annotation while `add` runs.
	 * @throws SensoctoError `room_full`
	 */
	async reserve<T>(roomId: string, add: () => Promise<T>): Promise<T> {
		const ahead = this.#adding.get(roomId) ?? 0;
		this.#adding.set(roomId, ahead + 1);
		try {
			if (await this.isFull(roomId, MAX_ANNOTATIONS - ahead))
				throw new SensoctoError("room_full", { limit: MAX_ANNOTATIONS, of: phrase`annotations` });
			return await add();
		} finally {
			const left = this.#adding.get(roomId)! - 1;
			if (left === 0) this.#adding.delete(roomId);
			else this.#adding.set(roomId, left);
		}
	}

	async isFull(roomId: string, max = MAX_ANNOTATIONS): Promise<boolean> {
		const room = this.#rooms.find(roomId);
		if (((room && this.#counts.get(room)) ?? max) < max) return false;
		const addedBefore = this.#added;
		const { count } = await this.#database
			.get()
			.kysely.selectFrom("room_annotations")
			.select(({ fn }) => fn.countAll<string>().as("count"))
			.where("room_id", "=", roomId)
			.executeTakeFirstOrThrow();
		// The result can lack the annotations that were added while the query ran.
		if (room !== undefined) this.#counts.set(room, Number(count) + this.#added - addedBefore);
		return Number(count) >= max;
	}

	/** Counts an annotation that this or another node has stored. */
	countOneMore(roomId: string): void {
		this.#added++;
		const room = this.#rooms.find(roomId);
		if (room === undefined) return;
		const count = this.#counts.get(room);
		if (count !== undefined) this.#counts.set(room, count + 1);
	}
}
