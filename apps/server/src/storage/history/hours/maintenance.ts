import { HOUR_MS } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { isConnectionLost } from "../../../infrastructure/database/connection-lost.ts";
import type { DatabaseLogger, DatabaseRef } from "../../../infrastructure/database/database.ts";
import { Job, type Pace } from "../../../infrastructure/job.ts";
import { SerialQueue } from "../../../infrastructure/serial-queue.ts";
import type { FetchFile } from "../files/restore-day.ts";
import { HISTORY } from "../history-limits.ts";
import { timestamp } from "../read/chunk-query.ts";
import { isDataRejection } from "../write/apply-flush.ts";
import { expireDemo } from "./demo-retention.ts";
import { deleteInactiveRows } from "./inactive-rows.ts";
import { type HourBatch, processHours } from "./process-hours.ts";
import { cutoff, expire, type RetentionDays } from "./retention.ts";

export interface MaintenanceOptions {
	database: DatabaseRef;
	clock: Clock;
	logger: DatabaseLogger;
	retention: RetentionDays;
	/** Retention of the demo's samples in days, and the time from which it applies. Default: forever. */
	demoRetention?: () => { days: number; from: number };
	/** Returns whether the samples of slow series stay in the database indefinitely. Default: no. */
	retainsSlowSamples?: () => boolean;
	/** The clock by which data expires. Default: `clock`. */
	expiryClock?: Pick<Clock, "now">;
	/** Returns the number of samples queued for writing. Maintenance pauses while it is high. */
	waiting: () => number;
	/** Returns whether deferrable work may run now. Default: always. */
	mayRun?: () => boolean;
	/**
	 * Whether this node deletes expired history; default: always. Merging needs no such option: it locks its rows, so it
	 * can run on every node.
	 */
	mayExpire?: () => boolean;
	/** Fetches the files of moved days. See `DayMover`. */
	obtain?: FetchFile;
}

/** Maximum number of series skipped because of an unreadable hour. When it is exceeded, all are retried. */
const MAX_SKIPPED_SERIES = 1_000;

/**
 * Maintains stored history in the background: merges and summarises closed hours and deletes expired data.
 *
 * 1. Each transaction processes one hour of many series, oldest hour first, and takes about `HISTORY.maintenanceBatchMs`.
 * 2. After each transaction it sleeps to stay within its time budget, which grows with the backlog
 *    (`HISTORY.maintenanceShare`). Writing new samples has priority.
 * 3. It waits up to `HISTORY.maintenanceDeferMs` for a quiet time of day, then runs until the backlog is empty.
 * 4. Merging and retention are separate jobs, so that a failure of one does not stop the other. Their steps never overlap.
 * 5. An unreadable hour is isolated by halving the batch. Its series is skipped and the others continue.
 *    The job reports it, and retries it every hour.
 */
export class HistoryMaintenance implements Worker {
	readonly #options: MaintenanceOptions;
	#expireAt = Number.NEGATIVE_INFINITY;
	/** When maintenance was first deferred to a quiet time of day since the backlog was last empty. */
	#deferredSince: number | undefined;
	#batchSize: number = HISTORY.maintenanceSeries.first;
	/** The series with an unreadable hour, each with a description of the failure. */
	readonly #skipped = new Map<number, string>();
	readonly #steps = new SerialQueue();
	/** Number of series-hours known to be pending. */
	backlog = 0;
	/** Number of series-hours processed. */
	processed = 0;
	/** The job that merges and summarises closed hours. */
	readonly merging: Job;
	/** The job that deletes expired data. */
	readonly retention: Job;

	constructor(options: MaintenanceOptions) {
		this.#options = options;
		const { clock, logger: log } = options;
		this.merging = new Job({
			name: "Merge and summarise history",
			everyMs: HISTORY.maintenancePauseMs,
			clock,
			log,
		});
		this.retention = new Job({ name: "Delete expired history", everyMs: HISTORY.retentionMs, clock, log });
	}

	start(scope: Scope): void {
		const pollMs = HISTORY.maintenancePauseMs;
		const pace = this.merging.pace(scope, () => maintenanceShare(this.backlog));
		const expire = async (): Promise<void> => {
			await this.#steps.run(() => this.#expire());
			this.retention.plan();
			this.#expireAt = this.#options.clock.monotonic() + HISTORY.retentionMs;
		};
		this.retention.start(scope, expire, { pollMs, isDue: () => this.#isRetentionDue() });
		this.merging.start(scope, () => this.#merge(pace), { pollMs, isDue: () => !this.#mustWait() });
		scope.every(HISTORY.retentionMs, () => this.#skipped.clear());
	}

	/** Runs one complete pass without pausing. For tests and tools. */
	async runOnce(): Promise<void> {
		while ((await this.#workOnce()) > 0);
		await this.#expire();
	}

	/** @returns the number of series-hours processed */
	async #merge(pace: Pace): Promise<number> {
		const before = this.processed;
		await pace(() => this.#count());
		while (this.backlog > 0 && !this.#mustWait()) {
			const done = await pace(() => this.#steps.run(() => this.#workOnce()));
			if (done === 0) break;
		}
		if (this.backlog === 0) this.#deferredSince = undefined;
		const [first] = this.#skipped.values();
		if (first !== undefined)
			throw new Error(`Series that could not be merged: ${this.#skipped.size}. The first is ${first}`);
		return this.processed - before;
	}

	#isRetentionDue(): boolean {
		const { clock, mayExpire } = this.#options;
		return clock.monotonic() >= this.#expireAt && mayExpire?.() !== false && !this.#mustWait();
	}

	#mustWait(): boolean {
		return this.#options.waiting() > HISTORY.maintenanceDepth || this.#deferred();
	}

	/** Checks whether it is a busy time of day and the deferral limit has not been reached. */
	#deferred(): boolean {
		const { clock, mayRun } = this.#options;
		if (mayRun === undefined || mayRun()) return false;
		this.#deferredSince ??= clock.monotonic();
		return clock.monotonic() - this.#deferredSince < HISTORY.maintenanceDeferMs;
	}

	/** Returns the latest start time of a closed hour, as an SQL timestamp. */
	#closed(): string {
		return timestamp(this.#options.clock.now() - HISTORY.hourGraceMs - HOUR_MS);
	}

	async #count(): Promise<void> {
		const { rows } = await this.#options.database
			.get()
			.pool.query<{ total: number }>(
				"select count(*) as total from history_hours where dirty and hour <= $1::timestamptz",
				[this.#closed()],
			);
		this.backlog = rows[0]?.total ?? 0;
	}

	/** Processes one batch. @returns the number of series-hours in it */
	async #workOnce(): Promise<number> {
		const { clock, database, logger, obtain, retainsSlowSamples } = this.#options;
		const batch = await this.#find();
		if (!batch) return 0;
		const client = await database.get().pool.connect();
		const startedAt = clock.monotonic();
		let failure: Error | undefined;
		try {
			const done = await processHours(
				client,
				{ ...batch, mayOmitMinutes: retainsSlowSamples?.() === true },
				obtain,
			);
			this.processed += done;
			this.backlog = Math.max(0, this.backlog - done);
			this.#resize(batch.seriesIds.length, clock.monotonic() - startedAt);
			return done;
		} catch (error) {
			failure = error as Error;
			if (!isDataError(failure)) throw failure;
			this.#batchSize = Math.max(1, batch.seriesIds.length >> 1);
			if (batch.seriesIds.length === 1) this.#skip(batch, failure);
			const fields = { hour: timestamp(batch.hour), series: batch.seriesIds.length, error: failure.message };
			logger.warn(fields, "hours of history could not be merged");
			return batch.seriesIds.length;
		} finally {
			client.release(failure);
		}
	}

	/** Finds the oldest dirty hour, with up to one batch of series. */
	async #find(): Promise<HourBatch | undefined> {
		const { rows } = await this.#options.database.get().pool.query<{ series_id: number; hour: Date }>(
			`select series_id, hour from history_hours
			where dirty and series_id <> all($3) and hour = (
				select hour from history_hours where dirty and hour <= $1::timestamptz and series_id <> all($3)
				order by hour limit 1)
			order by series_id limit $2`,
			[this.#closed(), this.#batchSize, [...this.#skipped.keys()]],
		);
		const [first] = rows;
		return first && { hour: first.hour.getTime(), seriesIds: rows.map(({ series_id }) => series_id) };
	}

	/** Scales the batch size to the target duration. It at most doubles each time. */
	#resize(size: number, tookMs: number): void {
		const fitting = (size * HISTORY.maintenanceBatchMs) / Math.max(1, tookMs);
		this.#batchSize = Math.ceil(
			Math.min(HISTORY.maintenanceSeries.most, 2 * this.#batchSize, Math.max(1, fitting)),
		);
	}

	#skip({ hour, seriesIds }: HourBatch, { message }: Error): void {
		if (this.#skipped.size >= MAX_SKIPPED_SERIES) this.#skipped.clear();
		for (const seriesId of seriesIds)
			this.#skipped.set(seriesId, `series ${seriesId} at ${timestamp(hour)}: ${message}`);
	}

	async #expire(): Promise<void> {
		const { clock, database, demoRetention, expiryClock = clock, logger, retention } = this.#options;
		const { pool } = database.get();
		const now = expiryClock.now();
		const locked = await expire(pool, retention, now, logger);
		await deleteInactiveRows(pool, now);
		const { days = 0, from = 0 } = demoRetention?.() ?? {};
		const before = cutoff(days, now);
		if (before !== undefined) await expireDemo(pool, { from, before });
		if (locked.length > 0) throw new Error(`Expired partitions are locked: ${locked.join(", ")}.`);
	}
}

/** Returns the fraction of time that maintenance may use, given the backlog in series-hours. */
export function maintenanceShare(backlog: number): number {
	const { fullBacklog, least, most } = HISTORY.maintenanceShare;
	return least + (most - least) * Math.min(1, backlog / fullBacklog);
}

/**
 * Checks whether the stored data caused a failure, so that a retry would fail too.
 * Errors from the driver itself either have a code or report a lost connection.
 */
function isDataError(error: Error): boolean {
	return isDataRejection(error) || (!("code" in error) && !isConnectionLost(error));
}
