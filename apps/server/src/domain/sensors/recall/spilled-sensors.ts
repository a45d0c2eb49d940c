import type { Scope, Worker } from "@sensocto/supervision";
import type { RepoReplicatorPool } from "../../../storage/history/write/repo-replicator-pool.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { SensorRemovals } from "../removal/sensor-removals.ts";

/** Dependencies of {@link SpilledSensors}. */
export interface SpilledSensorsContext {
	readonly ownership: Pick<Ownership, "recover">;
	readonly pool: Pick<RepoReplicatorPool, "drain" | "spilledSensors">;
	readonly removals: Pick<SensorRemovals, "find">;
}

/** Restores sensors that first appeared during a database outage and exist only in spill files after a restart. */
export class SpilledSensors implements Worker {
	readonly #context: SpilledSensorsContext;

	constructor(context: SpilledSensorsContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		const { ownership, pool } = this.#context;
		if (pool.spilledSensors.length === 0) return;
		ownership.recover(pool.spilledSensors);
		// If the database fails again, these sensors are listed when their device reconnects or the server next starts.
		scope.run(this.#register().catch(() => {}));
	}

	async #register(): Promise<void> {
		const { pool, removals } = this.#context;
		await pool.drain();
		// `find` rejects for a sensor that has been removed since.
		for (const { sensorId } of pool.spilledSensors) await removals.find(sensorId).catch(() => {});
	}
}
