import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { type FetchFile, restoreDay } from "../files/restore-day.ts";
import { type HourChunk, readWithin } from "../hours/hour-chunks.ts";
import { countReplaced } from "../hours/replaced-samples.ts";
import { deleteChunks, splitAt, storePieces } from "../hours/split-chunks.ts";
import { timestamp } from "../read/chunk-query.ts";
import type { RemovalRange } from "./move-samples.ts";
import { settled } from "./settle-chunks.ts";

/** A time range of one series whose chunks are all in the database, and end within the range. */
export class EditableRange {
	readonly seriesId: number;
	/** Whether the retention period has deleted the samples of one of its hours. */
	readonly hasExpired: boolean;
	readonly #client: pg.ClientBase;
	readonly #range: RemovalRange;
	readonly #hours: readonly number[];

	private constructor(
		client: pg.ClientBase,
		seriesId: number,
		range: RemovalRange,
		hours: readonly HourRow[],
	) {
		this.seriesId = seriesId;
		this.hasExpired = hours.some(({ expired_at }) => expired_at !== null);
		this.#client = client;
		this.#range = range;
		this.#hours = hours.filter(({ expired_at }) => expired_at === null).map(({ hour }) => hour.getTime());
	}

	/** Prepares a range, and locks its hours against maintenance until the caller's transaction ends. */
	static async open(
		client: pg.ClientBase,
		seriesId: number,
		range: RemovalRange,
		obtain: FetchFile,
	): Promise<EditableRange> {
		const { rows } = await client.query<HourRow>(
			`select hour, expired_at from history_hours
			where series_id = $1 and hour > $2::timestamptz and hour <= $3::timestamptz order by hour for update`,
			[seriesId, timestamp(range.fromMs - HOUR_MS), timestamp(range.toMs)],
		);
		const days = new Set(rows.map(({ hour }) => Math.floor(hour.getTime() / DAY_MS)));
		for (const day of days) await restoreDay(client, [seriesId], day * DAY_MS, obtain);
		await splitAt(client, seriesId, range.fromMs);
		await splitAt(client, seriesId, range.toMs + 1);
		return new EditableRange(client, seriesId, range, rows);
	}

	/** Returns the times of the first and last sample in whole ms, or undefined if the range is empty. */
	async extent(): Promise<RemovalRange | undefined> {
		const { fromMs, toMs } = this.#range;
		const { rows } = await this.#client.query<{ first: Date | null; last: Date }>(
			`select min(t0) as first, max(t0 + dt[cardinality(dt)] * interval '1 millisecond') as last
			from sensor_attribute_chunks where series_id = $1 and t0 between $2::timestamptz and $3::timestamptz`,
			[this.seriesId, timestamp(fromMs), timestamp(toMs)],
		);
		const { first, last } = rows[0]!;
		return first === null ? undefined : { fromMs: first.getTime(), toMs: last.getTime() };
	}

	/**
	 * Yields the chunks of one hour at a time, which bounds the memory. They are {@link settled} first, so that an edit of
	 * one sample neither uncovers a replaced sample nor changes the time of a displaced one.
	 */
	async *hours(order: "oldest first" | "newest first"): AsyncGenerator<HourChunk[]> {
		const { fromMs, toMs } = this.#range;
		for (const hour of order === "oldest first" ? this.#hours : this.#hours.toReversed()) {
			const until = Math.min(hour + HOUR_MS, toMs + 1);
			const stored = await readWithin(this.#client, this.seriesId, Math.max(hour, fromMs), until);
			const { chunks, replaced } = await settled(stored);
			if (chunks !== stored) await this.replace(stored, chunks);
			await countReplaced(this.#client, this.seriesId, hour, replaced);
			yield [...chunks];
		}
	}

	/** Replaces chunks that {@link hours} has yielded. `old` must have all of the hour's chunks of a layer, or none. */
	async replace(old: readonly HourChunk[], chunks: readonly HourChunk[]): Promise<void> {
		await deleteChunks(this.#client, this.seriesId, old);
		await storePieces(this.#client, this.seriesId, chunks);
	}
}

interface HourRow {
	readonly hour: Date;
	readonly expired_at: Date | null;
}

/**
 * Discards the rollups of a range whose samples have changed, and the rows of its hours that are now empty. The row of
 * an hour that has not ended stays, because incoming samples rely on it.
 */
export async function discardRollups(
	client: pg.ClientBase,
	seriesId: number,
	{ fromMs, toMs }: RemovalRange,
	nowMs: number,
): Promise<void> {
	const isChanged =
		"series_id = $1 and hour > $2::timestamptz and hour <= $3::timestamptz and expired_at is null";
	const values = [seriesId, timestamp(fromMs - HOUR_MS), timestamp(toMs)];
	await client.query(
		`with changed as (update history_hours set levels = '{}', dirty = true where ${isChanged} returning hour)
		delete from sensor_attribute_rollups where series_id = $1 and t0 in (table changed)`,
		values,
	);
	await client.query(
		`delete from history_hours where ${isChanged} and hour <= $4::timestamptz and not exists (
			select from sensor_attribute_chunks c where c.series_id = $1 and t0 >= hour and t0 < hour + interval '1 hour')`,
		[...values, timestamp(nowMs - HOUR_MS)],
	);
}
