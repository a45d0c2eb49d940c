import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Devices' announcements, and scaled mappings. Incompatible: an earlier version would store unscaled values. */
export const deviceFormatsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table message_mappings add scale float8 not null default 1, add "offset" float8 not null default 0;
			create table announcements (id text primary key, owner text, sensor_id text not null, entities text not null);
			create trigger row_changed after insert or update or delete on announcements
				for each row execute function record_row_change('id')`.execute(db);
	},
};
