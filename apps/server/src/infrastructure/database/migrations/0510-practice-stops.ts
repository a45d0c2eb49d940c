import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Adds the periods in which a phone's practice is not shared. They decide about grants, which version 1.4 obeys. */
export const practiceStopsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table sensor_grants add column stops jsonb`.execute(db);
	},
};
