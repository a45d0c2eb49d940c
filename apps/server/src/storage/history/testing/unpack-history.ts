import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { HISTORY } from "../history-limits.ts";
import { type HourChunk, readWithin } from "../hours/hour-chunks.ts";
import { storeChunks } from "../hours/store-chunks.ts";
import { timestamp } from "../read/chunk-query.ts";
import { encodeNumericRow, setSeriesId, withPrecedence } from "../write/copy-encoder.ts";

/** Space for the samples of a merged row, without its headers. */
const ARRAY_BYTES = HISTORY.mergedBytes - 110;

/** Test fixture: rewrites the packed rows as arrays. */
export async function unpackHistory(pool: pg.Pool): Promise<void> {
	const client = await pool.connect();
	try {
		const { rows: hours } = await client.query<{ series_id: number; hour: Date }>(
			"select distinct series_id, date_trunc('hour', t0, 'UTC') as hour from sensor_attribute_chunks where samples is not null",
		);
		for (const { hour, series_id: seriesId } of hours) {
			const from = hour.getTime();
			const chunks = await readWithin(client, seriesId, from, from + HOUR_MS);
			const rows = chunks.filter(({ isPacked }) => isPacked).flatMap(asArrays);
			for (const row of rows) setSeriesId(row, 0, seriesId);
			await client.query(
				"delete from sensor_attribute_chunks where series_id = $1 and t0 >= $2 and t0 < $3 and samples is not null",
				[seriesId, timestamp(from), timestamp(from + HOUR_MS)],
			);
			await storeChunks(client, rows);
		}
	} finally {
		client.release();
	}
}

function asArrays(chunk: HourChunk): Buffer[] {
	const bits = chunk.kind === 32 ? 32 : 64;
	const stride = chunk.numbers!.length / chunk.dt.length;
	const timeBytes = chunk.dt instanceof Float64Array ? 6 : 4;
	const rowSamples = Math.floor(ARRAY_BYTES / (timeBytes + (stride * bits) / 8));
	const rows: Buffer[] = [];
	for (let from = 0; from < chunk.dt.length; from += rowSamples) {
		const startMs = Math.floor(chunk.dt[from]!);
		const dt = chunk.dt.slice(from, from + rowSamples).map((ms) => ms - startMs);
		const values = chunk.numbers!.subarray(from * stride);
		const row = encodeNumericRow(chunk.t0 + startMs, dt, dt.length, values, stride, bits, chunk);
		rows.push(withPrecedence(row, chunk));
	}
	return rows;
}
