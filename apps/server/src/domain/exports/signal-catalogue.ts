import { sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import type { HistoryReader } from "../../storage/history/read/history-reader.ts";
import type { TimeRange } from "../../storage/history/read/stored-hours.ts";
import { findSignals, firstTime, type StoredSignal } from "../../storage/history/read/stored-signals.ts";
import type { SensorStore, StoredSensor } from "../../storage/history/sensor-store.ts";

/** Dependencies of {@link SignalCatalogue}. */
export interface SignalCatalogueContext {
	readonly database: DatabaseRef;
	readonly reader: HistoryReader;
	readonly stored: Pick<SensorStore, "find">;
	/** Resolves once all samples ingested so far are stored. */
	readonly settled: () => Promise<void>;
}

const keyOf = (sensorId: string, attributeIds?: readonly string[]): string =>
	JSON.stringify([sensorId, attributeIds]);

/** Describes stored sensors for one request, with one lookup per sensor. It checks no permissions. */
export class SignalCatalogue {
	readonly #context: SignalCatalogueContext;
	readonly #signals = new Map<string, Promise<readonly StoredSignal[]>>();
	readonly #sensors = new Map<string, Promise<StoredSensor | undefined>>();
	readonly #firstTimes = new Map<string, Promise<number | undefined>>();
	#settled: Promise<void> | undefined;

	constructor(context: SignalCatalogueContext) {
		this.#context = context;
	}

	/** Resolves once the samples that were ingested before the first call are stored. @throws SensoctoError `storage_unavailable` */
	settle(): Promise<void> {
		const { database, settled } = this.#context;
		// This query only makes the request fail early if the database is unavailable. `settled` would wait until it is back.
		this.#settled ??= sql`select 1`.execute(database.get().kysely).then(() => settled());
		return this.#settled;
	}

	/** Returns whether a signal has a sample within ranges that are in order. */
	async hasSamples(signal: StoredSignal, ranges: readonly TimeRange[]): Promise<boolean> {
		const key = JSON.stringify([signal.series_id, ranges]);
		const first = getOrInsert(this.#firstTimes, key, () => firstTime(this.#context.reader, signal, ranges));
		return (await first) !== undefined;
	}

	/** Returns a sensor's stored signals. @param attributeIds Limits the signals. Default: all. */
	signals(sensorId: string, attributeIds?: readonly string[]): Promise<readonly StoredSignal[]> {
		const key = keyOf(sensorId, attributeIds);
		return getOrInsert(this.#signals, key, () => findSignals(this.#context.reader, sensorId, attributeIds));
	}

	/** Looks up the signals of many sensors with one query, for later calls of {@link signals}. */
	async preload(sensorIds: readonly string[]): Promise<void> {
		const missing = [...new Set(sensorIds)].filter((id) => !this.#signals.has(keyOf(id)));
		if (missing.length === 0) return;
		await this.settle();
		const found = await findSignals(this.#context.reader, missing, undefined);
		const bySensor = Map.groupBy(found, ({ sensor_id }) => sensor_id);
		for (const id of missing) this.#signals.set(keyOf(id), Promise.resolve(bySensor.get(id) ?? []));
	}

	/** Returns a sensor with its newest samples, which takes several queries. A derived sensor has none. */
	sensor(sensorId: string): Promise<StoredSensor | undefined> {
		return getOrInsert(this.#sensors, sensorId, async () => (await this.#context.stored.find([sensorId]))[0]);
	}
}
