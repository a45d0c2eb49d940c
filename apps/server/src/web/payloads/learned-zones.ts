import type { LearnedOffsets } from "@sensocto/formats/messages";
import { sql } from "kysely";
import type { Logger } from "pino";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { PendingWrites, type Unstored } from "../../infrastructure/pending-writes.ts";

/** The offsets from UTC that sensors' local times have shown. They are stored next to the recipe, whose zone takes precedence. */
export class LearnedZones implements LearnedOffsets {
	/** The offsets that are not stored yet, by sensor id. */
	readonly unsaved: PendingWrites<string, number>;
	readonly #database: DatabaseRef;
	readonly #exists: (sensorId: string) => boolean;
	readonly #bySensor = new Map<string, number>();

	constructor(database: DatabaseRef, log: Logger, exists: (sensorId: string) => boolean) {
		this.#database = database;
		this.#exists = exists;
		this.unsaved = new PendingWrites({ name: "Learned time zones", log, write: (all) => this.#write(all) });
	}

	get(sensorId: string): number | undefined {
		return this.#bySensor.get(sensorId);
	}

	set(sensorId: string, offsetMs: number): void {
		this.#bySensor.set(sensorId, offsetMs);
		this.unsaved.mark(sensorId, offsetMs);
	}

	/** Drops the zone of a sensor that no longer exists. */
	forget(sensorId: string): void {
		this.#bySensor.delete(sensorId);
		this.unsaved.delete(sensorId);
	}

	/** Loads the zones of these sensors, or of all. */
	async load(sensorIds?: readonly string[]): Promise<void> {
		const { rows } = await sql<{ sensor_id: string; learned_offset_ms: number }>`
			select sensor_id, learned_offset_ms from sensor_recipes
			where learned_offset_ms is not null ${sensorIds ? sql`and sensor_id = any(${sensorIds})` : sql``}
		`.execute(this.#database.get().kysely);
		for (const { learned_offset_ms, sensor_id } of rows)
			if (!this.unsaved.has(sensor_id)) this.#bySensor.set(sensor_id, learned_offset_ms);
	}

	/** Each offset remains unsaved until its sensor has a recipe, or no longer exists. */
	async #write(batch: ReadonlyMap<string, number>): Promise<Unstored<string>> {
		for (const id of batch.keys()) if (!this.#exists(id)) this.forget(id);
		const { rows } = await sql<{ sensor_id: string }>`
			update sensor_recipes set learned_offset_ms = learned.offset_ms
			from unnest(${[...batch.keys()]}::text[], ${[...batch.values()]}::int[]) as learned (id, offset_ms)
			where sensor_id = learned.id returning sensor_id`.execute(this.#database.get().kysely);
		const stored = new Set(rows.map(({ sensor_id }) => sensor_id));
		return { postponed: [...batch.keys()].filter((id) => this.unsaved.has(id) && !stored.has(id)) };
	}
}
