import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Stores what a remote room knows from its home server, and when a guest joined a room. */
export const roomCopiesMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table room_docs add column leader_record jsonb;
			alter table room_guests add column joined_at timestamptz`.execute(db);
	},
};
