import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Further settings of thresholds, and the conversions that stored samples await after a change of their signal's scale. */
export const quietAlarmsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table thresholds
				add column on_overdue boolean,
				add column mail_on_end boolean not null default false,
				add column limits_set_at timestamptz;
			create table awaited_conversions (
				sensor_id text not null,
				attribute_id text not null,
				factor float8 not null,
				value_offset float8 not null,
				from_at timestamptz,
				to_at timestamptz not null,
				primary key (sensor_id, attribute_id)
			)`.execute(db);
	},
};
