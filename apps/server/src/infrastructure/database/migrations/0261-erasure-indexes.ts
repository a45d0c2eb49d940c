import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/**
 * Lets the erasure of a person or a sensor, and the export of a person, find their rows without reading all others.
 *
 * Writes to a table wait while its index is built. The indexes of the two large tables are therefore partial: they
 * leave out the ended sessions, and the sign-ins and reads that make up most of the audit log.
 */
export const erasureIndexesMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create index room_annotations_author_id on room_annotations (author_id);
			create index room_annotations_sensor_id on room_annotations (sensor_id) where sensor_id is not null;
			create index recordings_with_pauses on recordings (id) where pauses <> '{}';
			create index audit_log_to_erase on audit_log (id)
				where changes ? 'email' or actor = 'deleted user' and changes <> '{}';
			create index audit_log_named_sensors on audit_log using gin (jsonb_path_query_array(changes, '$.*[*]'))
				where changes ?| array['sensor', 'sensor_id', 'sensors', 'other', 'take']`.execute(db);
	},
};
