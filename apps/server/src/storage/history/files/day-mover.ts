import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type pg from "pg";
import type { DatabaseAccess, DatabaseLogger } from "../../../infrastructure/database/database.ts";
import { inTransaction } from "../../../infrastructure/database/in-transaction.ts";
import { Job } from "../../../infrastructure/job.ts";
import type { Blob } from "../../blobs/blob-files.ts";
import { HISTORY, HOUR_MS, SECTION_MS } from "../history-limits.ts";
import { timestamp } from "../read/chunk-query.ts";
import { partitionName } from "../write/chunk-partitions.ts";
import { packSection } from "./chunk-file.ts";

const DAY_MS = 24 * HOUR_MS;
/** Sections of an hour in a file. */
const SECTIONS = HOUR_MS / SECTION_MS;

/** What {@link DayMover} works with. */
export interface DayMoverOptions {
	readonly database: { get(): DatabaseAccess };
	readonly clock: Clock;
	readonly log: DatabaseLogger;
	/** Whole days that stay in the database; 0 keeps all there. */
	readonly afterDays: number;
	/** Stores a file by its content. */
	readonly store: (body: AsyncIterable<Uint8Array>) => Promise<Blob>;
}

/**
 * Moves the samples of old days from the database into stored files, one for each series and UTC day.
 *
 * 1. A day moves once all its hours are merged and summarised. Their marks and summaries stay, and so does the last day of each
 *    series, which has the newest sample.
 * 2. The file is whole on the disk before the one transaction that names it and deletes the rows: a crash leaves the
 *    samples in exactly one of the two.
 * 3. What comes later for a moved day stands in the database beside the file, until upkeep merges both there.
 */
export class DayMover implements Worker {
	readonly #options: DayMoverOptions;
	/** Days before this time (ms) have had their turn; what was left of them is tried again a day later. */
	#movedUntil = Number.NEGATIVE_INFINITY;
	readonly job: Job;

	constructor(options: DayMoverOptions) {
		this.#options = options;
		this.job = new Job({ name: "Move old history into files", everyMs: HISTORY.moveMs, ...options });
	}

	start(scope: Scope): void {
		if (this.#options.afterDays === 0) return;
		// Never resumed once the scope has closed.
		const rest = (ms: number) => new Promise<void>((resolve) => void scope.after(ms, resolve));
		this.job.start(scope, () => this.run(rest));
	}

	/**
	 * Moves what is old enough.
	 * @param rest waits so many ms between two days of series, so that other work has the machine most of the time
	 * @returns how many days of series it moved
	 */
	async run(rest: (ms: number) => Promise<void> = async () => {}): Promise<number> {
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
		for (const { day, series } of rows) {
			const before = moved;
			for (const seriesId of series) {
				const began = clock.monotonic();
				if (await this.#move(seriesId, day.getTime())) moved++;
				await rest((clock.monotonic() - began) * (1 / HISTORY.moveShare - 1));
			}
			if (moved > before) await this.#freeSpace(day.getTime());
		}
		this.#movedUntil = end;
		return moved;
	}

	/** @returns whether it moved */
	async #move(seriesId: number, day: number): Promise<boolean> {
		const { database, log, store } = this.#options;
		const client = await database.get().pool.connect();
		let failure: Error | undefined;
		try {
			await client.query("begin");
			const counts = await holdDay(client, seriesId, day);
			if (counts === undefined) {
				await client.query("rollback");
				return false;
			}
			const starts: number[] = [];
			const { hash, size } = await store(packDay(client, seriesId, day, counts, starts));
			const chunks = Array.from({ length: 24 }, (_, hour) =>
				counts.slice(hour * SECTIONS, (hour + 1) * SECTIONS).reduce((sum, count) => sum + count, 0),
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
			await client.query("commit");
			return true;
		} catch (error) {
			failure = error as Error;
			log.warn(
				{ series: seriesId, day: timestamp(day), error: failure.message },
				"a day of history could not be moved into a file",
			);
			return false;
		} finally {
			// The transaction ends with its connection.
			client.release(failure);
		}
	}

	/** Gives the disk back what the rows of a day took; without this the database keeps it for new rows of that day. */
	async #freeSpace(day: number): Promise<void> {
		const { database, log } = this.#options;
		try {
			await inTransaction(database.get().pool, async (client) => {
				const { rows } = await client.query<{ name: string; index: string }>(
					`select x.indrelid::regclass::text as name, quote_ident(c.relname) as index
					from pg_inherits i join pg_index x on x.indexrelid = i.inhrelid join pg_class c on c.oid = i.inhrelid
					where i.inhparent = 'sensor_attribute_chunks_series'::regclass and x.indrelid = to_regclass($1)`,
					[partitionName(day / DAY_MS)],
				);
				const [partition] = rows;
				if (partition === undefined) return;
				// CLUSTER rewrites the table as VACUUM FULL does, but can run in a transaction, which limits the timeout to it.
				await client.query("set local lock_timeout = '2s'");
				await client.query(`cluster ${partition.name} using ${partition.index}`);
			});
		} catch (error) {
			log.warn({ day: timestamp(day), error: (error as Error).message }, "space was not given back");
		}
	}
}

/** Chunks of a series ($1) that begin in some hours ($4) of a day ($2 to $3). */
const OF_HOURS = `series_id = $1 and t0 >= $2::timestamptz and t0 < $3::timestamptz
	and date_trunc('hour', t0, 'UTC') = any($4::timestamptz[])`;

/**
 * Holds the marks of a day: who stores samples of its hours waits, and then marks them again.
 * @returns the number of chunks of each section of the day; undefined when there are none to move, or upkeep has to look after them first
 */
async function holdDay(client: pg.ClientBase, seriesId: number, day: number): Promise<number[] | undefined> {
	const range = [seriesId, timestamp(day), timestamp(day + DAY_MS)];
	const { rows: marks } = await client.query<{ hour: Date; is_settled: boolean }>(
		`select hour, not dirty and expired_at is null as is_settled from history_hours
		where series_id = $1 and hour >= $2::timestamptz and hour < $3::timestamptz order by hour for update`,
		range,
	);
	if (!marks.every(({ is_settled }) => is_settled)) return undefined;
	const { rows } = await client.query<{ section: number; chunks: number }>(
		`select floor(extract(epoch from t0 - $2::timestamptz) * 1000 / $5)::int as section, count(*) as chunks
		from sensor_attribute_chunks where ${OF_HOURS} group by 1`,
		[...range, marks.map(({ hour }) => hour), SECTION_MS],
	);
	// Another server has moved it meanwhile, or its samples were removed.
	if (rows.length === 0) return undefined;
	const counts = new Array<number>(24 * SECTIONS).fill(0);
	for (const { chunks, section } of rows) counts[section] = chunks;
	return counts;
}

/** The content of a file. @param starts gets where each section begins */
async function* packDay(
	client: pg.ClientBase,
	seriesId: number,
	day: number,
	counts: readonly number[],
	starts: number[],
): AsyncGenerator<Buffer> {
	let size = 0;
	for (const [section, count] of counts.entries()) {
		starts.push(size);
		if (count === 0) continue;
		for await (const bytes of packSection(client, seriesId, day + section * SECTION_MS)) {
			size += bytes.length;
			yield bytes;
		}
	}
}
