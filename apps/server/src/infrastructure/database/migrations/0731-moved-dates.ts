import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";
import { reportUpgrade } from "../../upgrades/report-upgrade.ts";

/** Reports the sensors whose newest dates were moved. A clock without a date has a correction of decades, which stays. */
export const movedDatesMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		const { rows } = await sql<{ sensorId: string }>`
			select distinct s.external_id as "sensorId"
			from sensors s join sensor_attributes a on a.sensor_id = s.id
			cross join lateral (select max(hour) as hour from history_hours where series_id = a.series_id) h
			cross join lateral (
				select clock_set_ms from sensor_attribute_chunks
				where series_id = a.series_id and t0 >= h.hour and t0 < h.hour + interval '1 hour'
				order by t0 desc limit 1
			) c
			where s.removed_at is null and c.clock_set_ms <> 0 and c.clock_set_ms < 366 * 86400e3`.execute(db);
		await reportUpgrade(db, "moved_dates", rows);
	},
};
