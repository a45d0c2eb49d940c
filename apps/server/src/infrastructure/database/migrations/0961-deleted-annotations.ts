import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Queues the erasure of the document histories whose retained epochs can contain deleted annotations. */
export const deletedAnnotationsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			insert into erasures (kind, subject_ids)
			select 'document history', array[room_id::text] from room_docs
			where epoch > 0 and ticket is null and room_id in (select room_id from removed_annotations)`.execute(
			db,
		);
	},
};
