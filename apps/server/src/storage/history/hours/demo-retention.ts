import { DAY_MS } from "@sensocto/protocol";
import type pg from "pg";
import { timestamp } from "../read/chunk-query.ts";
import { partitionName } from "../write/chunk-partitions.ts";
import { requestRewrite } from "./space-reclaimer.ts";

/** The times in which the demo's samples expire, in ms since 1970. */
export interface ExpiredRange {
	readonly from: number;
	readonly before: number;
}

/** Selects the demo's hours `h` from $1 to $2 that no recording or session of their sensor overlaps. */
const UNRECORDED = `h.hour >= $1::timestamptz and h.hour < $2::timestamptz and exists (
	select from sensor_attributes a join sensors s on s.id = a.sensor_id join connectors c on c.id = s.connector_id
	where a.series_id = h.series_id and starts_with(c.external_id, 'demo-')
		and s.provenance in ('simulated', 'replayed') and s.owner_id is null and s.guest_id is null
		and not exists (
			select from recordings r where r.sensors ? s.external_id
				and r.from_at < h.hour + interval '1 hour' and coalesce(r.to_at, 'infinity') >= h.hour))`;

/**
 * Deletes the history of the demo's sensors, in two runs.
 *
 * The first run flags the hours, and maintenance deletes their samples. The next run requests a rewrite of the partition,
 * whose space other days cannot reuse otherwise, and deletes the summaries.
 */
export async function expireDemo(pool: pg.Pool, range: ExpiredRange): Promise<void> {
	const times = [timestamp(range.from), timestamp(range.before)];
	const { rows: days } = await pool.query<{ day: Date }>(
		`select date_trunc('day', hour, 'UTC') as day from history_hours h where expired_at is not null and ${UNRECORDED}
		group by 1 having not bool_or(dirty) order by 1`,
		times,
	);
	for (const { day } of days) {
		await requestRewrite(pool, partitionName(day.getTime() / DAY_MS));
		await pool.query(
			`with gone as (
				delete from history_hours h where date_trunc('day', hour, 'UTC') = $3 and expired_at is not null and not dirty
					and ${UNRECORDED}
				returning series_id, hour)
			delete from sensor_attribute_rollups r using gone where r.series_id = gone.series_id and r.t0 = gone.hour`,
			[...times, day],
		);
	}
	await pool.query(
		`update history_hours h set expired_at = now(), dirty = true where expired_at is null and ${UNRECORDED}`,
		times,
	);
}
