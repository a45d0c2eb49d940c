import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** The partitions of the history whose free space has not been returned to the disk yet. */
export const partitionRewritesMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create table partition_rewrites (
				name text primary key,
				due_at timestamptz not null,
				requested_by xid8 not null default pg_current_xact_id()
			)`.execute(db);
	},
};
