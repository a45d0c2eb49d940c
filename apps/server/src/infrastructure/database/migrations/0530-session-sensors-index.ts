import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Makes the index of sessions' sensors take new entries directly. Each search had to read all entries since the last vacuum. */
export const sessionSensorsIndexMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter index recordings_session_sensors set (fastupdate = off);
			select gin_clean_pending_list('recordings_session_sensors')`.execute(db);
	},
};
