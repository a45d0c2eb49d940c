import { backoffMs } from "@sensocto/protocol";
import type { Clock, Scope, Timer, Worker } from "@sensocto/supervision";
import type pg from "pg";
import type { DatabaseLogger, DatabaseRef } from "../../../infrastructure/database/database.ts";
import type { WrittenPositions } from "../../../infrastructure/database/replica/written-positions.ts";
import { uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import { HISTORY } from "../history-limits.ts";
import type { DiskReserve } from "../spill/disk-reserve.ts";
import { QueueSpiller } from "../spill/queue-spiller.ts";
import type { SpilledRecord, SpillStore } from "../spill/spill-store.ts";
import { type Applied, applyFlush, type FlushTarget, isDataRejection } from "./apply-flush.ts";
import type { ChunkPartitions } from "./chunk-partitions.ts";
import { spillPosition } from "./claim-flush.ts";
import type { Flush } from "./flush.ts";
import type { ShardQueue } from "./shard-queue.ts";
import { storeConnectorStates } from "./store-presence.ts";

export interface RepoReplicatorOptions {
	database: DatabaseRef;
	/** Notified of writes, to keep replica reads consistent. */
	written?: Pick<WrittenPositions, "changed"> | undefined;
	clock: Clock;
	logger: DatabaseLogger;
	queue: ShardQueue;
	target: FlushTarget & { partitions: ChunkPartitions };
	/** Transaction timeout, in ms. */
	flushTimeoutMs?: number | undefined;
	/** Receives the rows that do not fit into memory. Without it, the oldest rows are dropped. */
	spill?: SpillStore | undefined;
	/** Disk space for the spill file. */
	reserve?: Pick<DiskReserve, "release"> | undefined;
	/** Called after a flush that stored an offline event. */
	onOffline: () => void;
	/** Called after a failed flush. */
	onFailure: () => void;
}

/**
 * Drains one shard's queue into the database.
 *
 * 1. One flush runs at a time. The next starts when the queue is large or a caller is waiting, and at the latest when
 *    a sample has waited for `HISTORY.lingerMs`. Batching pays off because the cost of a flush barely depends on its size.
 * 2. A failed flush is retried unchanged, with exponential backoff. No other rows are flushed in the meantime.
 * 3. Data that the database rejects cannot block the shard. The offending rows are isolated, counted and dropped.
 * 4. Rows that exceed the memory limit go to the spill file, even while a flush is stuck. Spilled rows are stored
 *    before newer ones.
 * 5. At shutdown, it flushes until the first failure or for `HISTORY.stopMs`. The rest goes to the spill file.
 */
export class RepoReplicator implements Worker {
	readonly #options: RepoReplicatorOptions;
	#scope: Scope | undefined;
	#running: Promise<void> | undefined;
	#spilling = false;
	#spillPauseMs = 0;
	readonly #relief: QueueSpiller | undefined;
	#timer: (() => void) | undefined;
	/** When the timer is due and when the last flush started, in monotonic ms. */
	#dueAt = 0;
	#startedAt = Number.NEGATIVE_INFINITY;
	#failures = 0;
	#isolate = false;
	#waitingSince: number | undefined;
	/** Duration of the last transaction in ms. */
	flushMs = 0;

	constructor(options: RepoReplicatorOptions) {
		this.#options = options;
		const { logger, queue, spill, target } = options;
		this.#relief = spill && new QueueSpiller(queue, spill, target, logger, options.reserve);
	}

	/** How long the oldest waiting sample has waited, in ms. */
	get oldestMs(): number {
		const { queue, spill } = this.#options;
		if (this.#waitingSince === undefined || queue.depth + (spill?.samples ?? 0) === 0) return 0;
		return this.#options.clock.monotonic() - this.#waitingSince;
	}

	/** Number of accepted samples that are neither in the database nor in the spill file. */
	get unsaved(): number {
		return this.#relief?.unsaved ?? this.#options.queue.depth;
	}

	/** Whether the last flush has failed. */
	get isFailing(): boolean {
		return this.#failures > 0;
	}

	/** Moves everything that is only in memory to the spill file. Returns whether that has succeeded. */
	async spill(): Promise<boolean> {
		if (!this.#relief || !this.#scope || this.#scope.signal.aborted) return false;
		const isSpilled = await this.#relief.secure();
		this.#evaluate(false);
		return isSpilled;
	}

	async start(scope: Scope): Promise<void> {
		await this.#options.spill?.open();
		this.#scope = scope;
		this.#options.queue.wake = (urgent) => this.#evaluate(urgent);
		this.#evaluate(false);
	}

	async stop(): Promise<void> {
		const { clock, queue, logger } = this.#options;
		this.#timer?.();
		let timer: Timer | undefined;
		const timeIsUp = new Promise<void>((resolve) => {
			timer = clock.setTimeout(resolve, HISTORY.stopMs);
		});
		await Promise.race([this.#finish(), timeIsUp]);
		clock.clearTimeout(timer);
		queue.wake = () => {};
		await this.#relief?.spillAll();
		if (!this.#relief && !queue.isEmpty)
			logger.warn({ samples: queue.depth }, "stopped with samples that are not stored");
		else if (queue.hasMetadataChanges || (queue.inFlight?.presence.length ?? 0) > 0)
			logger.warn({}, "stopped with unsaved presence events or sensor descriptions");
	}

	async #finish(): Promise<void> {
		const { queue, spill } = this.#options;
		try {
			await this.#running;
		} catch {
			// This error is the crash that caused the stop. The scope has already reported it.
		}
		const failuresBefore = this.#failures;
		// If the spill file has a backlog, spill the queue as well. Storing the backlog could take minutes.
		while (!this.#scope?.signal.aborted && !queue.isEmpty && (spill?.isEmpty ?? true)) {
			await this.#flush();
			if (this.#failures > failuresBefore) return;
		}
	}

	/** Schedules the next flush or spill. Called after every change. */
	#evaluate(urgent: boolean): void {
		const { queue, clock, spill } = this.#options;
		if (queue.isEmpty && (spill?.isEmpty ?? true)) {
			this.#waitingSince = undefined;
			return;
		}
		this.#waitingSince ??= clock.monotonic();
		// Spill in a later event loop turn, so that a batch that is being appended is not split.
		if (spill && queue.isOverLimit && !this.#spilling && (this.#running || this.#failures > 0)) {
			this.#spilling = true;
			this.#scope?.after(this.#spillPauseMs, async () => {
				await this.#relief?.spill();
				// Rows of the journal return to the queue after a failure, and would be spilled again immediately.
				this.#spillPauseMs = queue.isJournaled && queue.isOverLimit ? HISTORY.flushMs : 0;
				this.#spilling = false;
				this.#evaluate(false);
			});
		}
		if (this.#running || !this.#scope) return;
		const isPausing = this.#failures > 0 && this.#timer !== undefined;
		if (isPausing) return;
		const dueAt = clock.monotonic() + this.#delayMs(urgent || queue.isUrgent);
		if (!this.#timer || dueAt < this.#dueAt) this.#schedule(dueAt);
	}

	/** Returns how long the next flush can be delayed, in ms. */
	#delayMs(urgent: boolean): number {
		const { clock, queue, spill } = this.#options;
		const now = clock.monotonic();
		if (this.#failures > 0) return backoffMs(HISTORY.retry, this.#failures - 1);
		if (urgent) return 0;
		if (!(spill?.isEmpty ?? true)) return HISTORY.flushMs;
		if (queue.isAwaited) return Math.max(0, this.#startedAt + HISTORY.flushMs - now);
		if (queue.hasMetadataChanges) return HISTORY.flushMs;
		const longest = queue.isFilling ? HISTORY.flushMs : HISTORY.lingerMs;
		return Math.max(0, (this.#waitingSince ?? now) + longest - now);
	}

	#schedule(dueAt: number): void {
		this.#timer?.();
		this.#dueAt = dueAt;
		this.#timer = this.#scope?.after(Math.max(0, dueAt - this.#options.clock.monotonic()), () => {
			this.#running = this.#flush().finally(() => {
				this.#running = undefined;
				this.#evaluate(false);
			});
			// `#flush` seals rows, which wakes this worker before `#running` is set. That can schedule a second flush, so
			// cancel it.
			this.#timer?.();
			this.#timer = undefined;
			return this.#running;
		});
	}

	async #flush(): Promise<void> {
		const { queue, clock, logger, target } = this.#options;
		const startedAt = clock.monotonic();
		this.#startedAt = startedAt;
		let flush: Flush | undefined;
		try {
			flush = await this.#next();
			if (!flush) return;
			const applied = await this.#attempt(flush);
			this.#remember(flush, applied);
			if (flush.spilled) await this.#confirm(flush.spilled, applied);
			queue.settle(flush, applied?.lost, applied?.isRepeat);
			if (this.#options.spill?.isEmpty ?? true) this.#waitingSince = startedAt;
			if (applied && applied.lost.length > 0)
				logger.error(
					{ shard: target.shard, rows: applied.lost.length },
					"the database permanently rejected samples",
				);
			this.#failures = 0;
			this.#isolate = false;
			if (flush.presence.some(({ what }) => what === "offline")) this.#options.onOffline();
		} catch (error) {
			this.#failures += 1;
			this.#options.onFailure();
			this.#isolate = isDataRejection(error);
			// The data may have been rejected because the sensors' database rows were deleted, so upsert the sensors again.
			if (this.#isolate) for (const { series } of flush?.rows ?? []) queue.descriptions.add(series.sensor);
			logger.warn(
				{
					shard: target.shard,
					flush: flush?.id,
					failures: this.#failures,
					lostEvents: queue.lostEvents,
					error: (error as Error).message,
				},
				"samples could not be stored yet",
			);
		}
		this.flushMs = clock.monotonic() - startedAt;
	}

	/** Returns the in-flight flush if there is one, otherwise the oldest data: first from the spill file, then from memory. */
	async #next(): Promise<Flush | undefined> {
		const { queue, spill } = this.#options;
		for (;;) {
			if (queue.inFlight) return queue.inFlight;
			// Do not await between this check and `take`. A spill could start meanwhile, and its older rows must be stored
			// first.
			if (!spill || (spill.isEmpty && !queue.isSpilling)) return queue.take();
			await this.#relief?.settled();
			const spilled = await spill.next();
			if (spilled) return queue.takeSpilled(spilled);
		}
	}

	/**
	 * Confirms a spilled record to the spill store. If the claim failed (after a lost response, or for an earlier
	 * process's file), the segment's position is read from the database.
	 */
	async #confirm(spilled: SpilledRecord, applied: Applied | undefined): Promise<void> {
		const { database, spill } = this.#options;
		const { segmentId, to } = spilled;
		await spill?.confirm(segmentId, applied ? to : await spillPosition(database.get().pool, segmentId));
	}

	/** Makes one attempt on a dedicated connection, which is closed if the attempt fails. */
	async #attempt(flush: Flush): Promise<Applied | undefined> {
		const {
			clock,
			database,
			flushTimeoutMs = HISTORY.flushTimeoutMs,
			queue,
			target,
			written,
		} = this.#options;
		const client = await database.get().pool.connect();
		let open = true;
		const release = (error?: Error) => {
			if (open) client.release(error);
			open = false;
		};
		const timer = clock.setTimeout(
			() => release(new Error(`no response within ${flushTimeoutMs} ms`)),
			flushTimeoutMs,
		);
		try {
			await target.partitions.ensure(
				client,
				flush.rows.map((row) => row.t0),
			);
			const applied = await applyFlush(client, flush, {
				...target,
				descriptions: queue.descriptions,
				newId: () => uuidV7(clock.now()),
				nowMs: clock.now(),
				isolate: this.#isolate,
			});
			if (applied) await this.#storeConnectors(client, flush, applied);
			if (written) for (const sensorId of changedSensors(flush)) written.changed(sensorId);
			release();
			return applied;
		} catch (error) {
			release(error as Error);
			throw error;
		} finally {
			clock.clearTimeout(timer);
		}
	}

	/** The flush is already committed, so a failure here must not cause a retry. */
	async #storeConnectors(client: pg.ClientBase, flush: Flush, { described }: Applied): Promise<void> {
		const moved = flush.presence.filter(({ what }) => what === "online" || what === "offline");
		const rowIds = moved.map(({ sensor }) => described.rowIds.get(sensor) ?? sensor.rowId!);
		try {
			await storeConnectorStates(client, [...new Set(rowIds)]);
		} catch (error) {
			this.#options.logger.warn(
				{ error: (error as Error).message },
				"failed to update the status of connectors",
			);
		}
	}

	/**
	 * Caches the ids that the flush stored. If the commit's response was lost, the ids are unknown, so the sensors are
	 * upserted again.
	 */
	#remember(flush: Flush, applied: Applied | undefined): void {
		const { queue, clock } = this.#options;
		if (!applied) {
			for (const { sensor } of [...flush.barriers, ...flush.presence])
				if (sensor) queue.descriptions.add(sensor);
			return;
		}
		const { rowIds, seriesIds, revisions } = applied.described;
		for (const [sensor, rowId] of rowIds) {
			sensor.rowId = rowId;
			sensor.storedRevision = revisions.get(sensor)!;
			const ids = seriesIds.get(sensor);
			for (const series of sensor.allSeries) series.seriesId = ids?.get(series.descriptor.attributeId) ?? 0;
			if (sensor.storedRevision === sensor.revision) queue.descriptions.delete(sensor);
		}
		const now = clock.now();
		for (const sensor of applied.seen) sensor.lastSeenStoredAt = now;
		for (const [series, hour] of applied.marked) series.markedHour = hour;
	}
}

/** Returns the ids of the sensors that a flush writes to. */
function changedSensors({ barriers, presence, rows }: Flush): Set<string> {
	const handles = [
		...rows.map(({ series }) => series.sensor),
		...[...barriers, ...presence].map(({ sensor }) => sensor),
	];
	return new Set(handles.flatMap((sensor) => sensor?.descriptor.sensorId ?? []));
}
