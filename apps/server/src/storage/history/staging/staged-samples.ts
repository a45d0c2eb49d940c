import type pg from "pg";
import type { DatabaseAccess } from "../../../infrastructure/database/database.ts";
import type { WrittenPositions } from "../../../infrastructure/database/replica/written-positions.ts";
import type { ObtainFile } from "../files/restore-day.ts";
import { HISTORY } from "../history-limits.ts";
import type { SeriesDescriptor } from "../write/descriptors.ts";
import type { RepoReplicatorPool } from "../write/repo-replicator-pool.ts";
import type { SensorHandle } from "../write/sensor-handle.ts";
import type { SeriesHandle } from "../write/series-handle.ts";
import { type AdoptedSensor, adoptSeries, forgetStaged } from "./adopt-series.ts";

/** Samples that may wait to be stored before the next ones are taken. */
const MAX_WAITING = 131_072;

/** What the ids of sensors begin with that hold samples until these are complete. */
export const STAGING = "staging:";

/** The connector of everything that came from files. */
export const IMPORTER = {
	connectorId: "import",
	connectorName: "Imported files",
	connectorType: "import",
} as const;

/** What {@link StagedSamples} works with. */
export interface StagingContext {
	readonly pool: RepoReplicatorPool;
	readonly database: { get(): DatabaseAccess };
	/** Gets files with the samples of old days, see `DayMover`. */
	readonly obtain: ObtainFile;
	/** Called while many samples are being staged. */
	readonly onStaged?: () => void;
	/** Told what is stored, for reads from a replica. */
	readonly written: Pick<WrittenPositions, "changed"> | undefined;
}

/** A series with its place among the samples that are not shown yet. */
export interface StagedSeries {
	readonly handle: SeriesHandle;
	/** Names it in {@link StagedSamples.adopt}. */
	readonly key: string;
}

/**
 * Samples that come to the history in one piece or not at all.
 *
 * 1. They are written as all others are, under sensors that nobody is shown.
 * 2. {@link adopt} hands their series over to the sensors that they are for, in one transaction; before it nothing of them
 *    is there for anybody, after it all.
 * 3. What a crash leaves is deleted by `StagingCleaner`.
 * 4. Only so many samples wait in memory: whoever appends has to await {@link room}.
 */
export class StagedSamples {
	readonly #context: StagingContext;
	readonly #sensors: readonly SensorHandle[];
	#series = 0;
	#appended = 0;
	#waiting: Promise<unknown> = Promise.resolve();

	/** @param id no other samples are staged under it */
	constructor(context: StagingContext, id: string) {
		this.#context = context;
		// Several, so that several shards write at the same time.
		this.#sensors = Array.from({ length: Math.min(4, HISTORY.shards) }, (_, index) =>
			context.pool.sensor({
				sensorId: `${STAGING}${id}:${index}`,
				name: "Import",
				type: "import",
				...IMPORTER,
				provenance: "derived",
			}),
		);
	}

	/** A new series; its attribute gets its name when it is adopted. */
	series(described: Omit<SeriesDescriptor, "attributeId">): StagedSeries {
		const key = String(this.#series);
		const sensor = this.#sensors[this.#series % this.#sensors.length]!;
		this.#series++;
		return { handle: sensor.series({ ...described, attributeId: key }), key };
	}

	/**
	 * Resolves when further samples may be appended, after `count` were.
	 * @throws Error when some could not be stored
	 */
	async room(count: number): Promise<void> {
		this.#appended += count;
		if (this.#appended < MAX_WAITING) return;
		this.#appended = 0;
		this.#context.onStaged?.();
		const before = this.#waiting;
		this.#waiting = this.#stored();
		// Whoever waits for the next one learns of its failure.
		this.#waiting.catch(() => {});
		await before;
	}

	/**
	 * Makes the samples those of the sensors they are for, with what `also` writes in the same transaction.
	 * @throws Error when nothing of it was stored
	 */
	async adopt(
		sensors: readonly AdoptedSensor[],
		also: (client: pg.ClientBase) => Promise<void>,
	): Promise<void> {
		await this.#waiting;
		await this.#stored();
		await adoptSeries(this.#context, this.#ids, sensors, also);
		for (const { sensorId } of sensors) this.#context.written?.changed(sensorId);
		this.#forget();
	}

	/** Gives the samples up. What a database that is away keeps of them goes later. */
	async discard(): Promise<void> {
		try {
			await this.#waiting;
		} catch {
			// They are given up anyway.
		}
		await this.#stored();
		await forgetStaged(this.#context.database.get(), this.#ids);
		this.#forget();
	}

	get #ids(): string[] {
		return this.#sensors.map(({ descriptor }) => descriptor.sensorId);
	}

	async #stored(): Promise<void> {
		await Promise.all(this.#sensors.map((sensor) => this.#context.pool.stored(sensor)));
	}

	#forget(): void {
		for (const id of this.#ids) this.#context.pool.forget(id);
	}
}
