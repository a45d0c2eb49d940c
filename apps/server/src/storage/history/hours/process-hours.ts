import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { type FetchFile, NO_FILES, restoreDay } from "../files/restore-day.ts";
import { HISTORY } from "../history-limits.ts";
import { timestamp } from "../read/chunk-query.ts";
import { SERIES_COLUMNS, type StoredSeries } from "../read/stored-series.ts";
import { setSeriesId } from "../write/copy-encoder.ts";
import { chunksOfHour, findCrossing, type HourChunk } from "./hour-chunks.ts";
import { mergeChunks } from "./merge-chunks.ts";
import { countReplaced } from "./replaced-samples.ts";
import type { Rollup } from "./rollup.ts";
import { storeRollups } from "./rollup-store.ts";
import { splitChunks } from "./split-chunks.ts";
import { storeChunks } from "./store-chunks.ts";
import { summariseHour } from "./summarise-hour.ts";

/** One closed hour of several series. */
export interface HourBatch {
	/** Start of the hour, in ms. */
	hour: number;
	seriesIds: readonly number[];
	/** Whether the sparse hours of slow series go without summaries of minutes. See `HISTORY.sparseHour`. */
	mayOmitMinutes?: boolean;
}

interface HourRow extends Omit<StoredSeries, "value_kind"> {
	/** Null if the series has no `sensor_attributes` row. */
	value_kind: StoredSeries["value_kind"] | null;
	expired: boolean;
	span_ms: number;
	may_omit_minutes: boolean;
}

/** The result of processing one series' hour. */
interface Outcome {
	seriesId: number;
	/** Rows that replace its chunks, or `undefined` if the chunks stay unchanged. */
	rows: Buffer[] | undefined;
	rollups: Rollup[];
	spanMs: number;
	/** Number of samples that later ones have replaced with other values. */
	replaced: number;
}

/**
 * Merges the chunks of one closed hour of several series and writes their rollups, in one transaction.
 *
 * 1. It reads a snapshot (repeatable read) and locks the hour's `history_hours` rows. A later write either marks them
 *    dirty again or makes this transaction fail.
 * 2. It is idempotent.
 * 3. Chunks that cross an hour boundary are split first, so that each hour is self-contained.
 * 4. An expired hour loses its samples and keeps its rollups. Late samples for it are deleted too.
 * 5. If the day was moved to a file, it is restored first. If all its hours have expired, the file is unregistered.
 * 6. Series that do not fit into the memory budget stay dirty.
 * 7. After an error the connection may be in the middle of a response. The caller must close it, which rolls back.
 * @returns the number of series processed, excluding those that are not dirty or are locked by another transaction
 */
export async function processHours(
	client: pg.ClientBase,
	batch: HourBatch,
	obtain: FetchFile = NO_FILES,
): Promise<number> {
	await client.query(
		"begin isolation level repeatable read; set local lock_timeout = '1s'; set local idle_in_transaction_session_timeout = '20s'",
	);
	const done = await inTransaction(client, batch, obtain);
	await client.query("commit");
	return done;
}

async function inTransaction(client: pg.ClientBase, batch: HourBatch, obtain: FetchFile): Promise<number> {
	const { hour } = batch;
	const hourRows = await lockHours(client, batch);
	if (hourRows.length === 0) return 0;
	await unregisterExpiredFiles(client, hour, hourRows.map(idOf));
	await restoreDay(client, hourRows.map(idOf), hour, obtain);
	const spanMs = Math.max(...hourRows.map(({ span_ms }) => span_ms));
	for (const seriesId of await findCrossing(client, hourRows.map(idOf), hour, spanMs))
		await splitChunks(client, seriesId, hour, spanMs);
	const expired = hourRows.filter((hourRow) => hourRow.expired).map(idOf);
	const unexpired = hourRows.filter((hourRow) => !hourRow.expired);
	const outcomes = unexpired.length > 0 ? await processAll(client, hour, unexpired) : [];
	const replaced = outcomes.filter(({ rows }) => rows !== undefined);
	await deleteChunks(client, hour, [...expired, ...replaced.map(({ seriesId }) => seriesId)]);
	await storeChunks(
		client,
		replaced.flatMap(({ rows }) => rows!),
	);
	// An hour that lists no levels can still have outdated rollups. See `moveBack`.
	await deleteRollups(
		client,
		hour,
		outcomes.map(({ seriesId }) => seriesId),
	);
	await storeRollups(
		client,
		outcomes.flatMap(({ rollups, seriesId }) => rollups.map((rollup) => [seriesId, rollup] as const)),
	);
	for (const each of outcomes) await countReplaced(client, each.seriesId, hour, each.replaced);
	await clearDirtyFlags(client, hour, expired, outcomes);
	return expired.length + outcomes.length;
}

const idOf = ({ series_id }: HourRow): number => series_id;

async function lockHours(
	client: pg.ClientBase,
	{ hour, mayOmitMinutes = false, seriesIds }: HourBatch,
): Promise<HourRow[]> {
	const { afterHours, samples } = HISTORY.sparseHour;
	const columns = SERIES_COLUMNS.filter((column) => column !== "series_id").map((column) => `a.${column}`);
	const { rows } = await client.query<HourRow>(
		`select h.series_id, ${columns.join(", ")}, h.span_ms,
			h.expired_at is not null as expired,
			$3 and coalesce(a.sampling_rate_hz, 0) < ${HISTORY.waveformHz} and (
				select true from sensor_attribute_rollups r
				where r.series_id = h.series_id and level = 3600 and n[1] > ${samples}
					and t0 >= $2::timestamptz - interval '${afterHours} hours' and t0 < $2::timestamptz limit 1
			) is null as may_omit_minutes
		from history_hours h left join sensor_attributes a on a.series_id = h.series_id
		where h.series_id = any($1) and h.hour = $2::timestamptz and h.dirty
		order by h.series_id for update of h skip locked`,
		[seriesIds, timestamp(hour), mayOmitMinutes],
	);
	return rows;
}

/** Unregisters the file of a day whose hours have all expired. */
async function unregisterExpiredFiles(
	client: pg.ClientBase,
	hour: number,
	seriesIds: readonly number[],
): Promise<void> {
	await client.query(
		`delete from history_files f
		where series_id = any($1::int[]) and day = date_trunc('day', $2::timestamptz, 'UTC') and not exists (
			select from history_hours h where h.series_id = f.series_id and h.expired_at is null
				and h.hour >= f.day and h.hour < f.day + interval '24 hours')`,
		[seriesIds, timestamp(hour)],
	);
}

/** Merges and summarises chunks as they stream in, until the results exceed the memory budget. */
async function processAll(
	client: pg.ClientBase,
	hour: number,
	hourRows: readonly HourRow[],
): Promise<Outcome[]> {
	const empty = new Map(hourRows.map((hourRow) => [hourRow.series_id, hourRow]));
	const outcomes: Outcome[] = [];
	let bytes = 0;
	for await (const [seriesId, chunks] of chunksOfHour(client, hourRows.map(idOf), hour)) {
		const hourRow = empty.get(seriesId)!;
		empty.delete(seriesId);
		if (bytes > HISTORY.maintenanceBytes) continue;
		const outcome = await processSeries(hourRow, hour, chunks);
		for (const row of outcome.rows ?? []) bytes += row.length;
		outcomes.push(outcome);
	}
	for (const seriesId of empty.keys())
		outcomes.push({ seriesId, rows: undefined, rollups: [], spanMs: 0, replaced: 0 });
	return outcomes;
}

async function processSeries(hourRow: HourRow, hour: number, chunks: readonly HourChunk[]): Promise<Outcome> {
	const { series_id: seriesId, value_kind } = hourRow;
	const merged = await mergeChunks(chunks);
	for (const row of merged?.rows ?? []) setSeriesId(row, 0, seriesId);
	const isNumeric = value_kind !== null && value_kind !== "jsonb";
	const rollups = isNumeric ? await summariseHour({ ...hourRow, value_kind }, hour, chunks) : [];
	const isSparse = (rollups.at(-1)?.n[0] ?? 0) <= HISTORY.sparseHour.samples;
	return {
		seriesId,
		rows: merged?.rows,
		rollups: isSparse && hourRow.may_omit_minutes ? rollups.slice(-1) : rollups,
		spanMs: merged?.spanMs ?? spanOf(chunks),
		replaced: merged?.replaced ?? 0,
	};
}

function spanOf(chunks: readonly HourChunk[]): number {
	return chunks.reduce((max, { dt }) => Math.max(max, Math.ceil(dt.at(-1) ?? 0)), 0);
}

/** Chunks stored after the transaction started are invisible to it and are not deleted. */
async function deleteChunks(
	client: pg.ClientBase,
	hour: number,
	seriesIds: readonly number[],
): Promise<void> {
	if (seriesIds.length === 0) return;
	await client.query(
		`delete from sensor_attribute_chunks
		where series_id = any($1) and t0 >= $2::timestamptz and t0 < $3::timestamptz`,
		[seriesIds, timestamp(hour), timestamp(hour + HOUR_MS)],
	);
}

async function deleteRollups(
	client: pg.ClientBase,
	hour: number,
	seriesIds: readonly number[],
): Promise<void> {
	if (seriesIds.length === 0) return;
	await client.query(
		"delete from sensor_attribute_rollups where series_id = any($1) and t0 = $2::timestamptz",
		[seriesIds, timestamp(hour)],
	);
}

async function clearDirtyFlags(
	client: pg.ClientBase,
	hour: number,
	expired: readonly number[],
	outcomes: readonly Outcome[],
): Promise<void> {
	await client.query(
		"update history_hours set dirty = false where series_id = any($1) and hour = $2::timestamptz",
		[expired, timestamp(hour)],
	);
	await client.query(
		`update history_hours h set dirty = false, levels = n.levels::int4[], span_ms = n.span_ms
		from unnest($1::int[], $2::text[], $3::int[]) as n (series_id, levels, span_ms)
		where h.series_id = n.series_id and h.hour = $4::timestamptz`,
		[
			outcomes.map(({ seriesId }) => seriesId),
			outcomes.map(({ rollups }) => `{${rollups.map(({ level }) => level).join(",")}}`),
			outcomes.map(({ spanMs }) => spanMs),
			timestamp(hour),
		],
	);
}
