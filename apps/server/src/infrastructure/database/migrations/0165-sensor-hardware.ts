import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** Adds the MAC address that a device last reported, and lists the types of the existing sensors. */
export const sensorHardwareMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table sensors add column reported_mac_address text;
			insert into sensor_types (id, name, created_at, updated_at)
				select min(id::text)::uuid, sensor_type, min(created_at), min(created_at)
				from sensors where provenance <> 'derived' group by sensor_type
				on conflict do nothing`.execute(db);
	},
};
