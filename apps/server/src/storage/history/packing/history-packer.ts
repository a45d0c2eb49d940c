import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { DatabaseLogger, DatabaseRef } from "../../../infrastructure/database/database.ts";
import { inTransaction } from "../../../infrastructure/database/in-transaction.ts";
import { Job, type Pace, unpaced } from "../../../infrastructure/job.ts";
import { HISTORY } from "../history-limits.ts";
import { isDataError } from "../hours/maintenance.ts";
import { packHour } from "../hours/process-hours.ts";
import { requestRewrite } from "../hours/space-reclaimer.ts";
import { timestamp } from "../read/chunk-query.ts";
import { DEFAULT_PARTITION, partitionName } from "../write/chunk-partitions.ts";

/** Dependencies of {@link HistoryPacker}. */
export interface HistoryPackerOptions {
	readonly database: DatabaseRef;
	readonly clock: Clock;
	readonly log: DatabaseLogger;
}

/**
 * Packs the history that earlier releases stored as arrays, once, from the oldest day to the newest.
 *
 * 1. Each hour of a series is rewritten in one transaction. Its summaries do not change.
 * 2. `history_packing` advances after a day's rewrite has been requested. After a crash, that day is repeated.
 * 3. Dirty hours are left to maintenance, which packs whatever it merges.
 * 4. An unreadable hour does not stop the others. `history_packing` stays before its day, which is retried.
 */
export class HistoryPacker implements Worker {
	readonly #options: HistoryPackerOptions;
	#isComplete = false;
	/** The days that this process has packed. A retry skips them. */
	readonly #packedDays = new Set<number>();
	readonly job: Job;

	constructor(options: HistoryPackerOptions) {
		this.#options = options;
		this.job = new Job({
			name: "Pack the history of earlier releases",
			everyMs: HISTORY.packMs,
			retry: { firstMs: HISTORY.packMs, maxMs: HOUR_MS },
			...options,
		});
	}

	start(scope: Scope): void {
		this.job.start(scope, () => this.run(this.job.pace(scope, () => HISTORY.moveShare)));
	}

	/**
	 * Packs the remaining days.
	 * @returns the number of (series, hour) pairs rewritten
	 * @throws Error after the other hours have been packed, if one is unreadable
	 */
	async run(pace: Pace = unpaced): Promise<number> {
		const { clock, database } = this.#options;
		if (this.#isComplete) return 0;
		const failures: string[] = [];
		let packed = 0;
		let next = await this.#nextDay();
		while (next !== undefined) {
			const day = next;
			const earlierFailures = failures.length;
			const hours = this.#packedDays.has(day) ? 0 : await this.#packDay(day, pace, failures);
			packed += hours;
			next = await this.#nextDay(day + DAY_MS);
			const isNewlyPacked = failures.length === earlierFailures && !this.#packedDays.has(day);
			if (isNewlyPacked || hours > 0) {
				// Rewriting today's partition would block new samples. They reuse its space.
				if (day + DAY_MS <= clock.now())
					await requestRewrite(database.get().pool, partitionName(day / DAY_MS));
				// Many days share the default partition, so its rewrite waits for the last one.
				await requestRewrite(database.get().pool, DEFAULT_PARTITION, next === undefined ? 0 : DAY_MS);
			}
			if (isNewlyPacked) this.#packedDays.add(day);
			if (failures.length === 0 && next !== undefined) await this.#advance(timestamp(day + DAY_MS));
		}
		if (failures.length > 0)
			throw new Error(`Hours that could not be packed: ${failures.length}. The first is of ${failures[0]}`);
		await this.#advance("infinity");
		this.#isComplete = true;
		return packed;
	}

	/** Returns the start (ms) of the first day with merged hours that is not packed yet, and not before `from`. */
	async #nextDay(from: number = HISTORY.time.min): Promise<number | undefined> {
		const { rows } = await this.#options.database.get().pool.query<{ day: Date | null }>(
			`select date_trunc('day', min(hour), 'UTC') as day from history_hours
			where not dirty and expired_at is null
				and hour >= greatest($1::timestamptz, (select packed_until from history_packing))`,
			[timestamp(from)],
		);
		return rows[0]!.day?.getTime();
	}

	/** @param failures receives a description of each unreadable hour */
	async #packDay(day: number, pace: Pace, failures: string[]): Promise<number> {
		const { database } = this.#options;
		const { rows } = await database.get().pool.query<{ series_id: number; hour: Date }>(
			`select series_id, hour from history_hours h
			where hour >= $1::timestamptz and hour < $2::timestamptz and not dirty and expired_at is null
				and not exists (select from history_files f where f.series_id = h.series_id and f.day = $1::timestamptz)
			order by hour, series_id`,
			[timestamp(day), timestamp(day + DAY_MS)],
		);
		let packed = 0;
		for (const { hour, series_id } of rows)
			if (await pace(() => this.#packHour(series_id, hour, failures))) packed++;
		return packed;
	}

	async #packHour(series: number, hour: Date, failures: string[]): Promise<boolean> {
		const { database } = this.#options;
		try {
			return await inTransaction(database.get().pool, (client) => packHour(client, series, hour.getTime()));
		} catch (error) {
			if (!isDataError(error as Error)) throw error;
			failures.push(`series ${series} at ${timestamp(hour.getTime())}: ${(error as Error).message}`);
			return false;
		}
	}

	async #advance(until: string): Promise<void> {
		await this.#options.database.get().pool.query(
			`insert into history_packing (packed_until) values ($1::timestamptz)
			on conflict (is_only) do update set packed_until = greatest(history_packing.packed_until, excluded.packed_until)`,
			[until],
		);
	}
}
