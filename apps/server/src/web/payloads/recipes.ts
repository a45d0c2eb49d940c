import type { StoredRecipe } from "@sensocto/formats/messages";
import { RECIPE_LIMITS } from "@sensocto/protocol/schemas";
import { sql } from "kysely";
import type { Logger } from "pino";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { UpgradeGate } from "../../infrastructure/database/upgrade-gate.ts";
import { PendingWrites, type Unstored } from "../../infrastructure/pending-writes.ts";
import { fromPreviousRecipe, toPreviousRecipe } from "../../infrastructure/upgrades/previous-recipes.ts";
import { fromPreviousUnits, toPreviousUnits } from "../../infrastructure/upgrades/previous-units.ts";

/** Returns a recipe with the columns of `addition` that it lacks. */
export function extended(recipe: StoredRecipe | undefined, addition: StoredRecipe): StoredRecipe {
	const columns = new Map(Object.entries(recipe?.columns ?? {}));
	for (const [field, column] of Object.entries(addition.columns ?? {}))
		if (!columns.has(field) && columns.size < RECIPE_LIMITS.columns) columns.set(field, column);
	const series = recipe?.series ?? addition.series;
	const facts = {
		...(series && { series }),
		...(addition.sources && { sources: { ...addition.sources, ...recipe?.sources } }),
		...(addition.successors && { successors: { ...addition.successors, ...recipe?.successors } }),
	};
	return { ...(recipe ?? addition), ...facts, columns: Object.fromEntries(columns) };
}

const MERGE_FACTS = sql`sources = excluded.sources || stored.sources, successors = excluded.successors || stored.successors`;

/** Returns the facts of a row that are not empty. */
const factsIn = (facts: Pick<StoredRecipe, "chosen" | "sources" | "successors">): typeof facts =>
	Object.fromEntries(Object.entries(facts).filter(([, value]) => Object.keys(value).length > 0));

/**
 * The recipes of all sensors.
 *
 * 1. An owner's change is stored before it takes effect.
 * 2. An addition from a message takes effect immediately and is stored later, so ingestion never waits for the database.
 * 3. An addition never replaces a stored setting, whichever node has written it.
 */
export class Recipes {
	/** The additions that are not stored yet, by sensor id. */
	readonly unsaved: PendingWrites<string, StoredRecipe>;
	readonly #database: DatabaseRef;
	readonly #gate: Pick<UpgradeGate, "isOpen">;
	readonly #exists: (sensorId: string) => boolean;
	readonly #bySensor = new Map<string, StoredRecipe>();

	constructor(
		database: DatabaseRef,
		gate: Pick<UpgradeGate, "isOpen">,
		log: Logger,
		exists: (sensorId: string) => boolean,
	) {
		this.#database = database;
		this.#gate = gate;
		this.#exists = exists;
		this.unsaved = new PendingWrites({ name: "Sensor recipes", log, write: (batch) => this.#write(batch) });
	}

	get(sensorId: string): StoredRecipe | undefined {
		return this.#bySensor.get(sensorId);
	}

	/** Adds the parts that a message has suggested. */
	extend(sensorId: string, addition: StoredRecipe): void {
		this.#bySensor.set(sensorId, extended(this.get(sensorId), addition));
		this.unsaved.mark(sensorId, extended(this.unsaved.get(sensorId), addition));
	}

	/** Replaces a sensor's recipe. */
	async replace(sensorId: string, recipe: StoredRecipe): Promise<void> {
		const { chosen = [], sources = {}, successors = {}, ...parts } = recipe;
		const { isOpen } = this.#gate;
		const row = toPreviousRecipe(isOpen ? parts : toPreviousUnits(parts), isOpen);
		const values = [row, sources, successors, chosen].map((value) => JSON.stringify(value));
		await sql`insert into sensor_recipes as stored (sensor_id, recipe, sources, successors, chosen) values (${sensorId}, ${sql.join(values)})
			on conflict (sensor_id) do update set recipe = excluded.recipe, chosen = excluded.chosen, ${MERGE_FACTS}`.execute(
			this.#kysely,
		);
		this.unsaved.delete(sensorId);
		this.#bySensor.set(sensorId, {
			...fromPreviousUnits(fromPreviousRecipe(row)),
			...factsIn({ chosen, sources, successors }),
		});
	}

	/** Drops the recipe of a sensor that no longer exists. Erasure deletes its row. */
	forget(sensorId: string): void {
		this.#bySensor.delete(sensorId);
		this.unsaved.delete(sensorId);
	}

	/** Loads the recipes of these sensors, or of all. */
	async load(sensorIds?: readonly string[]): Promise<void> {
		const all = this.#kysely
			.selectFrom("sensor_recipes")
			.select(["sensor_id", "recipe", "chosen", "sources", "successors"]);
		const rows = await (sensorIds === undefined
			? all
			: all.where(sql<boolean>`sensor_id = any(${sensorIds})`)
		).execute();
		for (const id of sensorIds ?? []) if (!this.unsaved.has(id)) this.#bySensor.delete(id);
		for (const { chosen, recipe: row, sensor_id, sources, successors } of rows) {
			const facts = factsIn({ chosen, sources, successors });
			const recipe = { ...fromPreviousUnits(fromPreviousRecipe(row)), ...facts };
			const unsaved = this.unsaved.get(sensor_id);
			this.#bySensor.set(sensor_id, unsaved === undefined ? recipe : extended(recipe, unsaved));
		}
	}

	/** Writes additions. Each remains unsaved until its sensor has a row, or no longer exists. */
	async #write(batch: ReadonlyMap<string, StoredRecipe>): Promise<Unstored<string>> {
		for (const id of batch.keys()) if (!this.#exists(id)) this.forget(id);
		const additions = Object.fromEntries([...batch].filter(([id]) => this.unsaved.has(id)));
		const { rows } = await sql<{ sensor_id: string }>`
			insert into sensor_recipes as stored (sensor_id, recipe, sources, successors)
			select key, value - '{chosen,sources,successors}'::text[], coalesce(value -> 'sources', '{}'), coalesce(value -> 'successors', '{}')
			from jsonb_each(${JSON.stringify(additions)}::jsonb)
			where exists (select from sensors where external_id = key)
			on conflict (sensor_id) do update set ${MERGE_FACTS}, recipe = jsonb_set(
				jsonb_strip_nulls(jsonb_build_object('series', excluded.recipe -> 'series')) || stored.recipe,
				'{columns}', (excluded.recipe -> 'columns') || coalesce(stored.recipe -> 'columns', '{}')
			)
			returning sensor_id`.execute(this.#kysely);
		const stored = new Set(rows.map(({ sensor_id }) => sensor_id));
		return { postponed: [...batch.keys()].filter((id) => !stored.has(id)) };
	}

	get #kysely() {
		return this.#database.get().kysely;
	}
}
