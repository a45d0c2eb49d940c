import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import type { HistoryReader } from "../../storage/history/read/history-reader.ts";
import { findSignals, type StoredSignal } from "../../storage/history/read/stored-signals.ts";
import type { SensorStore, StoredSensor } from "../../storage/history/sensor-store.ts";

/** Dependencies of {@link SignalCatalogue}. */
export interface SignalCatalogueContext {
	readonly reader: HistoryReader;
	readonly stored: Pick<SensorStore, "find">;
	/** Resolves once all samples ingested so far are stored. */
	readonly settled: () => Promise<void>;
}

/** A sensor's row and its stored signals. A derived sensor has no row. */
export interface SensorDescription {
	readonly sensor: StoredSensor | undefined;
	readonly signals: readonly StoredSignal[];
}

/** Describes stored sensors for one request, with one lookup per sensor. It checks no permissions. */
export class SignalCatalogue {
	readonly #context: SignalCatalogueContext;
	readonly #descriptions = new Map<string, Promise<SensorDescription>>();
	#settled: Promise<void> | undefined;

	constructor(context: SignalCatalogueContext) {
		this.#context = context;
	}

	/** Resolves once the samples that were ingested before the first call are stored. @throws SensoctoError `storage_unavailable` */
	settle(sensorIds: readonly string[]): Promise<void> {
		const { settled, stored } = this.#context;
		// This query only makes the request fail early if the database is unavailable. `settled` would wait until it is back.
		this.#settled ??= stored.find(sensorIds.slice(0, 1)).then(() => settled());
		return this.#settled;
	}

	/** @param attributeIds Limits the signals. Default: all. */
	describe(sensorId: string, attributeIds?: readonly string[]): Promise<SensorDescription> {
		return getOrInsert(this.#descriptions, JSON.stringify([sensorId, attributeIds]), async () => {
			const { reader, stored } = this.#context;
			const signals = await findSignals(reader, sensorId, attributeIds);
			const [sensor] = signals.length === 0 ? [] : await stored.find([sensorId]);
			return { sensor, signals };
		});
	}
}
