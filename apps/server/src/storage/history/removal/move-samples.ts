import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { type FetchFile, restoreDay } from "../files/restore-day.ts";
import { splitAt } from "../hours/split-chunks.ts";
import { timestamp } from "../read/chunk-query.ts";

/** A time range in ms since 1970, inclusive at both ends. */
export interface RemovalRange {
	readonly fromMs: number;
	readonly toMs: number;
}

const floorHour = (ms: number): number => Math.floor(ms / HOUR_MS) * HOUR_MS;

/**
 * Moves the samples of a time range, and the rollups of its hours, from one series to a hidden series.
 *
 * If an hour is only partly in the range, its rollups are rebuilt from the remaining samples. If such an hour has only
 * rollups left, all of them are moved.
 * @param currentHour start of the current hour. Its `history_hours` row is not moved, because incoming samples rely on
 * that row.
 */
export async function moveOut(
	client: pg.ClientBase,
	{ from, to }: { from: number; to: number },
	{ fromMs, toMs }: RemovalRange,
	currentHour: number,
	obtain: FetchFile,
): Promise<void> {
	const end = toMs + 1;
	const range = [timestamp(floorHour(fromMs)), timestamp(end)];
	// Wait for any transaction that is merging one of these hours. It holds the lock on the hour's row.
	await client.query(
		"select from history_hours where series_id = $1 and hour >= $2::timestamptz and hour < $3::timestamptz for update",
		[from, ...range],
	);
	for (const instant of [fromMs, end]) {
		await restoreDay(client, [from], instant, obtain);
		await splitAt(client, from, instant);
	}
	// The days at both ends of the range are back in the database, so each remaining file is entirely inside or outside
	// the range.
	await client.query(
		`update history_files set series_id = $4
		where series_id = $1 and day >= $2::timestamptz and day < $3::timestamptz`,
		[from, timestamp(fromMs), timestamp(end), to],
	);
	await client.query(
		`update sensor_attribute_chunks set series_id = $4
		where series_id = $1 and t0 >= $2::timestamptz and t0 < $3::timestamptz`,
		[from, timestamp(fromMs), timestamp(end), to],
	);
	const whole = `hour < $5::timestamptz and (expired_at is not null
		or (hour >= $3::timestamptz and hour + interval '1 hour' <= $4::timestamptz))`;
	const { rows } = await client.query<{ hour: Date }>(
		`update history_hours set series_id = $6
		where series_id = $1 and hour >= $2::timestamptz and hour < $4::timestamptz and ${whole} returning hour`,
		[from, range[0], timestamp(fromMs), range[1], timestamp(currentHour), to],
	);
	await client.query(
		"update sensor_attribute_rollups set series_id = $3 where series_id = $1 and t0 = any($2::timestamptz[])",
		[from, rows.map(({ hour }) => hour), to],
	);
	await client.query(
		`delete from sensor_attribute_rollups
		where series_id = $1 and t0 >= $2::timestamptz and t0 < $3::timestamptz`,
		[from, ...range],
	);
	await client.query(
		`update history_hours set levels = '{}', dirty = true
		where series_id = $1 and hour >= $2::timestamptz and hour < $3::timestamptz`,
		[from, ...range],
	);
	await restoreNewestDay(client, from, obtain);
}

/** Loads the last day of a series back from its file, because the newest sample is always read from the database. */
export async function restoreNewestDay(
	client: pg.ClientBase,
	seriesId: number,
	obtain: FetchFile,
): Promise<void> {
	const { rows: newest } = await client.query<{ hour: Date | null }>(
		"select max(hour) as hour from history_hours where series_id = $1 and (expired_at is null or dirty)",
		[seriesId],
	);
	if (newest[0]?.hour) await restoreDay(client, [seriesId], newest[0].hour.getTime(), obtain);
}

/** Moves all data of one series back into another. Rollups are rebuilt from the samples, or moved along with files. */
export async function moveBack(
	client: pg.ClientBase,
	{ from, to }: { from: number; to: number },
	obtain: FetchFile,
): Promise<void> {
	await lockHours(client, [from]);
	const { rows: twice } = await client.query<{ day: Date }>(
		"select day from history_files where series_id = any($1::int[]) group by day having count(*) > 1",
		[[from, to]],
	);
	for (const { day } of twice) await restoreDay(client, [to], day.getTime(), obtain);
	// The first and last hour may have kept their rows, with rollups that cover only the remaining samples.
	await client.query(
		`insert into history_hours (series_id, hour, dirty)
		select distinct $2::int, date_trunc('hour', t0, 'UTC'), true from sensor_attribute_chunks where series_id = $1
		on conflict (series_id, hour) do update set dirty = true, levels = '{}' where history_hours.expired_at is null`,
		[from, to],
	);
	await client.query("update sensor_attribute_chunks set series_id = $2 where series_id = $1", [from, to]);
	const isSummarised = `(h.expired_at is not null or exists (
		select from history_files f where f.series_id = h.series_id and f.day = date_trunc('day', h.hour, 'UTC')))`;
	await client.query(
		`update sensor_attribute_rollups r set series_id = $2 from history_hours h
		where r.series_id = $1 and h.series_id = $1 and h.hour = r.t0 and ${isSummarised}
			and not exists (select from history_hours o where o.series_id = $2 and o.hour = h.hour)`,
		[from, to],
	);
	await client.query(
		`insert into history_hours (series_id, hour, dirty, span_ms, levels, expired_at)
		select $2, hour, not ${isSummarised}, span_ms, case when ${isSummarised} then levels else '{}' end, expired_at
		from history_hours h where series_id = $1
		on conflict (series_id, hour) do update
			set dirty = true, span_ms = greatest(history_hours.span_ms, excluded.span_ms)`,
		[from, to],
	);
	await client.query("update history_files set series_id = $2 where series_id = $1", [from, to]);
	await deleteSeries(client, [from]);
}

/** Waits for any merge of these series, and prevents the next. A merge replaces the chunks of an hour under its row's lock. */
async function lockHours(client: pg.ClientBase, ids: readonly number[]): Promise<void> {
	await client.query(
		"select from history_hours where series_id = any($1::int[]) order by series_id, hour for update",
		[ids],
	);
}

/** Deletes all history of these series. */
export async function deleteSeries(client: pg.ClientBase, ids: readonly number[]): Promise<void> {
	await lockHours(client, ids);
	for (const table of [
		"sensor_attribute_chunks",
		"sensor_attribute_rollups",
		"history_hours",
		"history_files",
	])
		await client.query(`delete from ${table} where series_id = any($1::int[])`, [ids]);
}

/** Deletes sensors with their history. */
export async function deleteSensors(client: pg.ClientBase, sensorIds: readonly string[]): Promise<void> {
	const { rows } = await client.query<{ series_id: number }>(
		`select a.series_id from sensor_attributes a join sensors s on s.id = a.sensor_id
		where s.external_id = any($1::text[])`,
		[sensorIds],
	);
	const series = rows.map(({ series_id }) => series_id);
	await deleteSeries(client, series);
	await client.query("delete from sensors where external_id = any($1::text[])", [sensorIds]);
}
