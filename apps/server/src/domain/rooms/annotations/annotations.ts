import { type Annotation, type AnnotationData, LIMITS, phrase, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { type Selectable, sql } from "kysely";
import type { DatabaseAccess } from "../../../infrastructure/database/database.ts";
import type { RoomAnnotationsTable } from "../../../infrastructure/database/schema.ts";
import { isStorable } from "../../../infrastructure/database/storable-json.ts";
import { UUID, uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import type { Identity } from "../../../policy/identity.ts";
import { may } from "../../../policy/may.ts";
import type { DocumentRegistry } from "../../../storage/documents/document-registry.ts";
import type { Ownership } from "../../names/ownership.ts";
import type { Attending } from "../live/presence.ts";
import type { RoomStore } from "../room-store.ts";

/** What somebody notes; the rest of an {@link Annotation} is known. */
export type NewAnnotation = Pick<Annotation, "type" | "at" | "sensor_id" | "data">;

/** A stretch of time in ms since 1970. */
export interface Stretch {
	readonly from: number;
	readonly to: number;
}

/** What happened to an annotation. */
export type AnnotationEvent =
	| { readonly kind: "added"; readonly annotation: Annotation }
	| { readonly kind: "removed"; readonly id: string };

type Rooms = Pick<RoomStore, "find" | "with">;

type Listener = (roomId: string, event: AnnotationEvent) => void;

/** Annotations of one room. */
const MOST = 10_000;

/** Annotations of one answer, the newest first. */
const MOST_SHOWN = 1_000;

/** Most characters of one annotation as JSON. */
const MAX_LENGTH = 10_000;

/** Whether an annotation that a peer wrote can be stored and shown like those that came by a route. */
function isStorableNote(annotation: Annotation): boolean {
	const json = JSON.stringify(annotation);
	const instants = [annotation.at, annotation.data.until ?? 0, Date.parse(annotation.created_at)];
	return (
		json.length <= MAX_LENGTH &&
		isStorable(json) &&
		(annotation.data.text ?? "").isWellFormed() &&
		instants.every((instant) => instant >= 0 && instant <= LIMITS.timestampMs)
	);
}

/** What people in rooms noted about moments. */
export class Annotations {
	readonly #clock: Clock;
	readonly #database: { get(): DatabaseAccess };
	readonly #document: DocumentRegistry["call"];
	readonly #rooms: Rooms;
	readonly #ownership: Pick<Ownership, "thing">;
	readonly #listeners = new Set<Listener>();

	/** @param document asks a room's document, which has them first */
	constructor(
		clock: Clock,
		database: { get(): DatabaseAccess },
		document: DocumentRegistry["call"],
		rooms: Rooms,
		ownership: Pick<Ownership, "thing">,
	) {
		this.#clock = clock;
		this.#database = database;
		this.#document = document;
		this.#rooms = rooms;
		this.#ownership = ownership;
	}

	/** Calls `listener` with everything that is added or removed; the answer ends that. */
	onChange(listener: Listener): () => void {
		this.#listeners.add(listener);
		return () => this.#listeners.delete(listener);
	}

	/** The newest of a room that lie in the stretch, in the order of their moments. */
	async read(roomId: string, { from, to }: Stretch): Promise<Annotation[]> {
		const rows = await this.#database
			.get()
			.kysely.selectFrom("room_annotations")
			.selectAll()
			.where("room_id", "=", roomId)
			.where("at", ">=", new Date(from))
			.where("at", "<=", new Date(to))
			.orderBy("at", "desc")
			.limit(MOST_SHOWN)
			.execute();
		return rows.reverse().map(viewOf);
	}

	/**
	 * All that are about a sensor and reach into the stretch, in the order of their moments.
	 *
	 * They come from rooms that somebody sees: those that it is in, and those that it was in when they were made.
	 */
	async ofSensor(who: Identity, sensorId: string, { from, to }: Stretch): Promise<Annotation[]> {
		// What is computed of a room is in none, and about that one.
		const present = [...this.#rooms.with(sensorId), ...this.#ownership.thing(sensorId).rooms].map(
			({ id }) => id,
		);
		const { kysely } = this.#database.get();
		const earlier = await kysely
			.selectFrom("room_marked_sensors")
			.selectAll()
			.where("sensor_id", "=", sensorId)
			.execute();
		const isSeen = (roomId: string): boolean => {
			const room = this.#rooms.find(roomId);
			return room !== undefined && may(who, "see", room);
		};
		const rows = await kysely
			.selectFrom("room_annotations")
			.selectAll()
			.where((is) =>
				is.or([
					...present.filter(isSeen).map((id) => is("room_id", "=", id)),
					...earlier
						.filter(({ room_id }) => isSeen(room_id))
						.map(({ first_at, last_at, room_id }) =>
							is("room_id", "=", room_id).and(is.between("at", first_at, last_at)),
						),
				]),
			)
			.where((is) => is("sensor_id", "is", null).or("sensor_id", "=", sensorId))
			.where("at", "<=", new Date(to))
			.where((is) =>
				is("at", ">=", new Date(from)).or(sql<boolean>`data -> 'until' >= to_jsonb(${from}::numeric)`),
			)
			.orderBy("at")
			.execute();
		return rows.map(viewOf);
	}

	/** @throws SensoctoError `room_full` when the room has too many. */
	async add(
		roomId: string,
		author: Attending,
		{ at, data, sensor_id, type }: NewAnnotation,
	): Promise<Annotation> {
		const { kysely } = this.#database.get();
		const { count } = await kysely
			.selectFrom("room_annotations")
			.select(({ fn }) => fn.countAll<string>().as("count"))
			.where("room_id", "=", roomId)
			.executeTakeFirstOrThrow();
		if (Number(count) >= MOST) throw new SensoctoError("room_full", { limit: MOST, of: phrase`annotations` });
		const now = this.#clock.now();
		const annotation: Annotation = {
			id: uuidV7(now),
			type,
			at,
			data,
			sensor_id,
			author: { id: author.id, name: author.name },
			created_at: new Date(now).toISOString(),
		};
		await this.#document(roomId, { kind: "put annotations", annotations: [annotation] });
		await this.follow(roomId, annotation.id, annotation);
		return annotation;
	}

	/** Removes one; only its author may, or whoever may change the room. @throws SensoctoError `not_in_room`, `forbidden` */
	async remove(roomId: string, id: string, by: { id: string; mayChangeRoom: boolean }): Promise<void> {
		const { kysely } = this.#database.get();
		const found = await kysely
			.selectFrom("room_annotations")
			.select("author_id")
			.where("id", "=", id)
			.where("room_id", "=", roomId)
			.executeTakeFirst();
		if (found === undefined) throw new SensoctoError("not_in_room", { id });
		if (found.author_id !== by.id && !by.mayChangeRoom) throw new SensoctoError("forbidden");
		await this.#document(roomId, { kind: "remove annotation", id });
		await this.follow(roomId, id, null);
	}

	/** All of a room. */
	async all(roomId: string): Promise<Annotation[]> {
		const rows = await this.#database
			.get()
			.kysely.selectFrom("room_annotations")
			.selectAll()
			.where("room_id", "=", roomId)
			.execute();
		return rows.map(viewOf);
	}

	/**
	 * Stores what the room's document says of an annotation, null for a removed one, and tells the room.
	 *
	 * Peers can write anything into a document: false for what is no annotation of ours.
	 */
	async follow(roomId: string, id: string, annotation: Annotation | null): Promise<boolean> {
		const { kysely } = this.#database.get();
		if (!UUID.test(id) || (annotation !== null && !isStorableNote(annotation))) return false;
		if (annotation === null) {
			await kysely
				.deleteFrom("room_annotations")
				.where("room_id", "=", roomId)
				.where("id", "=", id)
				.execute();
			this.#tell(roomId, { kind: "removed", id });
			return true;
		}
		const { at, author, created_at, data, sensor_id, type } = annotation;
		const values = {
			room_id: roomId,
			type,
			at: new Date(at),
			data: JSON.stringify(data),
			sensor_id,
			author_id: author.id,
			author_name: author.name,
			created_at: new Date(created_at),
		};
		await this.#markSensors(roomId, values.at);
		await kysely
			.insertInto("room_annotations")
			.values({ id, ...values })
			.onConflict((conflict) => conflict.columns(["room_id", "id"]).doUpdateSet(values))
			.execute();
		this.#tell(roomId, { kind: "added", annotation });
		return true;
	}

	/** Phones leave a room with the evening: their histories are to keep its marks. */
	async #markSensors(roomId: string, at: Date): Promise<void> {
		// Sorted, so that two marks at once lock the rows in the same order.
		const sensors = [...(this.#rooms.find(roomId)?.sensors ?? [])].sort();
		if (sensors.length === 0) return;
		await sql`
			insert into room_marked_sensors as known (room_id, sensor_id, first_at, last_at)
			select ${roomId}::uuid, unnest(${sensors}::text[]), ${at}::timestamptz, ${at}::timestamptz
			on conflict (room_id, sensor_id) do update
			set first_at = least(known.first_at, excluded.first_at), last_at = greatest(known.last_at, excluded.last_at)
		`.execute(this.#database.get().kysely);
	}

	#tell(roomId: string, event: AnnotationEvent): void {
		for (const listener of this.#listeners) listener(roomId, event);
	}
}

const viewOf = (row: Selectable<RoomAnnotationsTable>): Annotation => ({
	id: row.id,
	type: row.type,
	at: row.at.getTime(),
	data: row.data as AnnotationData,
	sensor_id: row.sensor_id,
	author: { id: row.author_id, name: row.author_name },
	created_at: row.created_at.toISOString(),
});
