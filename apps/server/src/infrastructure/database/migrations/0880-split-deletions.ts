import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Links the removals into which one deletion is split where a device's clock was set back. */
export const splitDeletionsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table removals add column deletion_id uuid`.execute(db);
	},
};
