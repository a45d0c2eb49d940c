import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { withTimeout } from "../../../infrastructure/or-aborted.ts";
import type { Retries } from "../../../infrastructure/retries.ts";
import { HISTORY } from "../../../storage/history/history-limits.ts";
import type { RepoReplicatorPool } from "../../../storage/history/write/repo-replicator-pool.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { SensorClocks } from "../../sensor-index/sensor-clocks.ts";
import type { SensorRemovals } from "../removal/sensor-removals.ts";

/** Dependencies of {@link SpilledSensors}. */
export interface SpilledSensorsContext {
	readonly clock: Clock;
	readonly clocks: Pick<SensorClocks, "adopt">;
	readonly ownership: Pick<Ownership, "recover">;
	readonly pool: Pick<RepoReplicatorPool, "drain" | "spilledSensors">;
	readonly removals: Pick<SensorRemovals, "reload">;
	readonly retries: Pick<Retries, "run">;
}

/** Lists the sensors, signals and last values that exist only in spill files after an outage or a kill. */
export class SpilledSensors implements Worker {
	readonly #context: SpilledSensorsContext;

	constructor(context: SpilledSensorsContext) {
		this.#context = context;
	}

	async start(scope: Scope): Promise<void> {
		const { clock, clocks, ownership, pool, retries } = this.#context;
		if (pool.spilledSensors.length === 0) return;
		ownership.recover(pool.spilledSensors);
		for (const sensor of pool.spilledSensors) if (sensor.clock) clocks.adopt(sensor.sensorId, sensor.clock);
		const registered = retries.run("list the sensors of spill files", () => this.#register());
		scope.run(registered);
		// Returning devices and readers should find the acknowledged samples, but a long backlog must not keep them out.
		await withTimeout(clock, HISTORY.recoveryMs, () => registered).catch(() => {});
	}

	async #register(): Promise<void> {
		const { pool, removals } = this.#context;
		await pool.drain();
		await removals.reload(pool.spilledSensors.map(({ sensorId }) => sensorId));
	}
}
