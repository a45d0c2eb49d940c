import { readAttributeName } from "@sensocto/protocol";
import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";
import { type ChangedSignal, suspendLimits } from "../../upgrades/suspend-limits.ts";

interface Column {
	type?: string;
	unit?: string | null;
	factor?: number;
	offset?: number;
}

interface SensorRow {
	readonly sensor_id: string;
	readonly recipe: { columns?: Record<string, Column>; assumed_units?: Record<string, boolean> };
	/** The owner's units by attribute ID. */
	readonly chosen: Record<string, string | undefined>;
}

/** The fields of Home Assistant's lines that got a default unit up to 1.5, although a neighbour states theirs. */
const ENTITY_FIELDS = ["temperature", "pressure", "wind_speed"];

const idOf = (field: string): string => readAttributeName(field)?.id ?? field;

/**
 * Writes down what 1.7 guessed about units, now that a number is stored as it was sent.
 *
 * 1. A percentage that may rely on the rescaling of fractions is marked. Its next number decides.
 * 2. The owner's correction of an assumed unit becomes the unit of the recipe's column, so a stated unit is converted to it.
 * 3. The alarm limits of signals whose values may change are suspended.
 */
export const statedUnitsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`alter table sensor_attributes add column may_be_fraction boolean not null default false`.execute(
			db,
		);
		await sql`
			update sensor_attributes set may_be_fraction = true
			where attribute_type in ('battery', 'humidity', 'signal_quality', 'spo2') and unit = '%' and provenance = 'real'
		`.execute(db);
		const { rows } = await sql<SensorRow>`
			select sensor_id, recipe, coalesce((
				select jsonb_object_agg(attribute_id, unit) from given_names g where g.sensor_id = r.sensor_id and unit is not null
			), '{}') as chosen
			from sensor_recipes r`.execute(db);
		const corrected = Object.fromEntries(
			rows.filter(adoptCorrections).map((row) => [row.sensor_id, row.recipe]),
		);
		await sql`
			update sensor_recipes set recipe = value from jsonb_each(${JSON.stringify(corrected)}::jsonb) where sensor_id = key
		`.execute(db);
		await suspendLimits(db, "unit_now_stated", rows.flatMap(mislabelledEntities));
		await suspendLimits(db, "battery_not_split", rows.flatMap(splitBatteries));
	},
};

/** Changes the row's recipe in place. Returns whether it has changed. */
function adoptCorrections({ chosen, recipe: { assumed_units = {}, columns = {} } }: SensorRow): boolean {
	let hasChanged = false;
	for (const [field, column] of Object.entries(columns)) {
		const unit = chosen[idOf(field)];
		const isOpen = column.unit === undefined && (column.factor ?? column.offset) === undefined;
		if (assumed_units[field] !== true || typeof unit !== "string" || !isOpen) continue;
		column.unit = unit;
		hasChanged = true;
	}
	return hasChanged;
}

/** Returns the signals that were stored as sent under a default unit, and are converted from the stated one from now on. */
function mislabelledEntities({ chosen, recipe: { columns = {} }, sensor_id }: SensorRow): ChangedSignal[] {
	return ENTITY_FIELDS.filter((field) => {
		const column = columns[field];
		const isAssumed = column !== undefined && (column.type ?? column.unit ?? chosen[field]) === undefined;
		return isAssumed && columns[`${field}_unit_str`] !== undefined;
	}).map((attributeId) => ({ sensorId: sensor_id, attributeId }));
}

/** Returns the signals between which the numbers of one field were divided by their size. */
function splitBatteries({ recipe: { columns = {} }, sensor_id }: SensorRow): ChangedSignal[] {
	return Object.keys(columns)
		.filter((field) => /(?:^|_)battery$/i.test(field))
		.filter((field) => `${field}_volts` in columns && columns[`${field}_volts`]?.unit === undefined)
		.flatMap((field) => [field, `${field}_volts`])
		.map((field) => ({ sensorId: sensor_id, attributeId: idOf(field) }));
}
