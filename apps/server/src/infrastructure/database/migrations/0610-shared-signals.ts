import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/**
 * Marks the reservations with which version 1.6 may have taken a signal from its source: the signal is numeric, is older
 * than that version, and is not reserved for the domain `sensor`.
 */
export const sharedSignalsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table announcements add column is_shared boolean not null default false;
			update announcements r set is_shared = true
			from sensors s join sensor_attributes a on a.sensor_id = s.id
			where r.sensor_id in (s.external_id, regexp_replace(s.external_id, '~[0-9a-f]{10}$', ''))
				and a.value_kind <> 'jsonb'
				and a.created_at < (select timestamp::timestamptz from kysely_migration where name = '0590-signal-sources')
				and r.id = encode(sha256(convert_to(to_json(array[r.owner, r.sensor_id, a.attribute_id])::text, 'UTF8')), 'hex')
				and r.source <> encode(sha256(convert_to(r.sensor_id || '/sensor/' || a.attribute_id || '/state', 'UTF8')), 'hex')
		`.execute(db);
	},
};
