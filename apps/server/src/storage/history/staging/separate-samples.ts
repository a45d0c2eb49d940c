import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { inLayer, UNEDITED } from "../edit-layers.ts";
import { type HourChunk, readWithin } from "../hours/hour-chunks.ts";
import { deleteChunks, storePieces } from "../hours/split-chunks.ts";
import { settled } from "../removal/settle-chunks.ts";

/** What a staged sample does to an earlier one with its time and another value. */
export type Overlap = "separate" | "replace";

const countOf = (chunks: readonly HourChunk[]): number => chunks.reduce((sum, { dt }) => sum + dt.length, 0);

/**
 * Leaves one sample per time in a staged series. A repeated value is dropped. Another value replaces the earlier one, or
 * is separated from it by a fraction of a millisecond.
 *
 * @returns The number of dropped samples.
 */
export async function resolveOverlaps(
	client: pg.ClientBase,
	seriesId: number,
	overlap: Overlap,
): Promise<number> {
	const { rows } = await client.query<{ hour: Date }>(
		"select hour from history_hours where series_id = $1 order by hour for update",
		[seriesId],
	);
	let dropped = 0;
	for (const { hour } of rows) {
		const stored = await readWithin(client, seriesId, hour.getTime(), hour.getTime() + HOUR_MS);
		const { chunks } = await settled(overlap === "separate" ? await separated(stored) : stored);
		if (chunks === stored) continue;
		await deleteChunks(client, seriesId, stored);
		await storePieces(client, seriesId, chunks);
		dropped += countOf(stored) - countOf(chunks);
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
