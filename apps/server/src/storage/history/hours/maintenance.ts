import { HOUR_MS } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { isConnectionLost } from "../../../infrastructure/database/connection-lost.ts";
import type { DatabaseLogger, DatabaseRef } from "../../../infrastructure/database/database.ts";
import { Job, type Pace } from "../../../infrastructure/job.ts";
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
 * 4. A failure is logged and retried at the next poll. A database outage has no other effect.
 * 5. An unreadable hour is isolated by halving the batch. Its series is skipped and the others continue.
 */
export class HistoryMaintenance implements Worker {
	readonly #options: MaintenanceOptions;
	#expireAt = Number.NEGATIVE_INFINITY;
	/** When maintenance was first deferred to a quiet time of day since the backlog was last empty. */
	#deferredSince: number | undefined;
	#batchSize: number = HISTORY.maintenanceSeries.first;
	readonly #skipped = new Set<number>();
	/** Number of series-hours known to be pending. */
	backlog = 0;
	/** Number of series-hours processed. */
	processed = 0;
	/** The job that deletes expired data. */
	readonly retention: Job;

	constructor(options: MaintenanceOptions) {
		this.#options = options;
		this.retention = new Job({
			name: "Delete expired history",
			everyMs: HISTORY.retentionMs,
			clock: options.clock,
			log: options.logger,
		});
	}

	start(scope: Scope): void {
		const next = async () => {
			const pauseMs = await this.#poll(scope);
			if (!scope.signal.aborted) scope.after(pauseMs, next);
		};
		scope.after(HISTORY.maintenancePauseMs, next);
	}

	/** Runs one complete pass without pausing. For tests and tools. */
	async runOnce(): Promise<void> {
		while ((await this.#workOnce()) > 0);
		await this.#expire();
	}

	/** @returns the delay until the next poll, in ms */
	async #poll(scope: Scope): Promise<number> {
		const { clock, logger } = this.#options;
		if (this.#mustWait()) return HISTORY.maintenancePauseMs;
		const pace: Pace = (step) => this.retention.pace(scope, maintenanceShare(this.backlog))(step);
		try {
			await pace(() => this.#expireWhenDue());
			await pace(() => this.#count());
			while (this.backlog > 0 && clock.monotonic() < this.#expireAt) {
				if (scope.signal.aborted || this.#mustWait()) break;
				const done = await pace(() => this.#workOnce());
				if (done === 0) break;
			}
			if (this.backlog === 0) this.#deferredSince = undefined;
		} catch (error) {
			logger.warn({ error: (error as Error).message }, "history maintenance failed and will be retried");
		}
		return HISTORY.maintenancePauseMs;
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
		const { clock, database, logger } = this.#options;
		const batch = await this.#find();
		if (!batch) return 0;
		const client = await database.get().pool.connect();
		const startedAt = clock.monotonic();
		let failure: Error | undefined;
		try {
			const done = await processHours(client, batch, this.#options.obtain);
			this.processed += done;
			this.backlog = Math.max(0, this.backlog - done);
			this.#resize(batch.seriesIds.length, clock.monotonic() - startedAt);
			return done;
		} catch (error) {
			failure = error as Error;
			if (!isDataError(failure)) throw failure;
			this.#batchSize = Math.max(1, batch.seriesIds.length >> 1);
			if (batch.seriesIds.length === 1) this.#skip(batch);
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
			[this.#closed(), this.#batchSize, [...this.#skipped]],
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

	#skip({ seriesIds }: HourBatch): void {
		if (this.#skipped.size >= MAX_SKIPPED_SERIES) this.#skipped.clear();
		for (const seriesId of seriesIds) this.#skipped.add(seriesId);
	}

	async #expireWhenDue(): Promise<void> {
		const { clock } = this.#options;
		if (clock.monotonic() < this.#expireAt) return;
		if (this.#options.mayExpire?.() !== false) await this.retention.run(() => this.#expire());
		this.retention.plan();
		this.#skipped.clear();
		this.#expireAt = clock.monotonic() + HISTORY.retentionMs;
	}

	async #expire(): Promise<void> {
		const { clock, database, demoRetention, expiryClock = clock, logger, retention } = this.#options;
		const { pool } = database.get();
		const now = expiryClock.now();
		await expire(pool, retention, now, logger);
		await deleteInactiveRows(pool, now);
		const { days = 0, from = 0 } = demoRetention?.() ?? {};
		const before = cutoff(days, now);
		if (before !== undefined) await expireDemo(pool, { from, before }, logger);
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
export function isDataError(error: Error): boolean {
	return isDataRejection(error) || (!("code" in error) && !isConnectionLost(error));
}
