import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** The end of the offered conversion that a rescaling has applied, which its undo needs. */
export const acceptedOffersMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table sample_edits add column offer_to_at timestamptz`.execute(db);
	},
};
