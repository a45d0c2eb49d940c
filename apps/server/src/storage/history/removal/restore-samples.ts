import { HOUR_MS } from "@sensocto/protocol";
import { seqAfterEdit } from "../edit-layers.ts";
import type { HourChunk } from "../hours/hour-chunks.ts";
import type { EditTransaction } from "./edit-list.ts";
import { EditableRange } from "./editable-range.ts";
import { listHours } from "./edited-series.ts";
import { moveBack } from "./move-samples.ts";
import { settled } from "./settle-chunks.ts";

/**
 * Moves a hidden series back into its visible one. No edit can have taken its times, but a sample that has arrived
 * meanwhile can. That sample keeps its time, and the restored one gets the next free fraction of the millisecond.
 *
 * @param layer the layer for the restored samples. The samples in day files keep their layers, because unpacking a long
 * history would take too long.
 */
export async function restoreSamples(
	{ client, obtain }: EditTransaction,
	{ from, to }: { from: number; to: number },
	layer: number,
): Promise<void> {
	await listHours(client, from);
	// A merged hour has no replaced samples, so it needs no work unless the visible series has that hour too.
	const { rows } = await client.query<{ hour: Date }>(
		`select hour from history_hours h where series_id = $1 and expired_at is null
			and (dirty or exists (select from history_hours where series_id = $2 and hour = h.hour))
		order by hour`,
		[from, to],
	);
	for (const { hour } of rows) {
		const times = { fromMs: hour.getTime(), toMs: hour.getTime() + HOUR_MS - 1 };
		const visible = await chunksOf(await EditableRange.open(client, to, times, obtain));
		const range = await EditableRange.open(client, from, times, obtain);
		const hidden = await chunksOf(range);
		const layered = hidden.map((chunk) => ({ ...chunk, seq: seqAfterEdit(chunk.seq, layer) }));
		const placed = await settled(layered, visible);
		if (placed !== layered) await range.replace(hidden, placed);
	}
	await client.query("update sensor_attribute_chunks set seq = $2 where series_id = $1 and seq >= 0", [
		from,
		-layer,
	]);
	await moveBack(client, { from, to }, obtain);
}

async function chunksOf(hour: EditableRange): Promise<HourChunk[]> {
	for await (const chunks of hour.hours("oldest first")) return chunks;
	return [];
}
