import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import type { FetchFile } from "../files/restore-day.ts";
import { HISTORY } from "../history-limits.ts";
import { type Edge, timestamp } from "./chunk-query.ts";
import { readEvery, readRange } from "./read-range.ts";
import { SeriesChunks } from "./series-chunks.ts";
import { hourOf, StoredHours, type TimeRange } from "./stored-hours.ts";
import type { StoredSeries } from "./stored-series.ts";

/** A database snapshot, and the files of the days that were moved out of it. */
interface Snapshot {
	readonly client: pg.ClientBase;
	readonly obtain: FetchFile;
}

/** A sample's time in ms, and its numbers or its one structured value. */
export interface EdgeSample {
	readonly t: number;
	readonly values: unknown[];
}

/** Maximum number of hours that one search reads. An hour is listed without samples only after an edit. */
const MAX_HOURS = 48;

/** Returns the first or last sample of a range. The cost does not depend on the length of the range. */
export async function edgeSample(
	snapshot: Snapshot,
	series: StoredSeries,
	range: TimeRange,
	edge: Edge,
): Promise<EdgeSample | undefined> {
	let rest = range;
	for (let count = 0; count < MAX_HOURS && rest.from <= rest.to; count++) {
		const { rows } = await snapshot.client.query<{ hour: Date | null }>(
			`select ${edge === "first" ? "min" : "max"}(hour) as hour from history_hours
			where series_id = $1 and hour between $2 and $3 and (expired_at is null or dirty or cardinality(levels) > 0)`,
			[series.series_id, timestamp(hourOf(rest.from)), timestamp(rest.to)],
		);
		const hour = rows[0]?.hour?.getTime();
		if (hour === undefined) return undefined;
		const part = { from: Math.max(rest.from, hour), to: Math.min(rest.to, hour + HOUR_MS - 1) };
		const sample = await edgeOfHour(snapshot, series, part, edge);
		if (sample !== undefined) return sample;
		rest = edge === "first" ? { ...rest, from: part.to + 1 } : { ...rest, to: part.from - 1 };
	}
	return undefined;
}

async function edgeOfHour(
	snapshot: Snapshot,
	series: StoredSeries,
	part: TimeRange,
	edge: Edge,
): Promise<EdgeSample | undefined> {
	const seriesId = series.series_id;
	const hours = await StoredHours.read(snapshot.client, seriesId, part.from, part.to);
	const chunks = new SeriesChunks({ ...snapshot, seriesId, hours, valueKind: series.value_kind });
	const stride = series.value_kind === "jsonb" ? 1 : series.stride;
	let found: EdgeSample | undefined;
	const take = (t: number, values: ArrayLike<unknown>, at: number): void => {
		if (edge === "first" && found !== undefined) return;
		found = { t, values: Array.from({ length: stride }, (_, field) => values[at + field]) };
	};
	const takeEdge = (run: { t0: number; dt: ArrayLike<number>; values: ArrayLike<unknown> }): void => {
		const index = edge === "first" ? 0 : run.dt.length - 1;
		if (run.dt.length > 0) take(run.t0 + run.dt[index]!, run.values, index * stride);
	};
	const start = await chunks.edgeStart(part, edge);
	if (start !== undefined) {
		const near = edge === "first" ? { ...part, to: start } : { ...part, from: start };
		await readEvery(series, chunks, near, take, takeEdge);
	}
	if (found !== undefined) return found;
	// The part may lie within one chunk, or only its summaries may be left.
	const { points } = await readRange(snapshot.client, series, chunks, { ...part, maxPoints: HISTORY.points });
	takeEdge({ t0: 0, dt: points.t, values: points.v });
	return found;
}

/** Returns the time in ms of the first or last sample that any of the series has within ranges that are in order. */
export async function edgeTime(
	snapshot: Snapshot,
	all: readonly StoredSeries[],
	ranges: readonly TimeRange[],
	edge: Edge,
): Promise<number | undefined> {
	for (const range of edge === "first" ? ranges : ranges.toReversed()) {
		let time: number | undefined;
		let beyond = range;
		let candidates = await mayHaveSamples(snapshot.client, all, range, hourOf(range.from));
		while (candidates.length > 0) {
			const sample = await edgeSample(snapshot, candidates.shift()!, beyond, edge);
			if (sample === undefined) continue;
			time = sample.t;
			beyond =
				edge === "first" ? { ...range, to: Math.floor(time) - 1 } : { ...range, from: Math.floor(time) + 1 };
			// The channels of a recording start and end together, so this usually leaves none.
			candidates = await mayHaveSamples(snapshot.client, candidates, beyond, hourOf(time));
		}
		if (time !== undefined) return time;
	}
	return undefined;
}

/** Removes the series that certainly have no sample in a range. Only the chunks of `hour` are examined. */
export async function mayHaveSamples(
	client: pg.ClientBase,
	all: readonly StoredSeries[],
	{ from, to }: TimeRange,
	hour: number,
): Promise<StoredSeries[]> {
	if (all.length === 0) return [];
	const times = [hourOf(from), from, to, hour, hour + HOUR_MS].map(timestamp);
	const { rows } = await client.query<{ id: number }>(
		`select id from unnest($1::int[]) as id cross join lateral (
			select from history_hours h
			where h.series_id = id and hour between $2 and $4 and (
				hour <> $5 or expired_at is not null
				or exists (select from history_files f where f.series_id = id and day = date_trunc('day', hour, 'UTC'))
				or exists (
					select from sensor_attribute_chunks c
					where c.series_id = id and t0 >= $5 and t0 < $6 and t0 <= $4
						and t0 >= $3::timestamptz - greatest(span_ms, ${HISTORY.chunkSpanMs}) * interval '1 millisecond'
						and t0 + dt[cardinality(dt)] * interval '1 millisecond' >= $3))
			limit 1) found`,
		[all.map(({ series_id }) => series_id), ...times],
	);
	const ids = new Set(rows.map(({ id }) => id));
	return all.filter(({ series_id }) => ids.has(series_id));
}
