import { sql } from "kysely";
import type { DatabaseAccess } from "../../infrastructure/database/database.ts";
import { isGuestId } from "../../policy/identity.ts";

/** Returns the size of each person's stored samples and uploaded files. People without any are omitted. */
export async function storedBytes(
	{ kysely }: DatabaseAccess,
	personIds: readonly string[],
): Promise<Map<string, number>> {
	const userIds = personIds.filter((id) => !isGuestId(id));
	// `pg_column_size` reads a value's header only, so the cost depends on the number of chunks, not of samples.
	const { rows } = await sql<{ person: string; bytes: number }>`
		with series as (
			select coalesce(s.owner_id::text, s.guest_id) as person, a.series_id
			from sensors s join sensor_attributes a on a.sensor_id = s.id
			where s.owner_id = any(${userIds}::uuid[]) or s.guest_id = any(${personIds})
		)
		select person, sum(bytes)::float8 as bytes from (
			select person, (
				select sum(pg_column_size(dt) + coalesce(pg_column_size(v), pg_column_size(w), pg_column_size(j), 0)
					+ coalesce(pg_column_size(dt_codes), 0) + coalesce(pg_column_size(value_codes), 0))
				from sensor_attribute_chunks c where c.series_id = series.series_id
			) as bytes from series
			union all
			select person, size from series join history_files using (series_id) join blobs using (hash)
			union all
			select uploader_id, size from blob_refs join blobs using (hash) where uploader_id = any(${personIds})
		) sizes where bytes is not null group by person`.execute(kysely);
	return new Map(rows.map(({ bytes, person }) => [person, bytes]));
}
