import { Supervisor, systemClock } from "@sensocto/supervision";
import {
	silentLogger,
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../../infrastructure/database/temporary-database.ts";
import type { SensorDescriptor } from "../write/descriptors.ts";
import { RepoReplicatorPool, type RepoReplicatorPoolOptions } from "../write/repo-replicator-pool.ts";
import type { SensorHandle } from "../write/sensor-handle.ts";

/** Test fixture: a temporary database and a replicator pool that writes to it. */
export class RunningHistory {
	readonly temporary: TemporaryDatabase;
	readonly pool: RepoReplicatorPool;
	readonly #supervisor: Supervisor;
	#sensors = 0;

	private constructor(temporary: TemporaryDatabase, options: Partial<RepoReplicatorPoolOptions>) {
		this.temporary = temporary;
		const defaults = { database: temporary, clock: systemClock, logger: silentLogger };
		this.pool = new RepoReplicatorPool({ ...defaults, ...options });
		this.#supervisor = new Supervisor("test", { strategy: "one_for_one" }, [this.pool.spec()]);
	}

	/** @param options overrides for the default options, or a function that derives them from the database. */
	static async start(
		options:
			| Partial<RepoReplicatorPoolOptions>
			| ((temporary: TemporaryDatabase) => Partial<RepoReplicatorPoolOptions>) = {},
	): Promise<RunningHistory> {
		const temporary = await startTemporaryDatabase();
		const own = typeof options === "function" ? options(temporary) : options;
		const history = new RunningHistory(temporary, own);
		await history.#supervisor.start();
		return history;
	}

	/** Flushes queued samples, then stops and removes the database. */
	async stop(): Promise<void> {
		await this.#supervisor.stop();
		await this.temporary.stop();
	}

	/** Creates a sensor with an unused id. */
	newSensor(described: Partial<SensorDescriptor> = {}): SensorHandle {
		this.#sensors += 1;
		return this.pool.sensor({
			sensorId: `s:${this.#sensors}`,
			name: "S",
			type: "t",
			connectorId: "c",
			connectorName: "C",
			provenance: "real",
			...described,
		});
	}

	/** Runs a query and returns its rows. */
	async rows(text: string, values: unknown[] = []): Promise<Record<string, unknown>[]> {
		const { rows } = await this.temporary.database.pool.query(text, values);
		return rows;
	}
}
