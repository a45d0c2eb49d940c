import type pg from "pg";
import { to as copyTo } from "pg-copy-streams";
import { findExtremes } from "../write/copy-encoder.ts";
import { decodeFloat8, decodeInt4, decodeTimes } from "./binary-arrays.ts";
import { type StoredChunk, timestamp } from "./chunk-query.ts";
import { CopyRowReader } from "./copy-row-reader.ts";

/** The minimum and maximum of numeric chunks, as parallel arrays: entry `i` belongs to chunk `i`. */
export interface ChunkSummaries {
	/** Time of the first sample in ms. */
	t0: Float64Array;
	/** Number of samples. */
	samples: Int32Array;
	/** Time of the last sample, in ms since `t0`. */
	last: Int32Array;
	/** 1 if the chunk's minimum and maximum are known. */
	isKnown: Int32Array;
	/** Times (ms since `t0`) and values of the minimum and the maximum. */
	loMs: Int32Array;
	lo: Float64Array;
	hiMs: Int32Array;
	hi: Float64Array;
}

/**
 * Visits summaries of the chunks of a scalar series that start in `[fromMs, toMs]`, in time order, one hour per call.
 *
 * One message of arrays per hour is much cheaper than one message per chunk, for both the database and this process.
 */
export async function eachHour(
	client: pg.ClientBase,
	seriesId: number,
	fromMs: number,
	toMs: number,
	visit: (summaries: ChunkSummaries) => void,
): Promise<void> {
	const stream = client.query(
		copyTo(`copy (
			select array_agg(t0), array_agg(n), array_agg(last), array_agg(known), array_agg(lo_ms), array_agg(lo_value),
				array_agg(hi_ms), array_agg(hi_value)
			from (select t0, chunk_samples(c) as n, dt[cardinality(dt)] as last, (lo is not null)::int as known,
					floor(chunk_offset(c, coalesce(lo, 0) + 1))::int as lo_ms, chunk_number(c, coalesce(lo, 0) + 1) as lo_value,
					floor(chunk_offset(c, coalesce(hi, 0) + 1))::int as hi_ms, chunk_number(c, coalesce(hi, 0) + 1) as hi_value
				from sensor_attribute_chunks c
				where series_id = ${Math.trunc(seriesId)} and j is null
					and t0 >= '${timestamp(fromMs)}' and t0 <= '${timestamp(toMs)}'
				order by t0) summary
			group by date_bin('1 hour', t0, '2000-01-01') order by date_bin('1 hour', t0, '2000-01-01')
		) to stdout (format binary)`),
	);
	const rows = new CopyRowReader(([t0, samples, last, isKnown, loMs, lo, hiMs, hi]) =>
		visit({
			t0: decodeTimes(t0!),
			samples: decodeInt4(samples!),
			last: decodeInt4(last!),
			isKnown: decodeInt4(isKnown!),
			loMs: decodeInt4(loMs!),
			lo: decodeFloat8(lo!),
			hiMs: decodeInt4(hiMs!),
			hi: decodeFloat8(hi!),
		}),
	);
	await rows.read(stream);
}

/** Computes the same summaries for chunks that do not come from the database. */
export function summarise(all: readonly StoredChunk[]): ChunkSummaries {
	const chunks = all.flatMap(({ dt, numbers, t0 }) => {
		if (numbers === undefined) return [];
		const extremes = numbers.length === dt.length ? findExtremes(dt, numbers, dt.length) : undefined;
		return [
			{ dt, numbers, t0, isKnown: extremes !== undefined, lo: extremes?.lo ?? 0, hi: extremes?.hi ?? 0 },
		];
	});
	return {
		t0: Float64Array.from(chunks, ({ t0 }) => t0),
		samples: Int32Array.from(chunks, ({ dt }) => dt.length),
		last: Int32Array.from(chunks, ({ dt }) => dt.at(-1)!),
		isKnown: Int32Array.from(chunks, ({ isKnown }) => Number(isKnown)),
		loMs: Int32Array.from(chunks, ({ dt, lo }) => dt[lo]!),
		lo: Float64Array.from(chunks, ({ lo, numbers }) => numbers[lo]!),
		hiMs: Int32Array.from(chunks, ({ dt, hi }) => dt[hi]!),
		hi: Float64Array.from(chunks, ({ hi, numbers }) => numbers[hi]!),
	};
}
