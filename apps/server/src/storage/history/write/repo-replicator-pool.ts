import { HOUR_MS } from "@sensocto/protocol";
import { type ChildSpec, type Clock, Supervisor, systemClock } from "@sensocto/supervision";
import type { DatabaseLogger, DatabaseRef } from "../../../infrastructure/database/database.ts";
import type { WrittenPositions } from "../../../infrastructure/database/replica/written-positions.ts";
import { uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import { HISTORY } from "../history-limits.ts";
import type { TimeRange } from "../read/stored-hours.ts";
import type { DiskReserve } from "../spill/disk-reserve.ts";
import { Journal } from "../spill/journal.ts";
import { SpillDirectory } from "../spill/spill-directory.ts";
import { type SpillFiles, spillFiles } from "../spill/spill-files.ts";
import { SpillQuarantine } from "../spill/spill-quarantine.ts";
import type { HandleDirectory } from "../spill/spill-record.ts";
import { SpillStore } from "../spill/spill-store.ts";
import { SyncPacer } from "../spill/sync-pacer.ts";
import { ChunkPartitions } from "./chunk-partitions.ts";
import { consistentHash } from "./consistent-hash.ts";
import type { SensorDescriptor } from "./descriptors.ts";
import { ReadGate } from "./read-gate.ts";
import { ReplyGate } from "./reply-gate.ts";
import { RepoReplicator } from "./repo-replicator.ts";
import { type RunEnd, type RunEnds, readRunEnds } from "./run-ends.ts";
import { SensorHandle } from "./sensor-handle.ts";
import type { HistorySample, SeriesHandle } from "./series-handle.ts";
import { ShardQueue } from "./shard-queue.ts";
import { readSpilledSensors } from "./spilled-sensors.ts";

/** Timeout for a shard's final flushes at shutdown, in ms. */
const SHUTDOWN_MS = 10_000;
/**
 * Maximum number of attempts to read a session's last sequence number, in case the database has just gone down. Each
 * attempt waits until the database is available.
 */
const READ_ATTEMPTS = 3;

export interface RepoReplicatorPoolOptions {
	database: DatabaseRef;
	/** Notified of writes, to keep replica reads consistent. */
	written?: Pick<WrittenPositions, "changed"> | undefined;
	clock: Clock;
	logger: DatabaseLogger;
	shards?: number;
	/** Maximum size of the rows that each shard holds in memory, in bytes. */
	shardBytes?: number;
	/** Transaction timeout, in ms. */
	flushTimeoutMs?: number;
	/** Whether replies wait for the database while it works, instead of the journal. Other nodes cannot read a journal. */
	repliesAfterCommit?: boolean;
	/**
	 * Returns whether rows may last longer than `HISTORY.chunkSpanMs`; default: always. The previous release would store
	 * such a row from a spill file without its duration, and reads that start within the row would miss it.
	 */
	allowsLongRows?: () => boolean;
	/** Where rows go when the database is down and memory is full. Without it, the oldest rows are dropped. */
	spill?: {
		directory: string;
		/** Maximum size in bytes of each shard's spill files, and of the quarantined files. */
		limitBytes: number;
		/** Defaults to the real file system. Tests replace it to inject failures. */
		files?: SpillFiles;
		/** Released when the disk is full. */
		reserve?: Pick<DiskReserve, "release">;
	};
}

/** Statistics of the pool, for metrics and the dashboard. */
export interface ReplicatorMetrics {
	/** Samples accepted and not yet committed. */
	depth: number;
	/** How long the oldest uncommitted sample has waited, in ms. */
	oldestMs: number;
	/** Samples committed. */
	written: number;
	/** Samples dropped because the queue was full or they could not be stored. */
	dropped: number;
	/** Samples and bytes in the spill files. */
	spilled: number;
	spilledBytes: number;
	/** Samples dropped because spill files were full or damaged. Included in `dropped`. */
	spillLost: number;
	/** Damaged records found in spill files, and damaged files removed because the quarantine was full. */
	damaged: number;
	damagedRemoved: number;
	/** Duration of the slowest shard's last transaction, in ms. */
	flushMs: number;
}

/**
 * Writes samples to PostgreSQL asynchronously, off the live path, sharded by sensor.
 *
 * 1. Appending never waits or runs a query. A database outage delays only {@link drain} and barriers.
 * 2. All samples of one sensor pass through the same shard, in order.
 * 3. Each transaction is applied exactly once, even if the response to its commit is lost.
 * 4. The pool owns the queues, so the workers that drain them can crash and restart.
 * 5. Spill files left by a shutdown or a long outage are stored by the next process that uses the directory.
 */
export class RepoReplicatorPool {
	readonly #options: RepoReplicatorPoolOptions;
	readonly #writerId: string;
	readonly #partitions: ChunkPartitions;
	readonly #queues: readonly ShardQueue[];
	readonly #directory: SpillDirectory | undefined;
	readonly #spills: readonly SpillStore[];
	readonly #journals: readonly Journal[];
	readonly #gates = new Map<ShardQueue, ReplyGate>();
	readonly #readGates: ReadGate[] = [];
	#quarantine: SpillQuarantine | undefined;
	readonly #replicators: (RepoReplicator | undefined)[] = [];
	readonly #sensors = new Map<string, SensorHandle>();
	/** Sensors found in spill files at startup. They may not be in the database yet. */
	spilledSensors: readonly SensorDescriptor[] = [];
	/** It uses real time, as the disk does, so that a stopped clock cannot block a reply. */
	readonly pacer = new SyncPacer(systemClock);

	constructor(options: RepoReplicatorPoolOptions) {
		this.#options = options;
		this.#writerId = uuidV7(options.clock.now());
		this.#partitions = new ChunkPartitions(options.clock);
		const shards = options.shards ?? HISTORY.shards;
		const report = (error: unknown) =>
			options.logger.error({ error: String(error) }, "a barrier callback failed");
		const limit = options.shardBytes ?? HISTORY.shardBytes;
		const hardLimit = options.spill ? limit * HISTORY.shardOverrun + HISTORY.flushBytes : limit;
		this.#queues = Array.from({ length: shards }, () => new ShardQueue(report, limit, hardLimit));
		const files = options.spill?.files ?? spillFiles;
		this.#directory =
			options.spill && new SpillDirectory(options.spill.directory, this.#writerId, files, options.logger);
		this.#spills = this.#directory ? this.#createSpills(this.#directory, files) : [];
		this.#journals = this.#directory ? this.#createJournals(this.#directory, files) : [];
		for (const [shard, queue] of this.#queues.entries()) {
			const replicator = () => this.#replicators[shard];
			this.#gates.set(
				queue,
				new ReplyGate({ ...options, queue, replicator, journal: this.#journals[shard] }),
			);
			// It uses real time, so that a stopped clock cannot block a read.
			this.#readGates.push(new ReadGate({ queue, replicator, clock: systemClock }));
		}
	}

	#createJournals(directory: SpillDirectory, files: SpillFiles): Journal[] {
		const { clock, logger } = this.#options;
		return this.#queues.map(
			(queue, shard) =>
				new Journal({
					queue,
					files,
					logger,
					pacer: this.pacer,
					directory: directory.shard(shard),
					target: { writerId: this.#writerId, shard },
					claim: () => directory.make(),
					newId: () => uuidV7(clock.now()),
				}),
		);
	}

	#createSpills(directory: SpillDirectory, files: SpillFiles): SpillStore[] {
		const { clock, logger, spill } = this.#options;
		const limitBytes = spill?.limitBytes ?? 0;
		const quarantine = new SpillQuarantine({ directory: directory.quarantine, limitBytes, files, logger });
		this.#quarantine = quarantine;
		const handles: HandleDirectory = {
			sensor: (descriptor) => (this.#sensors.get(descriptor.sensorId) ?? this.sensor(descriptor)).persist(),
			series: (sensor, descriptor) =>
				(sensor.known(descriptor.attributeId) ?? sensor.series(descriptor)).persist(),
		};
		return this.#queues.map(
			(_, shard) =>
				new SpillStore({
					directory: directory.shard(shard),
					quarantine,
					limitBytes,
					files,
					handles,
					logger,
					writerId: this.#writerId,
					claim: () => directory.make(),
					newId: () => uuidV7(clock.now()),
				}),
		);
	}

	/** Returns the child spec, with one worker per shard. Start it after the database, so that it drains and stops first. */
	spec(): ChildSpec {
		const { clock } = this.#options;
		const shards = this.#queues.map((queue, shard) => this.#shardSpec(queue, shard));
		const pool: ChildSpec = {
			id: "repo_replicator_pool",
			create: () =>
				new Supervisor(
					"repo_replicator_pool",
					{ strategy: "one_for_one", stopTogether: true, clock },
					shards,
				),
		};
		const directory = this.#directory;
		if (!directory) return pool;
		const claim: ChildSpec = {
			id: "spill_directory",
			// Reading the spill files of a long outage can exceed the default start timeout.
			startMs: Number.POSITIVE_INFINITY,
			create: () => ({
				start: async () => {
					await directory.open(shards.length);
					await this.#quarantine?.open();
					const folders = shards.map((_, shard) => directory.shard(shard));
					this.spilledSensors = await readSpilledSensors(this.#options.spill?.files ?? spillFiles, folders);
				},
				stop: async () => {
					await Promise.all(this.#journals.map((journal) => journal.close()));
					await directory.close();
				},
			}),
		};
		return {
			id: "history",
			create: () => new Supervisor("history", { strategy: "rest_for_one", clock }, [claim, pool]),
		};
	}

	/** Creates a sensor's handle or updates its description. Nothing is stored until the sensor has a sample. */
	sensor(descriptor: SensorDescriptor): SensorHandle {
		const known = this.#sensors.get(descriptor.sensorId);
		if (known) {
			known.describe(descriptor);
			return known;
		}
		const queue = this.#queues[consistentHash(descriptor.sensorId, this.#queues.length)]!;
		const sensor = new SensorHandle(descriptor, queue);
		sensor.allowsLongRows = this.#options.allowsLongRows ?? sensor.allowsLongRows;
		this.#sensors.set(descriptor.sensorId, sensor);
		// Store a derived sensor immediately. Devices wait for their first sample, because a device may connect and leave
		// without sending any.
		return descriptor.provenance === "derived" ? sensor.persist() : sensor;
	}

	/** Returns a sensor's handle, if it has one. */
	known(sensorId: string): SensorHandle | undefined {
		return this.#sensors.get(sensorId);
	}

	/** See {@link ReplyGate.secure}. */
	secure(sensor: SensorHandle): Promise<void> {
		return this.#gates.get(sensor.queue)!.secure(sensor);
	}

	/** Evicts the handle of an offline sensor, unless its description is waiting to be written. */
	evict(sensorId: string): void {
		const sensor = this.#sensors.get(sensorId);
		if (sensor && !sensor.isOnline && !sensor.queue.descriptions.has(sensor)) this.#sensors.delete(sensorId);
	}

	/** Appends a sample. Hot path. */
	append(series: SeriesHandle, tMs: number, sample: HistorySample, arrivedMs?: number): void {
		series.append(Math.round(tMs), sample, arrivedMs);
	}

	/**
	 * Calls `done` once all samples appended for the sensor so far are durable. The same transaction stores `seq` as the
	 * session's last sequence number, with `runEnds`. `done` receives an error if any of the samples were dropped.
	 */
	barrier(
		sensor: SensorHandle,
		session: string,
		seq: number,
		done: (error?: Error) => void,
		runEnds?: RunEnds,
		mayLinger = false,
	): void {
		if (session.length > HISTORY.sessionLength) {
			done(new RangeError(`A session name has at most ${HISTORY.sessionLength} characters.`));
			return;
		}
		sensor.persist().queue.addBarrier({ sensor, session, seq, runEnds, done, mayLinger });
	}

	/** Resolves when all samples appended for the sensor so far are durable. @throws Error if any were dropped */
	stored(sensor: SensorHandle): Promise<void> {
		return new Promise((resolve, reject) => {
			const done = (error?: Error) => (error ? reject(error) : resolve());
			sensor.queue.addBarrier({ sensor, done }, true);
		});
	}

	/**
	 * Returns the last sequence number stored for a session, or 0 if there is none.
	 *
	 * Waits for pending writes, so that a client never resends samples that are about to be stored. Also waits while the
	 * database is down.
	 */
	lastSeq(sensorId: string, session: string): Promise<number> {
		return this.#readAfterWrites(sensorId, () => this.#storedSeq(sensorId, session));
	}

	/** Returns the ends of the runs that a sensor's numbered batches have stored. It waits as {@link lastSeq} does. */
	runEnds(sensorId: string): Promise<Map<string, RunEnd[]>> {
		return this.#readAfterWrites(sensorId, () => readRunEnds(this.#options.database.get().pool, sensorId));
	}

	async #readAfterWrites<Result>(sensorId: string, read: () => Promise<Result>): Promise<Result> {
		for (let attempt = 1; ; attempt += 1) {
			await reached(this.#queues[consistentHash(sensorId, this.#queues.length)]!);
			try {
				return await read();
			} catch (error) {
				if (attempt === READ_ATTEMPTS) throw error;
			}
		}
	}

	async #storedSeq(sensorId: string, session: string): Promise<number> {
		const row = await this.#options.database
			.get()
			.kysely.selectFrom("ingest_sessions")
			.innerJoin("sensors", "sensors.id", "ingest_sessions.sensor_id")
			.select("last_seq")
			.where("sensors.external_id", "=", sensorId)
			.where("session", "=", session)
			.executeTakeFirst();
		return row?.last_seq ?? 0;
	}

	/**
	 * Waits for a flush if a sensor may have queued samples within ranges of device time. See {@link ReadGate}.
	 * @returns whether it has waited
	 */
	async flushForRead(sensorId: string, ranges: readonly TimeRange[]): Promise<boolean> {
		const sensor = this.#sensors.get(sensorId);
		const shard = consistentHash(sensorId, this.#queues.length);
		const gate = this.#readGates[shard]!;
		if (sensor === undefined || !gate.isOpen) return false;
		const reaches = (t0: number): boolean => ranges.some(({ from, to }) => t0 <= to && t0 + HOUR_MS > from);
		const hasSpilled = sensor.queue.isSpilling || this.#spills[shard]?.isEmpty === false;
		if (!hasSpilled && !sensor.queue.hasChunk(sensor, reaches)) return false;
		await gate.wait();
		return true;
	}

	/** Resolves when everything appended so far is committed. */
	async drain(): Promise<void> {
		await Promise.all(this.#queues.map(reached));
	}

	/** Number of samples that were lost while they waited for the database. */
	get overflowed(): number {
		const inFiles = this.#spills.reduce((sum, spill) => sum + spill.lost, 0);
		return this.#queues.reduce((sum, queue) => sum + queue.overflowed, inFiles);
	}

	/** Number of samples that are only in memory. After the workers have stopped, they are lost. */
	get unsaved(): number {
		return this.#replicators.reduce((sum, replicator) => sum + (replicator?.unsaved ?? 0), 0);
	}

	metrics(): ReplicatorMetrics {
		const sum = (of: (queue: ShardQueue) => number) => this.#queues.reduce((total, q) => total + of(q), 0);
		const total = (of: (spill: SpillStore) => number) =>
			this.#spills.reduce((before, spill) => before + of(spill), 0);
		const max = (of: (replicator: RepoReplicator) => number) =>
			Math.max(0, ...this.#replicators.map((replicator) => (replicator ? of(replicator) : 0)));
		return {
			depth: sum((queue) => queue.depth),
			oldestMs: max((replicator) => replicator.oldestMs),
			written: sum((queue) => queue.written),
			dropped: sum((queue) => queue.dropped) + total((spill) => spill.lost),
			spilled: total((spill) => spill.samples),
			spilledBytes: total((spill) => spill.bytes),
			spillLost: total((spill) => spill.lost),
			damaged: total((spill) => spill.damaged),
			damagedRemoved: this.#quarantine?.removed ?? 0,
			flushMs: max((replicator) => replicator.flushMs),
		};
	}

	#shardSpec(queue: ShardQueue, shard: number): ChildSpec {
		return {
			id: `repo_replicator_${shard}`,
			shutdownMs: SHUTDOWN_MS,
			create: () => {
				const replicator = new RepoReplicator({
					...this.#options,
					queue,
					spill: this.#spills[shard],
					reserve: this.#options.spill?.reserve,
					target: { writerId: this.#writerId, shard, partitions: this.#partitions },
					onOffline: () => this.#release(),
					onFailure: () => this.#readGates[shard]!.release(),
				});
				this.#replicators[shard] = replicator;
				return replicator;
			},
		};
	}

	/** Evicts handles of offline sensors while there are too many handles. They are cached only for reconnects. */
	#release(): void {
		for (const [sensorId, sensor] of this.#sensors) {
			if (this.#sensors.size <= HISTORY.handles) return;
			if (!sensor.isOnline && !sensor.queue.descriptions.has(sensor)) this.#sensors.delete(sensorId);
		}
	}
}

function reached(queue: ShardQueue): Promise<void> {
	return new Promise((resolve, reject) => {
		queue.addBarrier({ done: (error) => (error ? reject(error) : resolve()) }, true);
	});
}
