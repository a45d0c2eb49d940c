import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** A sensor row inserted without a visibility is no longer public. Existing rows are unchanged. */
export const privateByDefaultMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table sensors alter column visibility set default 'room'`.execute(db);
	},
};
