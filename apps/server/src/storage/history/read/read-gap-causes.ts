import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { type GapCauses, type Interval, intervalsBetween } from "../gap-reasons.ts";
import { HISTORY } from "../history-limits.ts";
import { timestamp } from "./chunk-query.ts";

interface AbsenceRow {
	kind: "connection" | "pause" | "run";
	/** In ms. */
	from: number;
	/** In ms; null if ongoing. */
	to: number | null;
}

/**
 * Reads the intervals that may explain missing samples of a series in and around a range of server time (ms).
 *
 * Reads at most the earliest `HISTORY.absences` intervals of each kind.
 */
export async function readGapCauses(
	client: pg.ClientBase,
	seriesId: number,
	fromMs: number,
	toMs: number,
): Promise<GapCauses> {
	// Widen the range, because the last heartbeat before a gap may precede the start of the gap.
	const around = [seriesId, timestamp(fromMs - HOUR_MS), timestamp(toMs + HOUR_MS), HISTORY.absences];
	const sensor = "sensor_id = (select sensor_id from sensor_attributes where series_id = $1)";
	const select = (kind: AbsenceRow["kind"], table: string, from: string, to: string, where = "true") => `(
		select '${kind}' as kind, (extract(epoch from ${from}) * 1000)::float8 as "from",
			(extract(epoch from ${to}) * 1000)::float8 as "to"
		from ${table} where ${where} and ${from} <= $3::timestamptz and (${to} >= $2::timestamptz or ${to} is null)
		order by ${from} limit $4)`;
	const { rows } = await client.query<AbsenceRow>(
		[
			select("connection", "sensor_connections", "connected_at", "disconnected_at", sensor),
			select("pause", "sensor_pauses", "paused_at", "resumed_at", sensor),
			select("run", "server_runs", "started_at", "alive_at"),
		].join(" union all "),
		around,
	);
	const of = (kind: AbsenceRow["kind"]): Interval[] =>
		rows
			.filter((row) => row.kind === kind)
			.map(({ from, to }) => ({ from, to: to ?? Number.POSITIVE_INFINITY }))
			.sort((a, b) => a.from - b.from);
	return {
		down: intervalsBetween(of("run")),
		offline: intervalsBetween(of("connection")),
		paused: of("pause"),
	};
}
