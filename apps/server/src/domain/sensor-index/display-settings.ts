import { sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";

/** User-defined display settings of an attribute. A null field has no override. */
export interface AttributeDisplaySettings {
	readonly name: string | null;
	readonly unit: string | null;
	/** Replaces the type of a scalar attribute in lists, and wherever its history is read. */
	readonly type: string | null;
	readonly min: number | null;
	readonly max: number | null;
	/** `#rrggbb` */
	readonly color: string | null;
}

/** The limits of a chart axis. */
export type AxisRange = Pick<AttributeDisplaySettings, "max" | "min">;

/** User-defined display settings of a sensor. */
export interface DisplaySettings {
	readonly name: string | null;
	readonly color: string | null;
	/** Whether the sensor is hidden from lists. */
	readonly isHidden: boolean;
	readonly attributes: ReadonlyMap<string, AttributeDisplaySettings>;
}

/** A change to the display settings of a sensor or attribute. Omitted fields are unchanged. */
export type DisplaySettingsChange = Partial<AttributeDisplaySettings & { readonly isHidden: boolean }>;

/** An object that has display settings. */
interface Named {
	readonly id: string;
	given: DisplaySettings | null;
	readonly sensor: { reloadUnits(): void } | null;
}

const NOTHING: AttributeDisplaySettings & { isHidden: boolean } = {
	name: null,
	unit: null,
	type: null,
	min: null,
	max: null,
	color: null,
	isHidden: false,
};

const COLUMNS = {
	name: "name",
	unit: "unit",
	type: "attribute_type",
	min: "min_value",
	max: "max_value",
	color: "color",
	isHidden: "is_hidden",
} as const;

/**
 * Stores user-defined display settings (names, colours, units) of sensors and attributes. They persist when a device
 * reconnects with a different name.
 *
 * Invariant: settings are written to the database before they are cached in memory.
 */
export class DisplaySettingsStore {
	readonly #database: DatabaseRef;
	readonly #given = new Map<string, DisplaySettings>();

	constructor(database: DatabaseRef) {
		this.#database = database;
	}

	/** Loads the settings of these sensors, or of all. */
	async load(sensorIds?: readonly string[]): Promise<void> {
		const rows = await this.#kysely
			.selectFrom("given_names")
			.selectAll()
			.$if(sensorIds !== undefined, (query) => query.where(sql<boolean>`sensor_id = any(${sensorIds})`))
			.execute();
		for (const id of sensorIds ?? []) this.#given.delete(id);
		for (const row of rows)
			this.#remember(row.sensor_id, row.attribute_id, {
				name: row.name,
				unit: row.unit,
				type: row.attribute_type,
				min: row.min_value,
				max: row.max_value,
				color: row.color,
				isHidden: row.is_hidden,
			});
	}

	/** Returns a sensor's display settings, also if it is not listed. */
	of(sensorId: string): DisplaySettings | undefined {
		return this.#given.get(sensorId);
	}

	/** Copies a sensor's display settings to its record. */
	apply(record: Named): void {
		record.given = this.#given.get(record.id) ?? null;
		record.sensor?.reloadUnits();
	}

	/** Drops the cached settings of a purged sensor. */
	forget(sensorId: string): void {
		this.#given.delete(sensorId);
	}

	/** Changes the settings of a sensor, or of one of its attributes if `attributeId` is not empty. */
	async update(sensorId: string, attributeId: string, change: DisplaySettingsChange): Promise<void> {
		const changed = Object.fromEntries(
			Object.entries(change).map(([field, value]) => [COLUMNS[field as keyof typeof COLUMNS], value]),
		);
		await this.#kysely
			.insertInto("given_names")
			.values({ sensor_id: sensorId, attribute_id: attributeId, is_hidden: false, ...changed })
			.onConflict((conflict) =>
				conflict.columns(["sensor_id", "attribute_id"]).doUpdateSet({ ...changed, updated_at: new Date() }),
			)
			.execute();
		const given = this.#given.get(sensorId);
		const before = attributeId === "" ? given : given?.attributes.get(attributeId);
		this.#remember(sensorId, attributeId, { ...NOTHING, ...before, ...change });
	}

	/** Sets the chart axis of an attribute, unless it has display settings already. */
	async setInitialRange(sensorId: string, attributeId: string, { max, min }: AxisRange): Promise<void> {
		await this.#kysely
			.insertInto("given_names")
			.values({
				sensor_id: sensorId,
				attribute_id: attributeId,
				is_hidden: false,
				min_value: min,
				max_value: max,
			})
			.onConflict((conflict) => conflict.columns(["sensor_id", "attribute_id"]).doNothing())
			.execute();
		await this.load([sensorId]);
	}

	#remember(sensorId: string, attributeId: string, now: typeof NOTHING): void {
		const { attributes = new Map<string, AttributeDisplaySettings>(), ...sensor } =
			this.#given.get(sensorId) ?? {};
		const { color, isHidden, max, min, name, type, unit } = now;
		if (attributeId === "") this.#given.set(sensorId, { name, color, isHidden, attributes });
		else
			this.#given.set(sensorId, {
				...NOTHING,
				...sensor,
				attributes: new Map(attributes).set(attributeId, { name, unit, type, min, max, color }),
			});
	}

	get #kysely() {
		return this.#database.get().kysely;
	}
}
