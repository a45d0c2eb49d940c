import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** The authentication library also stores locks in `verifications`, with ids that are hashes instead of UUIDs. */
export const verificationIdsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table verifications alter column id type text`.execute(db);
	},
};
