import type { Annotation, AnnotationData } from "@sensocto/protocol";
import { type Kysely, type Selectable, sql } from "kysely";
import type { Schema } from "../../../infrastructure/database/schema.ts";
import type { RoomAnnotationsTable } from "./tables.ts";

/** A stored annotation. */
export type AnnotationRow = Selectable<RoomAnnotationsTable>;

/** The person with the author's rights. A signed annotation keeps the id of a guest who has moved to an account. */
export const PERSON_ID = sql<string>`coalesce(
	case when starts_with(author_id, 'guest_') then
		(select u.id::text from users u where u.guest_ids @> array[author_id] limit 1)
	end, author_id)`.as("person_id");

/** Starts a query for annotations, without those that were deleted with their sensor and can still be restored. */
export const presentAnnotations = (kysely: Kysely<Schema>) =>
	kysely.selectFrom("room_annotations").where("removal_id", "is", null);

/** Returns a row as clients get it. */
export const viewOf = (row: AnnotationRow): Annotation => ({
	id: row.id,
	type: row.type,
	at: row.at.getTime(),
	data: row.data as AnnotationData,
	sensor_id: row.sensor_id,
	author: { id: row.author_id, name: row.author_name },
	created_at: row.created_at.toISOString(),
	...(row.audience !== "room" && { audience: row.audience }),
});

/** The fields of an annotation that decide who may access it. */
export interface NoteAccess extends Pick<Annotation, "at" | "audience" | "created_at" | "sensor_id"> {
	readonly author: { readonly id: string };
	readonly data: Omit<AnnotationData, "text">;
	/** See {@link RoomAnnotationsTable.shared_in}. */
	readonly sharedIn?: readonly string[] | null | undefined;
}

type AccessColumns = Pick<
	AnnotationRow,
	"at" | "audience" | "created_at" | "data" | "sensor_id" | "shared_in"
>;

/** Returns the fields of a row that decide who may access it. */
export const accessOf = (row: AccessColumns & { readonly person_id: string }): NoteAccess => ({
	at: row.at.getTime(),
	audience: row.audience === "room" ? undefined : row.audience,
	author: { id: row.person_id },
	created_at: row.created_at.toISOString(),
	data: row.data as AnnotationData,
	sensor_id: row.sensor_id,
	sharedIn: row.shared_in,
});
