import { columnOf } from "@sensocto/formats";
import { readAttributeName } from "@sensocto/protocol";
import { sql } from "kysely";
import type { UnitSettings } from "../../domain/samples/attribute.ts";
import type { SensorRecord } from "../../domain/sensor-index/sensor-record.ts";
import { latestOf } from "../../domain/thresholds/signal-level.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import type { Retries } from "../../infrastructure/retries.ts";
import { reportUpgrade } from "../../infrastructure/upgrades/report-upgrade.ts";
import { unitInRecipe } from "./recipe-units.ts";
import type { Recipes } from "./recipes.ts";

const FRACTION = "ratio";

/** Dependencies of {@link OpenFractions}. */
export interface OpenFractionsContext {
	readonly database: DatabaseRef;
	readonly recipes: Pick<Recipes, "get" | "replace">;
	readonly retries: Pick<Retries, "run">;
}

/**
 * Finishes the migration of percentages whose stored samples may have been sent as fractions, such as an SpO₂ of 0.97. The
 * samples do not show that, so a signal's next number decides, once. A fraction becomes the unit of the recipe's column.
 */
export class OpenFractions {
	readonly #context: OpenFractionsContext;
	/** By sensor and attribute ID. A signal stays here until its decision is stored. */
	readonly #signals = new Map<string, Map<string, "open" | "fraction" | "percentage">>();

	constructor(context: OpenFractionsContext) {
		this.#context = context;
	}

	async load(): Promise<void> {
		const { rows } = await sql<{ external_id: string; attribute_id: string }>`
			select s.external_id, a.attribute_id from sensor_attributes a join sensors s on s.id = a.sensor_id
			where a.may_be_fraction`.execute(this.#context.database.get().kysely);
		for (const { attribute_id, external_id } of rows)
			getOrInsert(this.#signals, external_id, () => new Map()).set(attribute_id, "open");
	}

	/** Drops the signals of a deleted sensor, so that a new one with its ID does not inherit them. */
	forget(sensorId: string): void {
		this.#signals.delete(sensorId);
	}

	/** Returns what the recipe specifies about the unit of a signal's numbers. */
	unitsOf(record: SensorRecord, attributeId: string): UnitSettings {
		const inRecipe = unitInRecipe(this.#context.recipes.get(record.id), attributeId);
		if (inRecipe !== undefined || !this.#signals.get(record.id)?.has(attributeId)) return { inRecipe };
		return { settle: (value) => this.#settle(record, attributeId, value) };
	}

	#settle(record: SensorRecord, attributeId: string, value: number): string | undefined {
		const signals = this.#signals.get(record.id);
		const state = signals?.get(attributeId);
		if (state === undefined) return unitInRecipe(this.#context.recipes.get(record.id), attributeId);
		if (state !== "open") return state === "fraction" ? FRACTION : undefined;
		if (!(value > 0)) return undefined;
		const level = latestOf(record, attributeId)?.level;
		const last = typeof level === "number" && level > 0 ? level : 100;
		// A full battery and an empty one both send 1, so that number decides only for itself.
		if (value === 1) return last > 50 ? FRACTION : undefined;
		// The reading that is closer to the last sample, by their ratio, continues the signal.
		const isFraction = value < 1 && last > 10 * value;
		signals?.set(attributeId, isFraction ? "fraction" : "percentage");
		void this.#context.retries.run(`store the unit of ${attributeId} of sensor ${record.id}`, () =>
			this.#store(record, attributeId),
		);
		return isFraction ? FRACTION : undefined;
	}

	async #store(record: SensorRecord, attributeId: string): Promise<void> {
		const { database, recipes } = this.#context;
		const { kysely } = database.get();
		const signals = this.#signals.get(record.id);
		if (signals?.get(attributeId) === "fraction") {
			const recipe = recipes.get(record.id) ?? { version: 1 };
			const fields = Object.keys(recipe.columns ?? {});
			const field = fields.find((each) => readAttributeName(each)?.id === attributeId) ?? attributeId;
			const columns = { ...recipe.columns, [field]: { unit: FRACTION, ...columnOf(recipe, field) } };
			await recipes.replace(record.id, { ...recipe, columns });
			await reportUpgrade(kysely, "fraction_kept", [{ sensorId: record.id, attributeId }]);
		}
		await sql`
			update sensor_attributes a set may_be_fraction = false from sensors s
			where s.id = a.sensor_id and s.external_id = ${record.id} and a.attribute_id = ${attributeId}`.execute(
			kysely,
		);
		signals?.delete(attributeId);
		record.sensor?.reloadUnits();
	}
}
