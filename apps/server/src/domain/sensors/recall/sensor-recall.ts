import type { Scope } from "@sensocto/supervision";
import type { Retries } from "../../../infrastructure/retries.ts";
import type { SensorStore, StoredSensor } from "../../../storage/history/sensor-store.ts";
import { recallInterruptions, toSummary, withStoredAttributes } from "../../sensor-index/known-sensors.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";

/** Maximum number of queued sensors. The stored state of further sensors is not loaded. */
export const RECALLS_WAITING = 10_000;

/** Sensors per query. */
const RECALLED_TOGETHER = 100;

/** Dependencies of {@link SensorRecall}. */
export interface SensorRecallContext {
	readonly store: Pick<SensorStore, "find">;
	readonly registry: Registry<SensorRecord>;
	readonly retries: Pick<Retries, "run">;
	/** Called after a sensor's stored state has been loaded. */
	recalled(record: SensorRecord): void;
}

/**
 * Loads the stored attributes and last values of connecting sensors that were not in the registry.
 *
 * Invariants:
 * 1. It never blocks ingestion, and never overwrites data that the sensor has sent in the meantime.
 * 2. One query runs at a time, for at most {@link RECALLED_TOGETHER} sensors. At most {@link RECALLS_WAITING} are
 *    queued.
 * 3. A database outage only delays it.
 */
export class SensorRecall {
	readonly #scope: Scope;
	readonly #context: SensorRecallContext;
	readonly #waiting = new Map<string, SensorRecord>();
	#runs = false;
	/** Resolves when the queue is empty, or a query has failed. */
	settled: Promise<void> = Promise.resolve();

	constructor(scope: Scope, context: SensorRecallContext) {
		this.#scope = scope;
		this.#context = context;
	}

	/** Queues a sensor that has just connected. */
	enqueue(record: SensorRecord): void {
		record.isPastKnown = false;
		if (this.#waiting.size >= RECALLS_WAITING) return;
		this.#waiting.set(record.id, record);
		if (this.#runs) return;
		const { signal } = this.#scope;
		this.settled = this.#context.retries.run("load the stored state of sensors", () => this.#drain(), {
			signal,
		});
	}

	async #drain(): Promise<void> {
		this.#runs = true;
		try {
			for (let ids = this.#next(); ids.length > 0; ids = this.#next()) {
				const stored = await this.#context.store.find(ids);
				if (this.#scope.signal.aborted) return;
				for (const sensor of stored) this.#recall(sensor);
				for (const id of ids) {
					const record = this.#waiting.get(id);
					if (record !== undefined) record.isPastKnown = true;
					this.#waiting.delete(id);
				}
			}
		} finally {
			this.#runs = false;
		}
	}

	/** Returns the next batch of sensor ids, dropping sensors that have left the registry. */
	#next(): string[] {
		const ids: string[] = [];
		for (const [id, record] of this.#waiting) {
			if (this.#context.registry.lookup(id) !== record) this.#waiting.delete(id);
			else if (ids.push(id) === RECALLED_TOGETHER) break;
		}
		return ids;
	}

	#recall(sensor: StoredSensor): void {
		const { recalled, registry } = this.#context;
		const record = this.#waiting.get(sensor.sensorId);
		if (record === undefined || registry.lookup(sensor.sensorId) !== record) return;
		record.lastSummary = withStoredAttributes(record.lastSummary, toSummary(sensor));
		recallInterruptions(record, sensor);
		record.lastSeenAt ??= sensor.lastSeenMs;
		record.isStored = true;
		recalled(record);
	}
}
