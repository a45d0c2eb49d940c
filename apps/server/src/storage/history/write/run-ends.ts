import type pg from "pg";
import { getOrInsert } from "../../../infrastructure/get-or-insert.ts";

/** The timestamp of the last sample of a run, and the time at which it is stored, in ms. */
export type RunEnd = readonly [timestamp: number, time: number];

/** The ends of a sensor's open runs, by attribute id. They are stored with each batch number. */
export type RunEnds = Readonly<Record<string, readonly RunEnd[]>>;

/** A device may continue in a new session, so this many of its latest sessions are read. */
const SESSIONS = 16;

/** Returns the ends that a sensor's sessions have stored, by attribute id. */
export async function readRunEnds(database: pg.Pool, sensorId: string): Promise<Map<string, RunEnd[]>> {
	const { rows } = await database.query<{ run_ends: RunEnds }>(
		`select i.run_ends from ingest_sessions i join sensors s on s.id = i.sensor_id
		where s.external_id = $1 order by i.updated_at desc limit $2`,
		[sensorId, SESSIONS],
	);
	const all = new Map<string, RunEnd[]>();
	for (const { run_ends } of rows)
		for (const [attributeId, ends] of Object.entries(run_ends))
			getOrInsert(all, attributeId, () => []).push(...ends);
	return all;
}
