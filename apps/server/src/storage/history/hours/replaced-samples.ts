import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { inTransaction } from "../../../infrastructure/database/in-transaction.ts";
import { timestamp } from "../read/chunk-query.ts";
import { settled } from "../removal/settle-chunks.ts";
import { readWithin } from "./hour-chunks.ts";

/** Number of a sensor's unmerged hours, of all its signals together, that one count examines. The merge counts the others. */
const MAX_UNMERGED_HOURS = 100;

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
export function replacedSamples(database: pg.Pool, sensorId: string): Promise<number> {
	return inTransaction(database, async (client) => {
		// A merge between the two counts must not change their sum.
		await client.query("set transaction isolation level repeatable read");
		const { rows } = await client.query<{ samples: number }>(
			`select coalesce(sum(r.samples), 0)::float8 as samples
			from replaced_samples r join sensor_attributes a using (series_id) join sensors s on s.id = a.sensor_id
			where s.external_id = $1`,
			[sensorId],
		);
		return rows[0]!.samples + (await replacedBeforeMerge(client, sensorId));
	});
}

/** Counts the replaced samples that are still stored. It reads only hours with points, and so spares those of fast streams. */
async function replacedBeforeMerge(client: pg.ClientBase, sensorId: string): Promise<number> {
	const { rows } = await client.query<{ series_id: number; hour: Date }>(
		`select series_id, hour from (
			select h.series_id, h.hour
			from history_hours h join sensor_attributes a using (series_id) join sensors s on s.id = a.sensor_id
			where s.external_id = $1 and h.dirty and h.expired_at is null
			order by h.hour desc limit $2
		) h, lateral (
			select from sensor_attribute_chunks c
			where c.series_id = h.series_id and c.t0 >= h.hour and c.t0 < h.hour + interval '1 hour' and c.has_points
			limit 1
		) point`,
		[sensorId, MAX_UNMERGED_HOURS],
	);
	let samples = 0;
	for (const { hour, series_id } of rows) {
		const chunks = await readWithin(client, series_id, hour.getTime(), hour.getTime() + HOUR_MS);
		samples += (await settled(chunks)).replaced;
	}
	return samples;
}
