import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Stores the offset from UTC that a sensor's local times have shown, apart from the zone that its owner has chosen. */
export const learnedZonesMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table sensor_recipes add column learned_offset_ms integer`.execute(db);
	},
};
