import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Lets points replace edited samples, and counts the samples that were replaced. */
export const pointsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table sensor_attribute_chunks add column has_points boolean`.execute(db);
		await sql`alter table imports add column replaced bigint not null default 0`.execute(db);
		await sql`
			create table replaced_samples (
				series_id int not null references sensor_attributes (series_id) on delete cascade,
				hour timestamptz not null,
				samples bigint not null,
				primary key (series_id, hour)
			)`.execute(db);
	},
};
