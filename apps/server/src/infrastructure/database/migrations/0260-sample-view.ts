import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/**
 * Adds a view of the samples whose queries can select chunks by time.
 *
 * In `sensor_attribute_data`, the only time is computed from an unpacked chunk, so every query unpacks all chunks of its
 * signal. That view keeps its columns, because programs may depend on them.
 */
export const sampleViewMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		// `offset 0` keeps the stride from being computed again for each sample.
		await sql`
			create view sensor_samples as
			select s.external_id as sensor_id, a.attribute_id,
				c.t0 + chunk_offset(c, d.n) * interval '1 millisecond' as ts,
				case when w.stride = 1 then chunk_number(c, d.n) end as value,
				case
					when c.j is not null then c.j -> (d.n - 1)
					when w.stride > 1 then (
						select jsonb_agg(
							case when c.v is null then to_jsonb(chunk_number(c, f)) else to_jsonb(chunk_number(c, f)::float4) end
							order by f)
						from generate_series((d.n - 1) * w.stride + 1, d.n * w.stride) as f)
				end as payload,
				c.t0 as chunk_start,
				c.t0 + chunk_offset(c, chunk_samples(c)) * interval '1 millisecond' as chunk_end
			from sensors s
			join sensor_attributes a on a.sensor_id = s.id
			join sensor_attribute_chunks c on c.series_id = a.series_id
			cross join lateral (select chunk_stride(c) as stride offset 0) as w
			cross join lateral generate_series(1, chunk_samples(c)) as d (n)
			where s.removed_at is null`.execute(db);
	},
};
