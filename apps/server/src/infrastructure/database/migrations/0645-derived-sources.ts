import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/**
 * Stores the attribute from which a derived attribute is computed.
 *
 * Earlier versions and devices do not state the source, so a trigger takes it from the ID, which starts with the
 * source's ID. An ID of the maximum length may have only the start of it. There are two exceptions: a phone's intervals
 * do not come from its `pulse`, and the source of everything that the server computes from an ECG is the ECG.
 */
export const derivedSourcesMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table sensor_attributes add column derived_from text`.execute(db);
		await sql`
			create function source_named_by(sensor uuid, derived text) returns text language sql stable as $$
				select s.attribute_id from sensor_attributes s,
					lateral (select starts_with(derived, s.attribute_id || '_') as is_whole) as name
				where s.sensor_id = sensor and s.attribute_id <> derived
					and (name.is_whole or length(derived) = 64 and s.provenance <> 'derived'
						and starts_with(s.attribute_id, regexp_replace(derived, '_[a-z]+$', '')))
					and not (s.attribute_id = 'pulse' and starts_with(derived, 'pulse_interval'))
					and not (s.provenance = 'derived' and s.display_name is not distinct from 'RR interval from ECG')
				order by length(s.attribute_id) desc, s.series_id limit 1
			$$`.execute(db);
		await sql`
			update sensor_attributes set derived_from = source_named_by(sensor_id, attribute_id)
			where provenance = 'derived'`.execute(db);
		await sql`
			create function fill_derived_from() returns trigger language plpgsql as $$
			declare
				source text := source_named_by(new.sensor_id, new.attribute_id);
			begin
				update sensor_attributes set derived_from = source where id = new.id and source is not null;
				return null;
			end $$`.execute(db);
		await sql`
			create trigger fill_derived_from after insert or update of attribute_id, derived_from on sensor_attributes
			for each row when (new.provenance = 'derived' and new.derived_from is null)
			execute function fill_derived_from()`.execute(db);
	},
};
