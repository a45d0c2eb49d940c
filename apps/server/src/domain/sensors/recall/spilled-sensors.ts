import { SensoctoError } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import type { Retries } from "../../../infrastructure/retries.ts";
import type { RepoReplicatorPool } from "../../../storage/history/write/repo-replicator-pool.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { SensorRemovals } from "../removal/sensor-removals.ts";

/** Dependencies of {@link SpilledSensors}. */
export interface SpilledSensorsContext {
	readonly ownership: Pick<Ownership, "recover">;
	readonly pool: Pick<RepoReplicatorPool, "drain" | "spilledSensors">;
	readonly removals: Pick<SensorRemovals, "find">;
	readonly retries: Pick<Retries, "run">;
}

/** Restores sensors that first appeared during a database outage and exist only in spill files after a restart. */
export class SpilledSensors implements Worker {
	readonly #context: SpilledSensorsContext;

	constructor(context: SpilledSensorsContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		const { ownership, pool, retries } = this.#context;
		if (pool.spilledSensors.length === 0) return;
		ownership.recover(pool.spilledSensors);
		scope.run(retries.run("list the sensors of spill files", () => this.#register()));
	}

	async #register(): Promise<void> {
		const { pool, removals } = this.#context;
		await pool.drain();
		for (const { sensorId } of pool.spilledSensors) {
			await removals.find(sensorId).catch((error: unknown) => {
				const isRemoved = error instanceof SensoctoError && error.code === "sensor_not_found";
				if (!isRemoved) throw error;
			});
		}
	}
}
