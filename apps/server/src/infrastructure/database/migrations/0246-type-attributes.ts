import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Adds the defaults that a sensor type gives to new attributes. Every node caches them. */
export const typeAttributesMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table sensor_types add column attributes jsonb not null default '[]';
			create trigger row_changed after insert or update or delete on sensor_types
				for each row execute function record_row_change('id')`.execute(db);
	},
};
