import { DAY_MS } from "@sensocto/protocol";
import type pg from "pg";
import type { DatabaseLogger } from "../../../infrastructure/database/database.ts";
import { inTransaction } from "../../../infrastructure/database/in-transaction.ts";
import { isBackupRunning } from "../../backup/backup-lock.ts";
import { HISTORY } from "../history-limits.ts";
import { timestamp } from "../read/chunk-query.ts";
import { MINUTE_LEVEL } from "./minute-summaries.ts";

/** SQLSTATE of a lock timeout. */
const LOCK_NOT_AVAILABLE = "55P03";
const PARTITION = /^sensor_attribute_chunks_p(\d{4})(\d{2})(\d{2})$/;

/** Retention periods in days. 0 means forever. */
export interface RetentionDays {
	/** For waveforms: numeric series sampled at `HISTORY.waveformHz` or more. */
	waveform: number;
	/** For all other series. */
	scalar: number;
	/** For rollups, the summaries from which long ranges are plotted. */
	rollup: number;
}

/**
 * Applies the retention periods, in full UTC days.
 *
 * 1. If all samples of a day have expired, its partition is dropped, unless a backup is running.
 * 2. On other days, the expired hours of each series are flagged. Maintenance deletes them as it processes each hour.
 * 3. The samples of a closed hour do not expire until the hour is summarised, so that no rollup is lost. An hour
 *    without summaries of minutes is summarised again first.
 * 4. Rollups have their own retention period. An hour's row is deleted once it has neither samples nor rollups.
 * 5. The samples of a clock that is more than a day behind expire by their arrival.
 * 6. Pauses and server runs, which explain gaps, are retained as long as any samples or rollups.
 *
 * @returns the expired partitions that could not be dropped, because they are locked
 */
export async function expire(
	pool: pg.Pool,
	days: RetentionDays,
	nowMs: number,
	logger: DatabaseLogger,
): Promise<string[]> {
	const waveform = cutoff(days.waveform, nowMs);
	const scalar = cutoff(days.scalar, nowMs);
	if (waveform !== undefined) await expireClass(pool, true, waveform);
	if (scalar !== undefined) await expireClass(pool, false, scalar);
	const newest = Math.max(waveform ?? 0, scalar ?? 0);
	const locked = newest > 0 ? await dropPartitions(pool, newest, logger) : [];
	const rollup = cutoff(days.rollup, nowMs);
	if (rollup !== undefined) await expireRollups(pool, rollup);
	if (waveform !== undefined && scalar !== undefined && rollup !== undefined)
		await expireReasons(pool, Math.min(waveform, scalar, rollup));
	return locked;
}

async function expireReasons(pool: pg.Pool, before: number): Promise<void> {
	await pool.query("delete from sensor_pauses where resumed_at < $1::timestamptz", [timestamp(before)]);
	await pool.query("delete from server_runs where alive_at < $1::timestamptz", [timestamp(before)]);
}

/** Returns the time (ms) before which samples have expired, or `undefined` if they never expire. */
export function cutoff(days: number, nowMs: number): number | undefined {
	return days > 0 ? (Math.floor(nowMs / DAY_MS) - days) * DAY_MS : undefined;
}

async function expireClass(pool: pg.Pool, isWaveform: boolean, before: number): Promise<void> {
	const lacksMinutes = `cardinality(levels) > 0 and ${MINUTE_LEVEL} <> all(levels)`;
	await pool.query(
		`update history_hours h set expired_at = case when not (${lacksMinutes}) then now() end, dirty = true
		from sensor_attributes a
		where a.series_id = h.series_id and h.hour < $1::timestamptz and h.expired_at is null
			and (not h.dirty or a.value_kind = 'jsonb')
			and (a.value_kind <> 'jsonb' and coalesce(a.sampling_rate_hz, 0) >= $2) = $3
			and not exists (
				select from sensor_attribute_chunks c
				where c.series_id = h.series_id and c.t0 >= h.hour and c.t0 < h.hour + interval '1 hour'
					and c.offset_ms > $4 and c.arrived_at >= $1::timestamptz)`,
		[timestamp(before), HISTORY.waveformHz, isWaveform, DAY_MS],
	);
}

/**
 * Drops the partitions of days before a time (ms) whose hours have all expired.
 * Relies on each hour with samples having a `history_hours` row.
 * @returns the partitions that were locked
 */
async function dropPartitions(pool: pg.Pool, before: number, logger: DatabaseLogger): Promise<string[]> {
	const locked: string[] = [];
	const { rows } = await pool.query<{ name: string }>(
		`select c.relname as name from pg_inherits i join pg_class c on c.oid = i.inhrelid
		where i.inhparent = 'sensor_attribute_chunks'::regclass order by 1`,
	);
	for (const { name } of rows) {
		const [, year, month, day] = PARTITION.exec(name) ?? [];
		if (year === undefined) continue;
		const midnight = Date.UTC(Number(year), Number(month) - 1, Number(day));
		if (midnight >= before) continue;
		const range = [timestamp(midnight), timestamp(midnight + DAY_MS)];
		const isOfDay = "hour >= $1::timestamptz and hour < $2::timestamptz";
		const unexpiredHours = `select from history_hours where ${isOfDay} and expired_at is null limit 1`;
		const known = await pool.query(`select from history_hours where ${isOfDay} limit 1`, range);
		// If dropping this partition was postponed earlier, its `history_hours` rows may have been deleted since. In that
		// case, drop the partition only if it is empty.
		const isInUse =
			known.rowCount === 0
				? `select from ${name} where t0 >= $1::timestamptz and t0 < $2::timestamptz limit 1`
				: unexpiredHours;
		if ((await pool.query(isInUse, range)).rowCount !== 0) continue;
		if (await isBackupRunning(pool)) break;
		await inTransaction(pool, async (client) => {
			await client.query("set local lock_timeout = '2s'");
			// Locking only the parent table is enough to stop all writers. Without ONLY, the statement would lock every
			// partition and wait for autovacuum on other days.
			await client.query("lock table only sensor_attribute_chunks in access exclusive mode");
			if ((await client.query(isInUse, range)).rowCount !== 0) return;
			await client.query(`drop table ${name}`);
			await client.query("delete from history_files where day = $1::timestamptz", [range[0]]);
			await client.query(`update history_hours set dirty = false where ${isOfDay}`, range);
			logger.info({ partition: name }, "a day of samples has expired");
		}).catch((error: unknown) => {
			if ((error as { code?: unknown }).code !== LOCK_NOT_AVAILABLE) throw error;
			locked.push(name);
		});
	}
	return locked;
}

async function expireRollups(pool: pg.Pool, before: number): Promise<void> {
	await pool.query("delete from sensor_attribute_rollups where t0 < $1::timestamptz", [timestamp(before)]);
	await pool.query(
		"delete from history_hours where hour < $1::timestamptz and expired_at is not null and not dirty",
		[timestamp(before)],
	);
	await pool.query("update history_hours set levels = '{}' where hour < $1::timestamptz and levels <> '{}'", [
		timestamp(before),
	]);
}
