import { type ClockPeriod, DAY_MS, LIMITS } from "@sensocto/protocol";
import { type Kysely, sql } from "kysely";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { timestamp } from "./read/chunk-query.ts";

/** Minimum number of chunks searched for the newest sample. More than one matters only if samples arrived out of order. */
const LATE_CHUNKS = 8;

/** Number of empty hours that are skipped. An edit can leave the current hour and those at the ends of its range empty. */
const EMPTY_HOURS = 4;

/** Number of chunks that are searched for a number. It limits the work for a series that has only gaps. */
const SEARCHED_CHUNKS = 256;

/** A sample can be dated this long after the time at which its sensor was last seen, in ms. */
const LEAD_MS = 10_000;

/** A series and its newest hour that has had samples. */
export interface NewestHour {
	series_id: number;
	hour: Date | null;
	/** Chunks that start after this device time are ignored. In ms. */
	untilMs?: number | undefined;
}

/** The newest sample of a series, in the column for its kind. Large values are shortened as in sensor lists. */
export interface NewestSample {
	series_id: number;
	at: Date;
	arrived_at: Date | null;
	numbers: number[] | null;
	value: unknown;
	/** The device's clock state at that time, in ms. See the chunk columns of the same names. */
	offset_ms: number | null;
	clock_set_ms: number | null;
}

/** Returns the newest sample of each series, keyed by series id. */
export async function newestSamples(
	kysely: Kysely<Schema>,
	series: readonly NewestHour[],
): Promise<Map<number, NewestSample>> {
	const newest = new Map<number, NewestSample>();
	let open = series;
	for (let skipped = 0; ; skipped++) {
		for (const [id, sample] of await newestFrom(kysely, open)) newest.set(id, sample);
		open = open.filter(({ hour, series_id }) => hour !== null && !newest.has(series_id));
		if (open.length === 0 || skipped === EMPTY_HOURS) return newest;
		open = await hoursBefore(kysely, open);
	}
}

/** Returns the latest device time that a clock has reached since it was set back, or undefined if it is not known to be. */
export function reachedSinceSetBack(
	periods: readonly ClockPeriod[],
	lastSeenAt: Date | null,
): number | undefined {
	const last = periods.at(-1);
	if (last === undefined || last.source === "inferred" || lastSeenAt === null) return undefined;
	const isSetBack = periods.some(({ offset_ms }) => last.offset_ms - offset_ms > LEAD_MS);
	return isSetBack ? +lastSeenAt - last.offset_ms + LEAD_MS : undefined;
}

/**
 * Returns the present sample of each series whose newest one is dated ahead, and has arrived before it. It is ahead if it is
 * days after its arrival, or after the time that `reached` returns for its series (see {@link reachedSinceSetBack}).
 */
export async function presentSamples(
	kysely: Kysely<Schema>,
	newest: ReadonlyMap<number, NewestSample>,
	reached: ReadonlyMap<number, number | undefined>,
): Promise<NewestSample[]> {
	const ahead = [...newest.values()].flatMap(({ arrived_at, at, series_id }): NewestHour | [] => {
		const untilMs = reached.get(series_id);
		if (untilMs !== undefined && +at > untilMs) return { series_id, hour: new Date(untilMs), untilMs };
		return +at - +(arrived_at ?? at) > DAY_MS ? { series_id, hour: null } : [];
	});
	if (ahead.length === 0) return [];
	const hours = await hoursBefore(kysely, ahead);
	return [...(await newestSamples(kysely, hours)).values()].filter(
		({ arrived_at, series_id }) => arrived_at !== null && arrived_at >= newest.get(series_id)!.arrived_at!,
	);
}

/** Returns the ids of the scalar series whose newest sample is a gap, but which have had a number. */
export async function interruptedSeries(
	kysely: Kysely<Schema>,
	newest: readonly NewestSample[],
): Promise<Set<number>> {
	const gaps = newest.filter(({ numbers }) => numbers?.length === 1 && Number.isNaN(numbers[0]));
	if (gaps.length === 0) return new Set();
	const { rows } = await sql<{ id: number }>`
		select s.id from unnest(${gaps.map(({ series_id }) => series_id)}::int[]) as s (id)
		cross join lateral (
			select from (select chunk from sensor_attribute_chunks chunk where series_id = s.id limit ${SEARCHED_CHUNKS}) c
			cross join generate_series(1, chunk_samples(c.chunk)) as f
			where chunk_number(c.chunk, f) <> 'NaN' limit 1
		) found`.execute(kysely);
	return new Set(rows.map(({ id }) => id));
}

/** Returns the previous hour of each series that has had samples. Without an hour, it is the last one until now. */
async function hoursBefore(kysely: Kysely<Schema>, series: readonly NewestHour[]): Promise<NewestHour[]> {
	const ids = series.map(({ series_id }) => series_id);
	const hours = series.map(({ hour }) => hour?.toISOString() ?? null);
	const { rows } = await sql<NewestHour>`
		select s.id as series_id, (
			select max(h.hour) from history_hours h
			where h.series_id = s.id and h.hour < coalesce(s.hour, now()) and (h.expired_at is null or h.dirty)
		) as hour
		from unnest(${ids}::int[], ${hours}::timestamptz[]) as s (id, hour)`.execute(kysely);
	const limits = new Map(series.map(({ series_id, untilMs }) => [series_id, untilMs]));
	return rows.map((row) => ({ ...row, untilMs: limits.get(row.series_id) }));
}

/**
 * Returns the newest sample of each series that has one in its hour or later on that day.
 *
 * Runs one query per day on which a series ends, so that each query opens only that day's partition. Among the chunks
 * that start last, the one that ends last contains the newest sample. Any number of late chunks can start within a merged
 * one, so the search also looks back by the hour's longest span.
 */
async function newestFrom(
	kysely: Kysely<Schema>,
	series: readonly NewestHour[],
): Promise<Map<number, NewestSample>> {
	const newest = new Map<number, NewestSample>();
	const known = series.filter(({ hour }) => hour !== null);
	const days = Map.groupBy(known, ({ hour }) => Math.floor(hour!.getTime() / DAY_MS) * DAY_MS);
	for (const [day, ended] of days) {
		const ids = ended.map(({ series_id }) => series_id);
		const hours = ended.map(({ hour }) => hour!.toISOString());
		const ends = ended.map(({ untilMs = day + DAY_MS }) => timestamp(untilMs));
		const ofDay = sql`series_id = s.id and t0 >= s.hour and t0 <= s.until
			and t0 >= ${timestamp(day)}::timestamptz and t0 < ${timestamp(day + DAY_MS)}::timestamptz`;
		const spanMs = sql`(select span_ms from history_hours where series_id = s.id and hour = s.hour)`;
		const { rows } = await sql<NewestSample>`
			select s.id as series_id, c.at, c.arrived_at, c.offset_ms, c.clock_set_ms,
				case
					when pg_column_size(c.value) <= ${LIMITS.listedValueBytes} then c.value
					when jsonb_typeof(c.value) = 'string'
						then to_jsonb(left(c.value #>> '{}', ${LIMITS.listedTextLength}) || '…')
				end as value,
				(select array_agg(chunk_number(c.chunk, f) order by f)
					from generate_series((c.n - 1) * c.width + 1, c.n * c.width) as f) as numbers
			from unnest(${ids}::int[], ${hours}::timestamptz[], ${ends}::timestamptz[]) as s (id, hour, until)
			cross join lateral (
				select least(min(t0), max(t0) - ${spanMs} * interval '1 millisecond') as since
				from (select t0 from sensor_attribute_chunks where ${ofDay} order by t0 desc limit ${LATE_CHUNKS}) late
			) searched
			cross join lateral (
				select chunk, arrived_at, offset_ms, clock_set_ms, chunk_samples(chunk) as n, j -> cardinality(dt) - 1 as value,
					t0 + dt[cardinality(dt)] * interval '1 millisecond' as at, chunk_stride(chunk) as width
				from sensor_attribute_chunks chunk
				where ${ofDay} and t0 >= searched.since
				order by at desc, seq desc limit 1
			) c`.execute(kysely);
		for (const row of rows) newest.set(row.series_id, row);
	}
	return newest;
}
