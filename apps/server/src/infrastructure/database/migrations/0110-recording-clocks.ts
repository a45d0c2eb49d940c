import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** The clock offsets of a recording's sensors. Earlier versions would leave an erased sensor's id in the column. */
export const recordingClocksMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table recordings add column clock_offsets jsonb not null default '{}'`.execute(db);
	},
};
