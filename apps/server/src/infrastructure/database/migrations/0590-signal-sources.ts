import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** The entity that feeds a signal. Such a row has no `entities`, so version 1.5 ignores it. */
export const signalSourcesMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table announcements add column source text`.execute(db);
	},
};
