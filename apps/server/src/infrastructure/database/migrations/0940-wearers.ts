import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Stores with each sensor who has worn it, and when. */
export const wearersMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table sensors add column wearers jsonb;
			create index on sensors using gin (wearers jsonb_path_ops) where wearers is not null;
			create trigger wearers_changed after update of wearers on sensors
				for each row execute function record_row_change('external_id');
			create trigger journal_wearers after update of wearers on sensors
				for each row execute function journal_row('id')`.execute(db);
	},
};
