import { phrase, SensoctoError } from "@sensocto/protocol";
import type { linkedSensorSchema, ResponseBody } from "@sensocto/protocol/schemas";
import { type Kysely, sql } from "kysely";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { type RowLimit, withinLimits } from "../../../infrastructure/database/row-limits.ts";
import type { Schema } from "../../../infrastructure/database/schema.ts";

/** A linked sensor and its relation. */
export type LinkedSensor = ResponseBody<typeof linkedSensorSchema>;

/** Maximum number of links per sensor. */
const MAX_LINKS = 50;

const linkLimit = (sensorId: string): RowLimit => ({
	rows: sql`sensors s
		join sensor_sensor_connections k on s.id in (k.from_sensor_id, k.to_sensor_id)
		join sensors o on o.id in (k.from_sensor_id, k.to_sensor_id) and o.id <> s.id
		where s.external_id = ${sensorId} and o.removed_at is null`,
	max: MAX_LINKS,
	error: () =>
		new SensoctoError("conflict", {
			received: phrase`a sensor can be linked to at most ${MAX_LINKS} others`,
		}),
});

/** Stores user-defined links between sensors: pairs, and sensors derived from others. */
export class LinkedSensors {
	readonly #database: DatabaseRef;

	constructor(database: DatabaseRef) {
		this.#database = database;
	}

	/** Returns a sensor's links, oldest first. */
	async of(sensorId: string): Promise<LinkedSensor[]> {
		const { rows } = await sql<LinkedSensor>`
			select case when k.kind = 'pair' then 'pair' when k.to_sensor_id = s.id then 'source' else 'result' end as relation,
				o.external_id as sensor_id, o.name as sensor_name
			from sensors s
			join sensor_sensor_connections k on s.id in (k.from_sensor_id, k.to_sensor_id)
			join sensors o on o.id in (k.from_sensor_id, k.to_sensor_id) and o.id <> s.id
			where s.external_id = ${sensorId} and o.removed_at is null
			order by k.created_at, o.id`.execute(this.#kysely);
		return rows;
	}

	/**
	 * Links two sensors, replacing any existing link between them.
	 * @throws SensoctoError `sensor_not_found` unless both are stored
	 */
	async link(sensorId: string, otherId: string, relation: LinkedSensor["relation"]): Promise<void> {
		const [from, to] = relation === "source" ? [otherId, sensorId] : [sensorId, otherId];
		await withinLimits(this.#kysely, [from, to].map(linkLimit), async (transaction) => {
			await this.unlink(sensorId, otherId, transaction);
			const { numAffectedRows } = await sql`
				insert into sensor_sensor_connections (from_sensor_id, to_sensor_id, kind)
				select a.id, b.id, ${relation === "pair" ? "pair" : "derived"} from sensors a, sensors b
				where a.external_id = ${from} and b.external_id = ${to}
				on conflict do nothing`.execute(transaction);
			if (numAffectedRows === 0n) throw new SensoctoError("sensor_not_found", { sensor_id: otherId });
		});
	}

	/** Like {@link link}, for the primary keys of two stored sensors. @throws SensoctoError `bad_request` if they are equal */
	async linkRows(rowId: string, otherRowId: string, relation: LinkedSensor["relation"]): Promise<void> {
		const idOf = (id: string) =>
			this.#kysely.selectFrom("sensors").select("external_id").where("id", "=", id).executeTakeFirstOrThrow();
		const [sensor, other] = await Promise.all([idOf(rowId), idOf(otherRowId)]);
		if (sensor.external_id === other.external_id)
			throw new SensoctoError("bad_request", { received: phrase`the same sensor twice` });
		await this.link(sensor.external_id, other.external_id, relation);
	}

	async unlink(sensorId: string, otherId: string, kysely: Kysely<Schema> = this.#kysely): Promise<void> {
		await sql`
			delete from sensor_sensor_connections k using sensors a, sensors b
			where a.external_id = ${sensorId} and b.external_id = ${otherId}
				and (k.from_sensor_id, k.to_sensor_id) in ((a.id, b.id), (b.id, a.id))`.execute(kysely);
	}

	get #kysely() {
		return this.#database.get().kysely;
	}
}
