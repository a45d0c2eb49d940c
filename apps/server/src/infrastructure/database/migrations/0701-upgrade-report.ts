import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/**
 * Stores what an upgrade has changed on this server. The foreign key to the sensor also deletes an entry when a node of
 * version 1.7, which does not know the table, erases the sensor.
 */
export const upgradeReportMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create table upgrade_report (
				kind text not null,
				sensor_id text references sensors (external_id) on delete cascade,
				attribute_id text,
				threshold_id uuid references thresholds (id) on delete cascade,
				detail text,
				setting text,
				created_at timestamptz not null default now()
			);
			create index on upgrade_report (sensor_id);
			create index on upgrade_report (threshold_id)`.execute(db);
	},
};
