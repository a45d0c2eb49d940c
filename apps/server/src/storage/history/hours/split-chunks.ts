import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { storedSeq } from "../edit-layers.ts";
import { encodePackedRow } from "../packing/packed-row.ts";
import { timestamp } from "../read/chunk-query.ts";
import {
	encodeJsonRow,
	encodeNumericRow,
	jsonbText,
	setSeriesId,
	withPrecedence,
} from "../write/copy-encoder.ts";
import { type HourChunk, inSlices, readAcross, readCrossing } from "./hour-chunks.ts";
import { storeChunks } from "./store-chunks.ts";

/**
 * Splits chunks that cross the start or the end of this hour at that boundary.
 *
 * New chunks stay within one hour, but chunks written by earlier versions may not. Each part keeps the arrival time
 * and the write sequence number of its chunk, so the same samples take precedence as before. All affected hours are
 * marked dirty.
 * @param spanMs maximum duration of a merged chunk in this hour
 */
export async function splitChunks(
	client: pg.ClientBase,
	seriesId: number,
	hour: number,
	spanMs: number,
): Promise<void> {
	await cut(client, seriesId, await readCrossing(client, seriesId, hour, spanMs), piecesOf);
}

/** Like {@link splitChunks}, but splits the chunks that cross an instant (in integer ms). */
export async function splitAt(client: pg.ClientBase, seriesId: number, instant: number): Promise<void> {
	await cut(client, seriesId, await readAcross(client, seriesId, instant), ({ dt, t0 }) => {
		const after = dt.findIndex((ms) => t0 + ms >= instant);
		if (after < 0) return [[0, dt.length]];
		return [
			[0, after],
			[after, dt.length],
		];
	});
}

async function cut(
	client: pg.ClientBase,
	seriesId: number,
	chunks: readonly HourChunk[],
	pieces: (chunk: HourChunk) => [from: number, to: number][],
): Promise<void> {
	await deleteChunks(client, seriesId, chunks);
	await storePieces(client, seriesId, chunks, pieces);
}

/** Deletes chunks of a series. */
export async function deleteChunks(
	client: pg.ClientBase,
	seriesId: number,
	chunks: readonly HourChunk[],
): Promise<void> {
	if (chunks.length === 0) return;
	const starts = chunks.map(({ t0 }) => t0).sort((a, b) => a - b);
	// The range selects the partitions. `is true` makes the list a hashed filter, instead of a join without statistics.
	await client.query(
		`delete from sensor_attribute_chunks
		where series_id = $1 and t0 between $2::timestamptz and $3::timestamptz
			and ((t0, seq) in (select * from unnest($4::timestamptz[], $5::bigint[]))) is true`,
		[
			seriesId,
			timestamp(starts[0]!),
			timestamp(starts.at(-1)!),
			chunks.map(({ t0 }) => timestamp(t0)),
			chunks.map(storedSeq),
		],
	);
}

/** Stores pieces of chunks in a series, and marks their hours dirty. By default, it stores all samples, split by hour. */
export async function storePieces(
	client: pg.ClientBase,
	seriesId: number,
	chunks: readonly HourChunk[],
	pieces: (chunk: HourChunk) => [from: number, to: number][] = piecesOf,
): Promise<void> {
	const rows: Buffer[] = [];
	const spans = new Map<number, number>();
	await inSlices(chunks, (chunk) => {
		for (const [from, to] of pieces(chunk)) {
			const row = withPrecedence(encodePiece(chunk, from, to), chunk);
			setSeriesId(row, 0, seriesId);
			rows.push(row);
			const hour = hourOf(chunk, from);
			const spanMs = Math.ceil(chunk.dt[to - 1]!) - Math.floor(chunk.dt[from]!);
			spans.set(hour, Math.max(spans.get(hour) ?? 0, spanMs));
		}
	});
	if (rows.length === 0) return;
	await storeChunks(client, rows);
	await client.query(
		`insert into history_hours as h (series_id, hour, dirty, span_ms)
		select $1, hour, true, span_ms from unnest($2::timestamptz[], $3::int[]) as n (hour, span_ms) order by hour
		on conflict (series_id, hour) do update set dirty = true, span_ms = greatest(h.span_ms, excluded.span_ms)
			where not h.dirty or h.span_ms < excluded.span_ms`,
		[seriesId, [...spans.keys()].map(timestamp), [...spans.values()]],
	);
}

function hourOf({ dt, t0 }: HourChunk, index: number): number {
	return Math.floor((t0 + dt[index]!) / HOUR_MS) * HOUR_MS;
}

/** Returns the index range of each hour's samples. `to` is exclusive. */
function piecesOf(chunk: HourChunk): [from: number, to: number][] {
	const pieces: [number, number][] = [];
	let from = 0;
	for (let to = 1; to <= chunk.dt.length; to += 1) {
		if (to < chunk.dt.length && hourOf(chunk, to) === hourOf(chunk, from)) continue;
		pieces.push([from, to]);
		from = to;
	}
	return pieces;
}

function encodePiece(chunk: HourChunk, from: number, to: number): Buffer {
	const { kind, numbers, values } = chunk;
	const t0 = chunk.t0 + Math.floor(chunk.dt[from]!);
	const dt = chunk.dt.slice(from, to).map((ms) => ms + chunk.t0 - t0);
	if (kind === "json") {
		const texts = (values ?? []).slice(from, to).map(jsonbText);
		return encodeJsonRow(t0, dt, dt.length, texts, chunk);
	}
	const stride = numbers!.length / chunk.dt.length;
	const piece = numbers!.slice(from * stride, to * stride);
	const encode = chunk.isPacked ? encodePackedRow : encodeNumericRow;
	return encode(t0, dt, dt.length, piece, stride, kind, chunk);
}
