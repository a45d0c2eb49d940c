import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/**
 * Records a withdrawal on the sensor itself, where it outlives the room and the row in `sensor_grants`.
 *
 * A trigger writes the column, so that it also covers the withdrawals on a node of version 1.2.
 */
export const withdrawnSensorsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table sensors add column was_withdrawn boolean not null default false;
			update sensors set was_withdrawn = true
				where external_id in (select sensor_id from sensor_grants where is_withdrawn);
			create trigger was_withdrawn_changed after update of was_withdrawn on sensors
				for each row execute function record_row_change('external_id');

			create function mark_withdrawn() returns trigger language plpgsql as $$
			begin
				update sensors set was_withdrawn = true where external_id = new.sensor_id and not was_withdrawn;
				return null;
			end $$;
			create trigger withdrawn after insert or update of is_withdrawn on sensor_grants
				for each row when (new.is_withdrawn) execute function mark_withdrawn()`.execute(db);
	},
};
