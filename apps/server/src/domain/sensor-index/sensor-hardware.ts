import { phrase, SensoctoError } from "@sensocto/protocol";
import type { ResponseBody, sensorHardwareSchema } from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import { sql } from "kysely";
import { coalesce } from "../../infrastructure/coalesce.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import type { AttributeDefaults } from "../../storage/history/tables.ts";
import type { Ownership } from "./ownership.ts";

/** An admin's definition of a sensor type. */
export interface SensorTypeDefinition {
	readonly name: string;
	readonly title?: string | null | undefined;
	readonly allowed_attributes?: string[] | undefined;
	readonly attributes?: AttributeDefaults[] | undefined;
}

/**
 * Stores the MAC addresses of sensors, and the definitions of their types.
 *
 * The history writer lists each type that a device reports, without a title. A title marks a type as defined by an
 * admin, and such a type outlives its last sensor.
 */
export class SensorHardware {
	readonly #database: DatabaseRef;
	readonly #ownership: Pick<Ownership, "store">;
	readonly #clock: Clock;
	/** By type name and attribute id. Types without defaults have no entry. */
	#defaults = new Map<string, ReadonlyMap<string, AttributeDefaults>>();

	constructor(database: DatabaseRef, ownership: Pick<Ownership, "store">, clock: Clock) {
		this.#database = database;
		this.#ownership = ownership;
		this.#clock = clock;
	}

	/** Loads the attribute defaults of all types, which ingestion reads from memory. */
	readonly load = coalesce(async () => {
		const types = await this.#kysely
			.selectFrom("sensor_types")
			.select(["name", "attributes"])
			.where(sql<boolean>`attributes <> '[]'`)
			.execute();
		const byId = (attributes: AttributeDefaults[]) =>
			new Map(attributes.map((each) => [each.attribute_id, each]));
		this.#defaults = new Map(types.map(({ attributes, name }) => [name, byId(attributes)]));
	});

	/** Returns a type's defaults by attribute id, or undefined if it has none. */
	defaultsOf(type: string): ReadonlyMap<string, AttributeDefaults> | undefined {
		return this.#defaults.get(type);
	}

	/** @throws SensoctoError `sensor_not_found` */
	async of(sensorId: string): Promise<ResponseBody<typeof sensorHardwareSchema>> {
		await this.#ownership.store(sensorId);
		const row = await this.#kysely
			.selectFrom("sensors as s")
			.leftJoin("sensor_types as t", "t.name", "s.sensor_type")
			.select(["s.mac_address", "s.sensor_type", "t.title", "t.allowed_attributes"])
			.where("s.external_id", "=", sensorId)
			.executeTakeFirst();
		if (row === undefined) throw new SensoctoError("sensor_not_found", { sensor_id: sensorId });
		const listed = row.allowed_attributes ?? [];
		const defined = this.defaultsOf(row.sensor_type)?.keys() ?? [];
		// An empty list allows every attribute.
		const allowed_attributes = listed.length === 0 ? [] : [...new Set([...listed, ...defined])];
		return {
			mac_address: row.mac_address,
			type: { name: row.sensor_type, title: row.title, allowed_attributes },
		};
	}

	/** Sets or clears an address. It applies until the device reports a new one. @throws SensoctoError `sensor_not_found` */
	async setMacAddress(sensorId: string, address: string | null): Promise<void> {
		await this.#ownership.store(sensorId);
		const { numUpdatedRows } = await this.#kysely
			.updateTable("sensors")
			.set({ mac_address: address, updated_at: new Date(this.#clock.now()) })
			.where("external_id", "=", sensorId)
			.executeTakeFirst();
		if (numUpdatedRows === 0n) throw new SensoctoError("sensor_not_found", { sensor_id: sensorId });
	}

	/** Defines a type, which devices may already use, and returns its id. @throws SensoctoError `conflict` */
	async defineType({
		allowed_attributes = [],
		attributes,
		name,
		title,
	}: SensorTypeDefinition): Promise<string> {
		const now = this.#clock.now();
		const definition = {
			title: title ?? name,
			allowed_attributes,
			...(attributes && { attributes: JSON.stringify(attributes) }),
			updated_at: new Date(now),
		};
		const row = await this.#kysely
			.insertInto("sensor_types")
			.values({ id: uuidV7(now), name, ...definition })
			.onConflict((conflict) =>
				conflict.column("name").doUpdateSet(definition).where("sensor_types.title", "is", null),
			)
			.returning("id")
			.executeTakeFirst();
		if (row === undefined)
			throw new SensoctoError("conflict", { received: phrase`this sensor type exists already` });
		await this.load();
		return row.id;
	}

	/** Changes the given fields of a type. Existing attributes keep what they have. */
	async changeType({ attributes, name, ...fields }: SensorTypeDefinition): Promise<void> {
		await this.#kysely
			.updateTable("sensor_types")
			.set({
				...fields,
				attributes: attributes && JSON.stringify(attributes),
				updated_at: new Date(this.#clock.now()),
			})
			.where("name", "=", name)
			.execute();
		await this.load();
	}

	/** @throws SensoctoError `conflict` while a sensor has the type */
	async removeType(name: string): Promise<void> {
		const sensors = this.#kysely.selectFrom("sensors").select("id").where("sensor_type", "=", name);
		const { numDeletedRows } = await this.#kysely
			.deleteFrom("sensor_types")
			.where("name", "=", name)
			.where(({ exists, not }) => not(exists(sensors)))
			.executeTakeFirst();
		if (numDeletedRows === 0n)
			throw new SensoctoError("conflict", { received: phrase`sensors still have this type` });
		await this.load();
	}

	get #kysely() {
		return this.#database.get().kysely;
	}
}
