import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** The targets that hosts have set for people's feedback in a running session. The index serves the erasure of a person. */
export const sessionTargetsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table recordings add column targets jsonb not null default '{}';
			create index recordings_with_targets on recordings (id) where targets <> '{}'`.execute(db);
	},
};
