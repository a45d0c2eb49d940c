import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { inTransaction } from "../../../infrastructure/database/in-transaction.ts";
import type { WrittenPositions } from "../../../infrastructure/database/replica/written-positions.ts";
import type { FetchFile } from "../files/restore-day.ts";
import { HISTORY } from "../history-limits.ts";
import type { HistoryReader } from "../read/history-reader.ts";
import { findSignals, readSignal, type StoredPage } from "../read/stored-signals.ts";
import { deleteSensors } from "../removal/move-samples.ts";
import type { SeriesDescriptor } from "../write/descriptors.ts";
import type { RepoReplicatorPool } from "../write/repo-replicator-pool.ts";
import type { SensorHandle } from "../write/sensor-handle.ts";
import type { SeriesHandle } from "../write/series-handle.ts";
import { type AdoptedSensor, type AfterAdoption, adoptSeries } from "./adopt-series.ts";

/** Number of appended samples after which `waitForCapacity` applies backpressure. */
const MAX_WAITING = 131_072;

/** Approximate number of samples per page that is read back. */
const PAGE_SAMPLES = 50_000;

/** Id prefix of the sensors that hold staged samples until the import is complete. */
export const STAGING = "staging:";

/** The connector of all imported sensors. */
export const IMPORTER = {
	connectorId: "import",
	connectorName: "Imported files",
	connectorType: "import",
} as const;

/** Dependencies of {@link StagedSamples}. */
export interface StagingContext {
	readonly pool: RepoReplicatorPool;
	readonly reader: HistoryReader;
	readonly database: DatabaseRef;
	/** Fetches the file of a day that was moved out of the database. See `DayMover`. */
	readonly obtain: FetchFile;
	/** Called periodically while a large number of samples is being staged. */
	readonly onStaged?: () => void;
	/** Notified of writes, to keep replica reads consistent. */
	readonly written: Pick<WrittenPositions, "changed"> | undefined;
}

/** A series whose samples are staged and not yet visible. */
export interface StagedSeries {
	readonly handle: SeriesHandle;
	/** Identifies the series in {@link StagedSamples.adopt}. */
	readonly key: string;
}

/**
 * Adds a set of samples to the history atomically.
 *
 * 1. The samples take the normal write path, but belong to hidden staging sensors.
 * 2. {@link adopt} transfers their series to the target sensors in one transaction, which makes them all visible.
 * 3. `StagingCleaner` deletes staged samples left by a crash.
 * 4. To bound memory use, the caller must await {@link waitForCapacity} after appending.
 */
export class StagedSamples {
	readonly #context: StagingContext;
	readonly #sensors: readonly SensorHandle[];
	#series = 0;
	#appended = 0;
	#waiting: Promise<unknown> = Promise.resolve();

	/** @param id must be unique among staged imports */
	constructor(context: StagingContext, id: string) {
		this.#context = context;
		// Use several sensors, so that several shards write concurrently.
		this.#sensors = Array.from({ length: Math.min(4, HISTORY.shards) }, (_, index) =>
			context.pool.sensor({
				sensorId: `${STAGING}${id}:${index}`,
				name: "Import",
				type: "import",
				...IMPORTER,
				provenance: "derived",
			}),
		);
		// No other process adopts these samples, so it does not matter how one would store them from a spill file.
		for (const sensor of this.#sensors) sensor.allowsLongRows = () => true;
	}

	/** Creates a series. It gets its real attribute id when it is adopted. */
	series(described: Omit<SeriesDescriptor, "attributeId">): StagedSeries {
		const key = String(this.#series);
		const sensor = this.#sensors[this.#series % this.#sensors.length]!;
		this.#series++;
		return { handle: sensor.series({ ...described, attributeId: key }), key };
	}

	/**
	 * Records that `count` samples were appended, and resolves when more may be appended.
	 * @throws Error if some samples could not be stored
	 */
	async waitForCapacity(count: number): Promise<void> {
		this.#appended += count;
		if (this.#appended < MAX_WAITING) return;
		this.#appended = 0;
		this.#context.onStaged?.();
		const before = this.#waiting;
		this.#waiting = this.#stored();
		// The error is thrown later, when this promise is awaited.
		this.#waiting.catch(() => {});
		await before;
	}

	/** Reads back the samples of a series, sorted and without duplicates. */
	async *read({ key }: Pick<StagedSeries, "key">): AsyncGenerator<StoredPage> {
		const { reader, written } = this.#context;
		await this.#waiting;
		await this.#stored();
		const sensorId = this.#ids[Number(key) % this.#sensors.length]!;
		written?.changed(sensorId);
		for (const signal of await findSignals(reader, sensorId, [key]))
			yield* readSignal(
				reader,
				signal,
				{ from: HISTORY.time.min, to: HISTORY.time.max },
				{ samples: PAGE_SAMPLES },
			);
	}

	/**
	 * Transfers the samples to their target sensors and runs `also` in the same transaction.
	 * @throws Error on failure, in which case nothing is transferred
	 */
	async adopt(sensors: readonly AdoptedSensor[], also: AfterAdoption): Promise<void> {
		await this.#waiting;
		await this.#stored();
		await adoptSeries(this.#context, this.#ids, sensors, also);
		for (const { sensorId } of sensors) this.#context.written?.changed(sensorId);
		this.#forget();
	}

	/** Deletes the staged samples. If the database is down, they are cleaned up later. */
	async discard(): Promise<void> {
		try {
			await this.#waiting;
		} catch {
			// The samples are being discarded anyway.
		}
		await this.#stored();
		await inTransaction(this.#context.database.get().pool, (client) => deleteSensors(client, this.#ids));
		this.#forget();
	}

	get #ids(): string[] {
		return this.#sensors.map(({ descriptor }) => descriptor.sensorId);
	}

	async #stored(): Promise<void> {
		await Promise.all(this.#sensors.map((sensor) => this.#context.pool.stored(sensor)));
	}

	#forget(): void {
		for (const id of this.#ids) this.#context.pool.evict(id);
	}
}
