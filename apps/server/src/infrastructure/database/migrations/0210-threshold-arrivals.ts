import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** When each watched signal last arrived, and its intervals. A column would make every node reload the threshold. */
export const thresholdArrivalsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create table threshold_arrivals (
				threshold_id uuid primary key references thresholds on delete cascade,
				sensor_id text not null,
				arrivals jsonb not null
			)`.execute(db);
	},
};
