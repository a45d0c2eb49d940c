import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Thresholds } from "./thresholds.ts";

/** Dependencies of {@link DeletedSensors}. */
export interface DeletedSensorsContext {
	readonly database: DatabaseRef;
	readonly isListed: (sensorId: string) => boolean;
	readonly thresholds: Pick<Thresholds, "all" | "ofSensor">;
}

/** Distinguishes the deleted sensors of thresholds from those that the registry has only evicted. */
export class DeletedSensors {
	readonly #context: DeletedSensorsContext;
	#ids = new Set<string>();

	constructor(context: DeletedSensorsContext) {
		this.#context = context;
	}

	has(sensorId: string): boolean {
		return this.#ids.has(sensorId) && !this.#context.isListed(sensorId);
	}

	/** Reads the deleted sensors, unless every watched sensor is listed or known to be deleted. */
	async refresh(): Promise<void> {
		const { database, isListed, thresholds } = this.#context;
		const isWatched = (id: string): boolean => thresholds.ofSensor(id).length > 0;
		this.#ids = new Set([...this.#ids].filter((id) => this.has(id) && isWatched(id)));
		if (!this.#hasUnknown()) return;
		// A deleted sensor is purged within minutes, so there are far fewer of them than of evicted ones.
		const query = "select external_id from sensors where removed_at is not null";
		const { rows } = await database.get().pool.query<{ external_id: string }>(query);
		for (const { external_id: id } of rows) if (isWatched(id) && !isListed(id)) this.#ids.add(id);
	}

	#hasUnknown(): boolean {
		const { isListed, thresholds } = this.#context;
		for (const { sensorId: id } of thresholds.all())
			if (id !== "" && !isListed(id) && !this.#ids.has(id)) return true;
		return false;
	}
}
