import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { to as copyTo } from "pg-copy-streams";
import { yieldIfBusy } from "../../../infrastructure/time-slice.ts";
import { HISTORY } from "../history-limits.ts";
import { isPacked } from "../packing/packed-row.ts";
import { decodeTime } from "../read/binary-arrays.ts";
import { decodeChunk, READ_COLUMNS, READ_FIELDS, type StoredChunk, timestamp } from "../read/chunk-query.ts";
import { CopyRowReader } from "../read/copy-row-reader.ts";
import { PACKED_COLUMNS } from "../write/copy-encoder.ts";

export { timestamp };

/** SQL expression for the time of a chunk's last sample. */
export const LAST = "t0 + dt[cardinality(dt)] * interval '1 millisecond'";

/** A chunk with the additional columns needed to rewrite its row. */
export interface HourChunk extends StoredChunk {
	/** Whether its row is packed. */
	isPacked?: boolean;
	/** NaN while unknown. */
	arrivedMs: number;
	/** Correction that the server added to the device's timestamps, or 0. */
	clockSetMs?: number;
}

/** Yields, for each series, the chunks that start in an hour, in time order. Skips series without chunks. */
export function chunksOfHour(
	client: pg.ClientBase,
	seriesIds: readonly number[],
	hour: number,
): AsyncGenerator<[seriesId: number, chunks: HourChunk[]]> {
	return readChunks(client, seriesIds, within(hour, hour + HOUR_MS));
}

/**
 * Finds the series that have chunks crossing the start or the end of this hour.
 * @param spanMs maximum chunk duration, if it exceeds that of newly written chunks
 */
export async function findCrossing(
	client: pg.ClientBase,
	seriesIds: readonly number[],
	hour: number,
	spanMs: number,
): Promise<number[]> {
	const { rows } = await client.query<{ series_id: number }>(
		`select distinct series_id from sensor_attribute_chunks
		where series_id = any($1) and ${crossing(hour, spanMs)}`,
		[seriesIds],
	);
	return rows.map(({ series_id }) => series_id);
}

/** Reads the crossing chunks of a series found by {@link findCrossing}. */
export async function readCrossing(
	client: pg.ClientBase,
	seriesId: number,
	hour: number,
	spanMs: number,
): Promise<HourChunk[]> {
	return readSeries(client, seriesId, crossing(hour, spanMs));
}

/**
 * Reads the chunks of a series that start before an instant and end at or after it. Chunks are deleted by `t0` and
 * `seq`, which two edited chunks can share, so the result includes such twins.
 */
export async function readAcross(
	client: pg.ClientBase,
	seriesId: number,
	instant: number,
): Promise<HourChunk[]> {
	const reachMs = Math.max(HISTORY.chunkSpanMs, HOUR_MS);
	const before = within(instant - reachMs, instant);
	const across = `select t0, seq from sensor_attribute_chunks
		where series_id = ${Math.trunc(seriesId)} and ${before} and ${LAST} >= '${timestamp(instant)}'`;
	return readSeries(client, seriesId, `${before} and (t0, seq) in (${across})`);
}

/** Reads the chunks of a series that start in a range. `until` is exclusive. */
export async function readWithin(
	client: pg.ClientBase,
	seriesId: number,
	from: number,
	until: number,
): Promise<HourChunk[]> {
	return readSeries(client, seriesId, within(from, until));
}

async function readSeries(client: pg.ClientBase, seriesId: number, condition: string): Promise<HourChunk[]> {
	let found: HourChunk[] = [];
	for await (const [, chunks] of readChunks(client, [seriesId], condition)) found = found.concat(chunks);
	return found;
}

/** Returns an SQL condition for chunks near this hour's boundaries that end in a later hour than they start in. */
function crossing(hour: number, spanMs: number): string {
	const reachMs = Math.max(HISTORY.chunkSpanMs, spanMs);
	const end = hour + HOUR_MS;
	return `((${within(hour - reachMs, hour)}) or (${within(end - reachMs, end)}))
		and date_trunc('hour', ${LAST}, 'UTC') > date_trunc('hour', t0, 'UTC')`;
}

/** COPY does not accept parameters, so the bounds are inlined. Both are formatted by `timestamp`. */
function within(from: number, until: number): string {
	return `t0 >= '${timestamp(from)}' and t0 < '${timestamp(until)}'`;
}

async function* readChunks(
	client: pg.ClientBase,
	seriesIds: readonly number[],
	condition: string,
): AsyncGenerator<[seriesId: number, chunks: HourChunk[]]> {
	const stream = client.query(
		copyTo(`copy (
			select series_id, ${READ_COLUMNS}, arrived_at, clock_set_ms, ${PACKED_COLUMNS}, has_points
			from sensor_attribute_chunks
			where series_id in (${seriesIds.map(Math.trunc).join(",")}) and ${condition}
			order by series_id, t0, seq) to stdout (format binary)`),
	);
	const read: [number, HourChunk[]][] = [];
	const rows = new CopyRowReader(([id, ...columns]) => {
		const seriesId = id!.readInt32BE();
		const last = read.at(-1);
		if (last?.[0] === seriesId) last[1].push(decodeHourChunk(columns));
		else read.push([seriesId, [decodeHourChunk(columns)]]);
	});
	for await (const bytes of stream) {
		await rows.push(bytes as Buffer);
		// Hold back the last series, because more of its chunks may follow.
		yield* read.splice(0, read.length - 1);
	}
	yield* read;
}

function decodeHourChunk(columns: readonly (Buffer | null)[]): HourChunk {
	const [arrivedAt, clockSet, ...packed] = columns.slice(READ_FIELDS);
	return {
		...decodeChunk(columns, packed),
		isPacked: isPacked(packed),
		arrivedMs: arrivedAt ? decodeTime(arrivedAt) : Number.NaN,
		clockSetMs: clockSet ? clockSet.readDoubleBE() : 0,
	};
}

/** Visits chunks in order and periodically yields to the event loop. */
export async function inSlices(
	chunks: readonly HourChunk[],
	visit: (chunk: HourChunk) => void,
): Promise<void> {
	for (const chunk of chunks) {
		await yieldIfBusy();
		visit(chunk);
	}
}
