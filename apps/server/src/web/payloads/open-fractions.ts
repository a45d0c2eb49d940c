import { columnOf, type Recipe } from "@sensocto/formats";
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

/** A fraction can overshoot 1, as a humidity does in fog. */
const MAX_FRACTION = 2;

/** Dependencies of {@link OpenFractions}. */
export interface OpenFractionsContext {
	readonly database: DatabaseRef;
	readonly recipes: Pick<Recipes, "get" | "replace">;
	readonly retries: Pick<Retries, "run">;
}

interface OpenSignal {
	/** The level that is assumed if the latest sample is unknown, and the device sends 1. An SpO₂ is never 1 %. */
	readonly usualLevel: number;
	/** The decision that the recipe does not have yet. */
	pending?: "fraction" | "percentage" | undefined;
	/** Resolves when the earlier decisions are stored. */
	stored?: Promise<unknown>;
}

/**
 * Finishes the migration of percentages whose stored samples may have been sent as fractions, such as an SpO₂ of 0.97. The
 * samples do not show that, so a signal's next number decides. A fraction becomes the unit of the recipe's column, and the
 * first percentage closes the signal for good.
 */
export class OpenFractions {
	readonly #context: OpenFractionsContext;
	/** By sensor and attribute ID. */
	readonly #signals = new Map<string, Map<string, OpenSignal>>();

	constructor(context: OpenFractionsContext) {
		this.#context = context;
	}

	async load(): Promise<void> {
		const { rows } = await sql<{ external_id: string; attribute_id: string; attribute_type: string }>`
			select s.external_id, a.attribute_id, a.attribute_type from sensor_attributes a join sensors s on s.id = a.sensor_id
			where a.may_be_fraction`.execute(this.#context.database.get().kysely);
		for (const { attribute_id, attribute_type, external_id } of rows)
			getOrInsert(this.#signals, external_id, () => new Map()).set(attribute_id, {
				usualLevel: attribute_type === "spo2" ? 100 : 1,
			});
	}

	/** Drops the signals of a deleted sensor, so that a new one with its ID does not inherit them. */
	forget(sensorId: string): void {
		this.#signals.delete(sensorId);
	}

	/** Returns what the recipe specifies about the unit of a signal's numbers. */
	unitsOf(record: SensorRecord, attributeId: string): UnitSettings {
		const recipe = this.#context.recipes.get(record.id);
		const inRecipe = unitInRecipe(recipe, attributeId);
		if (!this.#signals.get(record.id)?.has(attributeId)) return { inRecipe };
		const isChosen = recipe?.chosen?.includes(`columns.${fieldOf(recipe, attributeId)}.unit`);
		if (isChosen || (inRecipe ?? FRACTION) !== FRACTION) return { inRecipe };
		return {
			settle: (value, stated) => {
				// A message's reader passes the recipe's unit on like a stated one.
				const isStated = stated !== undefined && (stated !== FRACTION || value <= MAX_FRACTION);
				return isStated ? stated : this.#settle(record, attributeId, value);
			},
		};
	}

	#settle(record: SensorRecord, attributeId: string, value: number): string | undefined {
		const signal = this.#signals.get(record.id)?.get(attributeId);
		const inRecipe = unitInRecipe(this.#context.recipes.get(record.id), attributeId);
		if (signal === undefined) return inRecipe;
		if (signal.pending === "percentage" || !(value > 0 && value <= 100)) return undefined;
		const hasSentFractions = signal.pending === "fraction" || inRecipe === FRACTION;
		if (hasSentFractions && value <= MAX_FRACTION) return FRACTION;
		const level = latestOf(record, attributeId)?.level;
		const last = typeof level === "number" && level > 0 ? level : undefined;
		// A full battery and an empty one both send 1, so that number decides only for itself.
		if (value === 1) return (last ?? signal.usualLevel) > 50 ? FRACTION : undefined;
		// The reading that is closer to the last sample, by their ratio, continues the signal.
		const isFraction = value < 1 && (last ?? 100) > 10 * value;
		signal.pending = isFraction ? "fraction" : "percentage";
		const name = `store the unit of ${attributeId} of sensor ${record.id}`;
		const store = () => this.#context.retries.run(name, () => this.#store(record, attributeId, isFraction));
		signal.stored = Promise.resolve(signal.stored).then(store);
		return isFraction ? FRACTION : undefined;
	}

	async #store(record: SensorRecord, attributeId: string, isFraction: boolean): Promise<void> {
		const { database, recipes } = this.#context;
		const { kysely } = database.get();
		const signals = this.#signals.get(record.id);
		const signal = signals?.get(attributeId);
		if (signal === undefined) return;
		const recipe = recipes.get(record.id) ?? { version: 1 };
		const field = fieldOf(recipe, attributeId);
		const { unit, ...rest } = columnOf(recipe, field) ?? {};
		if (unit === (isFraction ? undefined : FRACTION)) {
			const column = isFraction ? { ...rest, unit: FRACTION } : rest;
			await recipes.replace(record.id, { ...recipe, columns: { ...recipe.columns, [field]: column } });
		}
		if (isFraction) {
			await reportUpgrade(kysely, "fraction_kept", [{ sensorId: record.id, attributeId }]);
			if (signal.pending === "fraction") signal.pending = undefined;
			return;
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

const fieldOf = ({ columns = {} }: Recipe, attributeId: string): string =>
	Object.keys(columns).find((field) => readAttributeName(field)?.id === attributeId) ?? attributeId;
