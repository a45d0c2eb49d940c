import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type pg from "pg";
import type { DatabaseLogger, DatabaseRef } from "../../../infrastructure/database/database.ts";
import { inTransaction } from "../../../infrastructure/database/in-transaction.ts";
import { Job, type Pace, unpaced } from "../../../infrastructure/job.ts";
import type { Blob } from "../../blobs/blob-files.ts";
import { HISTORY, SECTION_MS } from "../history-limits.ts";
import { requestRewrite } from "../hours/space-reclaimer.ts";
import { timestamp } from "../read/chunk-query.ts";
import { partitionName } from "../write/chunk-partitions.ts";
import { packSection } from "./chunk-file.ts";

/** Number of sections per hour in a file. */
const SECTIONS = HOUR_MS / SECTION_MS;

/** Dependencies and settings of {@link DayMover}. */
export interface DayMoverOptions {
	readonly database: DatabaseRef;
	readonly clock: Clock;
	readonly log: DatabaseLogger;
	/** Number of full days that stay in the database. 0 disables moving. */
	readonly afterDays: number;
	/** Stores a content-addressed file. */
	readonly store: (body: AsyncIterable<Uint8Array>) => Promise<Blob>;
}

/**
 * Moves the samples of old days from the database into blob files, one file per series and UTC day.
 *
 * 1. A day is moved once all its hours are merged and summarised. Its `history_hours` rows and rollups stay in the
 *    database. So does the last day of each series, which contains the newest sample.
 * 2. The file is completely on disk before a single transaction registers it and deletes the rows. After a crash,
 *    the samples are in exactly one of the two locations.
 * 3. Late samples for a moved day are stored in the database until maintenance restores the day and merges them.
 */
export class DayMover implements Worker {
	readonly #options: DayMoverOptions;
	/** Days before this time (ms) have been processed. Any that were not ready are moved a day later. */
	#movedUntil = Number.NEGATIVE_INFINITY;
	readonly job: Job;

	constructor(options: DayMoverOptions) {
		this.#options = options;
		this.job = new Job({ name: "Move old history into files", everyMs: HISTORY.moveMs, ...options });
	}

	start(scope: Scope): void {
		if (this.#options.afterDays === 0) return;
		this.job.start(scope, () => this.run(this.job.pace(scope, () => HISTORY.moveShare)));
	}

	/**
	 * Moves all days that are old enough.
	 * @returns the number of (series, day) pairs moved
	 * @throws Error after the other days have been moved, if one has failed
	 */
	async run(pace: Pace = unpaced): Promise<number> {
		const { afterDays, clock, database } = this.#options;
		const end = (Math.floor(clock.now() / DAY_MS) - afterDays) * DAY_MS;
		if (end <= this.#movedUntil) return 0;
		const { rows } = await database.get().pool.query<{ day: Date; series: number[] }>(
			`select day, array_agg(series_id order by series_id) as series from (
				select h.series_id, date_trunc('day', h.hour, 'UTC') as day
				from history_hours h join sensor_attributes a on a.series_id = h.series_id
				where h.hour < $1::timestamptz group by 1, 2
				having bool_and(not h.dirty and h.expired_at is null)) d
			where not exists (select from history_files f where f.series_id = d.series_id and f.day = d.day)
				and exists (select from history_hours n where n.series_id = d.series_id and n.hour >= d.day + interval '24 hours'
					and (n.expired_at is null or n.dirty))
			group by day order by day`,
			[timestamp(end)],
		);
		let moved = 0;
		const failures: string[] = [];
		for (const { day, series } of rows) {
			const before = moved;
			for (const seriesId of series) {
				const onFailure = ({ message }: Error): boolean => {
					failures.push(`series ${seriesId} on ${timestamp(day.getTime())}: ${message}`);
					return false;
				};
				if (await pace(() => this.#move(seriesId, day.getTime()).catch(onFailure))) moved++;
			}
			if (moved > before) await requestRewrite(database.get().pool, partitionName(day.getTime() / DAY_MS));
		}
		if (failures.length > 0)
			throw new Error(`Days that could not be moved: ${failures.length}. The first is of ${failures[0]}`);
		this.#movedUntil = end;
		return moved;
	}

	/** @returns whether the day was moved */
	#move(seriesId: number, day: number): Promise<boolean> {
		const { database, store } = this.#options;
		return inTransaction(database.get().pool, async (client) => {
			const locked = await lockDay(client, seriesId, day);
			if (locked === undefined) return false;
			const starts: number[] = [];
			const { hash, size } = await store(packDay(client, seriesId, day, locked, starts));
			const chunks = Array.from({ length: 24 }, (_, hour) =>
				locked.counts.slice(hour * SECTIONS, (hour + 1) * SECTIONS).reduce((sum, count) => sum + count, 0),
			);
			await client.query(
				"insert into history_files (series_id, day, hash, starts, chunks) values ($1, $2, $3, $4, $5)",
				[seriesId, timestamp(day), hash, [...starts, size], chunks],
			);
			const hours = chunks.flatMap((count, hour) => (count > 0 ? [timestamp(day + hour * HOUR_MS)] : []));
			await client.query(`delete from sensor_attribute_chunks where ${OF_HOURS}`, [
				seriesId,
				timestamp(day),
				timestamp(day + DAY_MS),
				hours,
			]);
			// This request takes effect only if the server stops before it has finished the day.
			await requestRewrite(client, partitionName(day / DAY_MS), HOUR_MS);
			return true;
		});
	}
}

/** SQL condition: chunks of a series ($1) that start in the given hours ($4) of a day ($2 to $3). */
const OF_HOURS = `series_id = $1 and t0 >= $2::timestamptz and t0 < $3::timestamptz
	and date_trunc('hour', t0, 'UTC') = any($4::timestamptz[])`;

interface LockedDay {
	/** The number of chunks in each section. */
	readonly counts: readonly number[];
	/** Whether the day has packed rows. */
	readonly isPacked: boolean;
}

/**
 * Locks the `history_hours` rows of a day. A writer that stores samples for these hours waits, then marks them dirty.
 * @returns undefined if there are no chunks or maintenance must process them first
 */
async function lockDay(client: pg.ClientBase, seriesId: number, day: number): Promise<LockedDay | undefined> {
	const range = [seriesId, timestamp(day), timestamp(day + DAY_MS)];
	const { rows: hourRows } = await client.query<{ hour: Date; is_settled: boolean }>(
		`select hour, not dirty and expired_at is null as is_settled from history_hours
		where series_id = $1 and hour >= $2::timestamptz and hour < $3::timestamptz order by hour for update`,
		range,
	);
	if (!hourRows.every(({ is_settled }) => is_settled)) return undefined;
	const { rows } = await client.query<{ section: number; chunks: number; packed: number }>(
		`select floor(extract(epoch from t0 - $2::timestamptz) * 1000 / $5)::int as section, count(*) as chunks,
			count(samples) as packed
		from sensor_attribute_chunks where ${OF_HOURS} group by 1`,
		[...range, hourRows.map(({ hour }) => hour), SECTION_MS],
	);
	// Another server has moved the day in the meantime, or its samples were removed.
	if (rows.length === 0) return undefined;
	const counts = new Array<number>(24 * SECTIONS).fill(0);
	for (const { chunks, section } of rows) counts[section] = chunks;
	return { counts, isPacked: rows.some(({ packed }) => packed > 0) };
}

/** Yields the content of a day's file. @param starts receives the start offset of each section */
async function* packDay(
	client: pg.ClientBase,
	seriesId: number,
	day: number,
	{ counts, isPacked }: LockedDay,
	starts: number[],
): AsyncGenerator<Buffer> {
	let size = 0;
	for (const [section, count] of counts.entries()) {
		starts.push(size);
		if (count === 0) continue;
		for await (const bytes of packSection(client, seriesId, day + section * SECTION_MS, isPacked)) {
			size += bytes.length;
			yield bytes;
		}
	}
}
