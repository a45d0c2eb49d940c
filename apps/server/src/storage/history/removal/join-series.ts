import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { inLayer, type Precedence, UNEDITED } from "../edit-layers.ts";
import type { FetchFile } from "../files/restore-day.ts";
import type { HourChunk } from "../hours/hour-chunks.ts";
import { countReplaced } from "../hours/replaced-samples.ts";
import { EditableRange } from "./editable-range.ts";
import { listHours } from "./edited-series.ts";
import { moveBack } from "./move-samples.ts";
import { settled } from "./settle-chunks.ts";

/** A series whose samples move into a visible one. */
interface Join {
	readonly from: number;
	readonly to: number;
}

/** One hour of a series, with its chunks. */
interface OpenHour {
	readonly range: EditableRange;
	readonly chunks: readonly HourChunk[];
}

const BEFORE_ALL_EDITS: Precedence = inLayer(0);
const NEWEST_POINTS: Precedence = { layer: UNEDITED, seq: Number.MAX_SAFE_INTEGER, hasPoints: true };

/**
 * Moves a hidden series back into its visible one. A sample that has arrived meanwhile replaces a restored one as it would
 * have without the removal. If both remain, it keeps its time, and the restored one gets the next free fraction.
 */
export async function restoreSamples(client: pg.ClientBase, join: Join, obtain: FetchFile): Promise<void> {
	await listHours(client, join.from);
	for await (const { from: hidden, to: visible } of sharedHours(client, join, obtain)) {
		const edited = hidden.chunks.filter(({ layer }) => layer !== UNEDITED);
		const fixed = visible.chunks.map((chunk) =>
			chunk.hasPoints ? chunk : { ...chunk, ...BEFORE_ALL_EDITS },
		);
		const { chunks } = await settled(edited, fixed);
		if (chunks !== edited) await hidden.range.replace(edited, chunks);
	}
	await moveBack(client, join, obtain);
}

/**
 * Moves a staged series into a visible one. Its samples are points, and replace those at their times.
 *
 * @returns the number of replaced samples that had another value
 */
export async function addPoints(client: pg.ClientBase, join: Join, obtain: FetchFile): Promise<number> {
	let total = 0;
	for await (const { from: staged, hour, to: visible } of sharedHours(client, join, obtain)) {
		const points = staged.chunks.map((chunk) => ({ ...chunk, ...NEWEST_POINTS }));
		const { chunks, replaced } = await settled(visible.chunks, points);
		if (chunks !== visible.chunks) await visible.range.replace(visible.chunks, chunks);
		await countReplaced(client, join.to, hour, replaced);
		total += replaced;
	}
	await moveBack(client, join, obtain);
	return total;
}

/** Yields the hours in which both series have samples. */
async function* sharedHours(
	client: pg.ClientBase,
	{ from, to }: Join,
	obtain: FetchFile,
): AsyncGenerator<{ hour: number; from: OpenHour; to: OpenHour }> {
	const { rows } = await client.query<{ hour: Date }>(
		`select hour from history_hours a join history_hours b using (hour)
		where a.series_id = $1 and b.series_id = $2 and a.expired_at is null and b.expired_at is null order by hour`,
		[from, to],
	);
	const open = async (seriesId: number, hour: number): Promise<OpenHour> => {
		const range = await EditableRange.open(
			client,
			seriesId,
			{ fromMs: hour, toMs: hour + HOUR_MS - 1 },
			obtain,
		);
		for await (const chunks of range.hours("oldest first")) return { range, chunks };
		return { range, chunks: [] };
	};
	for (const row of rows) {
		const hour = row.hour.getTime();
		yield { hour, to: await open(to, hour), from: await open(from, hour) };
	}
}
