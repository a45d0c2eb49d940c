import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type pg from "pg";
import { from as copyFrom, to as copyTo } from "pg-copy-streams";
import {
	decodeFloat8,
	decodeInt4,
	decodeTime,
	encodeFloat8,
	encodeInt4,
	encodeTime,
} from "../read/binary-arrays.ts";
import { timestamp } from "../read/chunk-query.ts";
import { CopyRowReader } from "../read/copy-row-reader.ts";
import { COPY_HEADER, COPY_TRAILER } from "../write/copy-encoder.ts";
import type { Rollup } from "./rollup.ts";

/** A rollup as read from the database. */
export interface StoredRollup {
	level: number;
	/** Start of the hour, in ms. */
	t0: number;
	/** Whether the raw samples have expired. */
	isExpired: boolean;
	stride: number;
	at: Int32Array;
	n: Int32Array;
	firstMs: Int32Array;
	lastMs: Int32Array;
	loMs: Int32Array;
	hiMs: Int32Array;
	lo: Float64Array;
	hi: Float64Array;
	last: Float64Array;
	gapFrom: Int32Array;
	gapTo: Int32Array;
}

/** Stores rollups with binary COPY. */
export async function storeRollups(
	client: pg.ClientBase,
	rollups: readonly (readonly [seriesId: number, rollup: Rollup])[],
): Promise<void> {
	if (rollups.length === 0) return;
	const stream = client.query(
		copyFrom(`copy sensor_attribute_rollups (series_id, level, t0, stride, at, n, first_ms, last_ms, count, lo_ms,
			hi_ms, lo, hi, mean, first, last, gap_from, gap_to) from stdin (format binary)`),
	);
	const rows = rollups.map(([seriesId, rollup]) => encodeRow(seriesId, rollup));
	await pipeline(Readable.from([COPY_HEADER, ...rows, COPY_TRAILER]), stream);
}

function encodeRow(seriesId: number, r: Rollup): Buffer {
	const columns = [
		...[encodeInt32(seriesId), encodeInt32(r.level), encodeTime(r.t0), encodeInt32(r.stride)],
		...[r.at, r.n, r.firstMs, r.lastMs, r.count, r.loMs, r.hiMs].map(encodeInt4),
		...[r.lo, r.hi, r.mean, r.first, r.last].map(encodeFloat8),
		...[r.gapFrom, r.gapTo].map(encodeInt4),
	];
	const count = Buffer.alloc(2);
	count.writeInt16BE(columns.length);
	return Buffer.concat([count, ...columns.flatMap((column) => [encodeInt32(column.length), column])]);
}

function encodeInt32(value: number): Buffer {
	const bytes = Buffer.allocUnsafe(4);
	bytes.writeInt32BE(value);
	return bytes;
}

/** Visits the rollups of one level in time order. `fromMs` and `toMs` are the starts of hours. */
export async function eachRollup(
	client: pg.ClientBase,
	seriesId: number,
	level: number,
	fromMs: number,
	toMs: number,
	visit: (rollup: StoredRollup) => void,
): Promise<void> {
	const stream = client.query(
		copyTo(`copy (
			select t0, stride, at, n, first_ms, last_ms, lo_ms, hi_ms, lo, hi, last, gap_from, gap_to
			from sensor_attribute_rollups
			where series_id = ${Math.trunc(seriesId)} and level = ${Math.trunc(level)}
				and t0 >= '${timestamp(fromMs)}' and t0 <= '${timestamp(toMs)}' order by t0) to stdout (format binary)`),
	);
	const rows = new CopyRowReader((columns) => visit(decode(level, columns)));
	await rows.read(stream);
}

function decode(level: number, columns: readonly (Buffer | null)[]): StoredRollup {
	const int4 = (column: number) => decodeInt4(columns[column]!);
	const float8 = (column: number) => decodeFloat8(columns[column]!);
	return {
		level,
		t0: decodeTime(columns[0]!),
		isExpired: false,
		stride: columns[1]!.readInt32BE(),
		at: int4(2),
		n: int4(3),
		firstMs: int4(4),
		lastMs: int4(5),
		loMs: int4(6),
		hiMs: int4(7),
		lo: float8(8),
		hi: float8(9),
		last: float8(10),
		gapFrom: int4(11),
		gapTo: int4(12),
	};
}
