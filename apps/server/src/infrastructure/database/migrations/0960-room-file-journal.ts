import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Records the deletions of room files, so that a restore can repeat them. */
export const roomFileJournalMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table erasures drop constraint erasures_kind_check,
				add check (kind in ('person', 'lobby files', 'document history', 'annotation', 'room file'));
			create trigger journal after delete on blob_refs
				for each row execute function journal_row('name', 'room_id')`.execute(db);
	},
};
