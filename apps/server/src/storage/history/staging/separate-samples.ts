import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { inLayer, UNEDITED } from "../edit-layers.ts";
import { type HourChunk, readWithin } from "../hours/hour-chunks.ts";
import { mergeChunks } from "../hours/merge-chunks.ts";
import { deleteChunks, storePieces } from "../hours/split-chunks.ts";
import { storeChunks } from "../hours/store-chunks.ts";
import { MIN_PACKED_SAMPLES } from "../packing/packed-row.ts";
import { settled } from "../removal/settle-chunks.ts";
import { setSeriesId } from "../write/copy-encoder.ts";

/** What a staged sample does to an earlier one with its time and another value. */
export type Overlap = "separate" | "replace";

/** Number of short chunks that an hour may keep. A year of such hours stays below `HISTORY.readChunks`. */
const MAX_SHORT_CHUNKS = 8;

const countOf = (chunks: readonly HourChunk[]): number => chunks.reduce((sum, { dt }) => sum + dt.length, 0);

/**
 * Leaves one sample per time in a staged series. A repeated value is dropped. Another value replaces the earlier one, or
 * is separated from it by a fraction of a millisecond. It also merges the many short chunks of shuffled samples.
 *
 * @returns The number of dropped samples.
 */
export async function resolveOverlaps(
	client: pg.ClientBase,
	seriesId: number,
	overlap: Overlap,
): Promise<number> {
	await client.query("select from history_hours where series_id = $1 order by hour for update", [seriesId]);
	// A chunk has extremes only if none of its times repeats.
	const { rows } = await client.query<{ hour: Date }>(
		`select date_trunc('hour', t0, 'UTC') as hour from sensor_attribute_chunks where series_id = $1
		group by 1 having count(*) > 1 or bool_or(lo is null) order by 1`,
		[seriesId],
	);
	let dropped = 0;
	for (const { hour } of rows) {
		const stored = await readWithin(client, seriesId, hour.getTime(), hour.getTime() + HOUR_MS);
		const { chunks } = await settled(overlap === "separate" ? await separated(stored) : stored);
		const isScattered = chunks.length > Math.max(MAX_SHORT_CHUNKS, countOf(chunks) / MIN_PACKED_SAMPLES);
		const merged = isScattered ? await mergeChunks(chunks.toSorted((a, b) => a.t0 - b.t0)) : undefined;
		if (merged === undefined && chunks === stored) continue;
		await deleteChunks(client, seriesId, stored);
		dropped += countOf(stored) - countOf(chunks);
		if (merged === undefined) {
			await storePieces(client, seriesId, chunks);
			continue;
		}
		for (const row of merged.rows) setSeriesId(row, 0, seriesId);
		await storeChunks(client, merged.rows);
		await client.query(
			"update history_hours set dirty = true, span_ms = $3 where series_id = $1 and hour = $2",
			[seriesId, hour, merged.spanMs],
		);
	}
	return dropped;
}

/** A sample replaces none of another layer, so each chunk gets its own for a moment. */
async function separated(stored: readonly HourChunk[]): Promise<readonly HourChunk[]> {
	const layered = stored.map((chunk) => ({ ...chunk, ...inLayer(chunk.seq) }));
	const { chunks } = await settled(layered);
	return chunks === layered
		? stored
		: chunks.map((chunk) => ({ ...chunk, layer: UNEDITED, seq: chunk.layer }));
}
