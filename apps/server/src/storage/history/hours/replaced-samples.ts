import type pg from "pg";
import { timestamp } from "../read/chunk-query.ts";

/** Records that replaced samples have been dropped from an hour, which the caller has locked. */
export async function countReplaced(
	client: pg.ClientBase,
	seriesId: number,
	hour: number,
	samples: number,
): Promise<void> {
	if (samples === 0) return;
	// A hidden series has no attribute, and is not counted.
	await client.query(
		`insert into replaced_samples as r (series_id, hour, samples)
		select series_id, $2::timestamptz, $3 from sensor_attributes where series_id = $1
		on conflict (series_id, hour) do update set samples = r.samples + excluded.samples`,
		[seriesId, timestamp(hour), samples],
	);
}

/** Returns how many of a sensor's samples later writes have replaced with other values. */
export async function replacedSamples(database: pg.Pool, sensorId: string): Promise<number> {
	const { rows } = await database.query<{ samples: number }>(
		`select coalesce(sum(r.samples), 0)::float8 as samples
		from replaced_samples r join sensor_attributes a using (series_id) join sensors s on s.id = a.sensor_id
		where s.external_id = $1`,
		[sensorId],
	);
	return rows[0]!.samples;
}
