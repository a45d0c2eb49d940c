import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/**
 * Adds the packed form of chunk rows, and functions that read a sample from a row of either form.
 *
 * A row is packed if it has `samples`. `storage/history/packing` describes the columns. The functions count from 1, as
 * arrays do. They consist of one expression, which PostgreSQL inlines. Their row is `anyelement`, because a dependency on
 * the table would keep the `restore --replace` of release 1.1 from dropping it.
 */
export const packedChunksMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table sensor_attribute_chunks
				add column dt_start float8, add column dt_step float8,
				add column value_base float8, add column value_step float8, add column value_divisor float8,
				add column samples int2, add column value_bits int2,
				add column dt_codes varbit, add column value_codes varbit`.execute(db);
		await sql`
			create function chunk_samples(c anyelement) returns int
			language sql immutable parallel safe as $$
			select coalesce(c.samples, cardinality(c.dt)) $$`.execute(db);
		await sql`
			create function chunk_stride(c anyelement) returns int
			language sql immutable parallel safe as $$
			select coalesce(length(c.value_codes) / c.value_bits, cardinality(c.v), cardinality(c.w))
				/ nullif(coalesce(c.samples, cardinality(c.dt)), 0) $$`.execute(db);
		const timeBits = sql`(length(c.dt_codes) / c.samples)`;
		await sql`
			create function chunk_offset(c anyelement, n int) returns float8
			language sql immutable parallel safe as $$
			select case
				when c.samples is null then c.dt[n] + coalesce(c.dt_fraction[n], 0) / 1024::float8
				else (ceil(c.dt_start + c.dt_step * (n - 1))
						+ substring(c.dt_codes from (n - 1) * ${timeBits} + 1 for ${timeBits})::int4)
					/ case when c.dt_fraction is null then 1 else 1024 end
			end $$`.execute(db);
		const code = sql`substring(c.value_codes from (n - 1) * c.value_bits + 1 for c.value_bits)::int4`;
		const onGrid = (exceptions: string) =>
			sql`(c.value_base + (${code} - cardinality(${sql.ref(exceptions)})) * c.value_step) / c.value_divisor`;
		await sql`
			create function chunk_number(c anyelement, n int) returns float8
			language sql immutable parallel safe as $$
			select case
				when c.value_codes is null then coalesce(c.v[n]::float8, c.w[n])
				when c.v is null then coalesce(c.w[${code} + 1], ${onGrid("c.w")})
				else coalesce(c.v[${code} + 1], (${onGrid("c.v")})::float4)::float8
			end $$`.execute(db);
		// `offset 0` keeps the stride from being computed again for each sample.
		await sql`
			create or replace view sensor_attribute_data as
			select a.sensor_id, a.attribute_id, c.series_id,
				c.t0 + chunk_offset(c, d.n) * interval '1 millisecond' as ts, c.seq,
				case when s.stride = 1 then chunk_number(c, d.n) end as value,
				case
					when c.j is not null then c.j -> (d.n - 1)
					when s.stride > 1 then (
						select jsonb_agg(
							case when c.v is null then to_jsonb(chunk_number(c, f)) else to_jsonb(chunk_number(c, f)::float4) end
							order by f)
						from generate_series((d.n - 1) * s.stride + 1, d.n * s.stride) as f)
				end as payload,
				c.arrived_at, c.offset_ms, c.clock_set_ms
			from sensor_attribute_chunks c
			join sensor_attributes a on a.series_id = c.series_id
			cross join lateral (select chunk_stride(c) as stride offset 0) as s
			cross join lateral generate_series(1, chunk_samples(c)) as d (n)`.execute(db);
		await sql`
			create table history_packing (
				is_only boolean primary key default true check (is_only),
				packed_until timestamptz not null
			)`.execute(db);
	},
};
