import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/**
 * Hands the hours that versions up to 1.1 stored as arrays to the ordinary maintenance, which packs what it merges.
 * Versions 1.2 to 1.7 had a job for them, which recorded its progress in `history_packing`.
 *
 * The partitions are rewritten three days later, to return their free space to the disk.
 */
export const packHistoryMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			with unpacked as (
				select h.series_id, h.hour, c.partition from history_hours h cross join lateral (
					select tableoid as partition from sensor_attribute_chunks
					where series_id = h.series_id and t0 >= h.hour and t0 < h.hour + interval '1 hour'
						and j is null and cardinality(dt) >= 16 and samples is null
					limit 1) c
				where not h.dirty and h.expired_at is null
					and h.hour >= coalesce((select packed_until from history_packing), '-infinity')
			), marked as (
				update history_hours h set dirty = true from unpacked u where (h.series_id, h.hour) = (u.series_id, u.hour)
			)
			insert into partition_rewrites (name, due_at)
			select relname, now() + interval '3 days' from pg_class where oid in (select partition from unpacked)
			on conflict (name) do update set due_at = excluded.due_at;
			insert into history_packing (packed_until) values ('infinity')
			on conflict (is_only) do update set packed_until = 'infinity'`.execute(db);
	},
};
