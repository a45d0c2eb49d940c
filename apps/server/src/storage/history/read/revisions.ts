import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { HISTORY } from "../history-limits.ts";
import { timestamp } from "./chunk-query.ts";
import type { TimeRange } from "./stored-hours.ts";

/** A time range of a series, in device time. */
export interface SeriesRange extends TimeRange {
	readonly seriesId: number;
}

/** The state of one hour of a series. */
export interface HourRevision {
	readonly seriesId: number;
	/** The start of the hour, in ms. */
	readonly hour: number;
	/** Differs whenever the samples of the range differ. Merging the hour changes it too. */
	readonly revision: string;
}

interface HourRow {
	readonly index: number;
	readonly hour: number;
	readonly revision: string;
	readonly dirty: boolean;
}

/**
 * Returns the revisions of the hours from which each range is read, without reading samples. A range without hours has no
 * samples.
 *
 * Every edit, expiry and late sample writes the hour's row, which changes its `xmin`, also if an earlier release does
 * that. The exception is a further sample for an hour that is already dirty, so the chunks of such an hour count too.
 */
export async function readRevisions(
	client: pg.ClientBase,
	ranges: readonly SeriesRange[],
): Promise<HourRevision[][]> {
	const { rows } = await client.query<HourRow>(
		`select r.n::int - 1 as index, h.*
		from unnest($1::int[], $2::float8[], $3::float8[]) with ordinality r (series_id, from_s, to_s, n)
		cross join lateral (
			select extract(epoch from hour)::float8 * 1000 as hour, xmin::text as revision, dirty from history_hours s
			where series_id = r.series_id and s.hour > to_timestamp(from_s) and s.hour <= to_timestamp(to_s)
			order by s.hour) h`,
		[
			ranges.map(({ seriesId }) => seriesId),
			ranges.map(({ from }) => (from - HISTORY.chunkSpanMs - HOUR_MS) / 1_000),
			ranges.map(({ to }) => to / 1_000),
		],
	);
	const dirty = rows.filter((row) => row.dirty);
	const chunks = await describeChunks(
		client,
		dirty.map(({ hour, index }) => {
			const { seriesId, to } = ranges[index]!;
			return { seriesId, from: hour, to: Math.min(to, hour + HOUR_MS - 1) };
		}),
	);
	const chunksOf = new Map(dirty.map((row, index) => [row, chunks[index]]));
	const revisions = ranges.map((): HourRevision[] => []);
	for (const row of rows) {
		const { hour, index } = row;
		const revision = row.dirty ? `${row.revision} ${chunksOf.get(row)}` : row.revision;
		revisions[index]!.push({ seriesId: ranges[index]!.seriesId, hour, revision });
	}
	return revisions;
}

/** Returns a text for the set of chunks that start in each range. The outer bounds limit the partitions that are planned. */
async function describeChunks(client: pg.ClientBase, ranges: readonly SeriesRange[]): Promise<string[]> {
	if (ranges.length === 0) return [];
	const { rows } = await client.query<{ chunks: string }>(
		`select (
			select concat(count(*), ' ', sum(xmin::text::bigint)) from sensor_attribute_chunks
			where series_id = r.series_id and t0 between r.first and r.last and t0 between $4::timestamptz and $5::timestamptz
		) as chunks
		from unnest($1::int[], $2::timestamptz[], $3::timestamptz[]) with ordinality r (series_id, first, last, n) order by n`,
		[
			ranges.map(({ seriesId }) => seriesId),
			ranges.map(({ from }) => timestamp(from)),
			ranges.map(({ to }) => timestamp(to)),
			timestamp(Math.min(...ranges.map(({ from }) => from))),
			timestamp(Math.max(...ranges.map(({ to }) => to))),
		],
	);
	return rows.map(({ chunks }) => chunks);
}
