import { DAY_MS } from "@sensocto/protocol";
import type pg from "pg";
import { HISTORY } from "../history-limits.ts";

/**
 * Deletes stale rows: terminated writers, abandoned device sessions, old spill file positions, and the learned state of
 * sensors that no longer send.
 *
 * Exactly-once delivery depends on the first three, so a batch or spill file that reappears after this is stored a
 * second time. The state of a returning sensor is learned again.
 */
export async function deleteInactiveRows(pool: pg.Pool, nowMs: number): Promise<void> {
	const { learned, sessions, spills, writers } = HISTORY.inactiveDays;
	for (const [table, days] of [
		["history_writers", writers],
		["ingest_sessions", sessions],
		["history_spills", spills],
		["bio_states", learned],
	] as const)
		await pool.query(`delete from ${table} where updated_at < $1::timestamptz`, [
			new Date(nowMs - days * DAY_MS).toISOString(),
		]);
}
