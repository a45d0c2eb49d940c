import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** The last sample times that are stored with the number of a batch. */
export const runEndsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table ingest_sessions add column run_ends jsonb not null default '{}'`.execute(db);
	},
};
