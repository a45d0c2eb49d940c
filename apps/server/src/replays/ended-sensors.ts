import type { Registry } from "../domain/sensor-index/registry.ts";
import type { SensorRecord } from "../domain/sensor-index/sensor-record.ts";
import type { SensorRemovals } from "../domain/sensors/removal/sensor-removals.ts";
import type { Retries } from "../infrastructure/retries.ts";
import { SerialQueue } from "../infrastructure/serial-queue.ts";
import { PLAYER } from "./open-replay.ts";

/** Dependencies of {@link EndedSensors}. */
export interface EndedSensorsContext {
	readonly retries: Pick<Retries, "run">;
	/** In a cluster, whether this node must clean up after an offline sensor. */
	readonly isAbandoned?: ((sensorId: string) => boolean) | undefined;
	readonly registry: Registry<SensorRecord>;
	readonly removals: Pick<SensorRemovals, "removeSensor">;
}

/** Removes the live sensors of finished replays, together with their copied samples. */
export class EndedSensors {
	readonly #context: EndedSensorsContext;
	readonly #ids = new Set<string>();
	readonly #removals = new SerialQueue();

	constructor(context: EndedSensorsContext) {
		this.#context = context;
	}

	/** Queues the replay sensors that a crash or shutdown left behind. */
	takeLeft(): void {
		const { isAbandoned, registry } = this.#context;
		for (const { id, identity, status } of registry.values()) {
			if (identity.connectorId !== PLAYER.connector_id) continue;
			if (isAbandoned === undefined || (status === "offline" && isAbandoned(id))) this.#ids.add(id);
		}
	}

	add(id: string): void {
		this.#ids.add(id);
	}

	/** Removes the queued sensors. Resolves after the first attempt for each. */
	remove(): Promise<void> {
		return this.#removals.run(() => this.#removeQueued());
	}

	async #removeQueued(): Promise<void> {
		const { registry, removals, retries } = this.#context;
		for (const id of this.#ids) {
			this.#ids.delete(id);
			await retries.run(`remove replayed sensor ${id}`, async () => {
				const record = registry.lookup(id);
				if (record !== undefined) await removals.removeSensor(record, null);
			});
		}
	}
}
