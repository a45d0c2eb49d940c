import { isDeepStrictEqual } from "node:util";
import { ListenerSet, phrase, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { type Kysely, type Selectable, sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { withinLimits } from "../../infrastructure/database/row-limits.ts";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { SetIndex } from "../../infrastructure/set-index.ts";
import { applyErasureRules } from "../../storage/erasure/erasure-rules.ts";
import { checkLiveWork, FORMULA_QUOTA } from "./formula-quota.ts";
import { type Draft, inputSensorIds, type SavedFormula } from "./saved-formula.ts";
import type { FormulasTable } from "./tables.ts";

type Row = Selectable<FormulasTable>;

const SENSOR_PREFIX = "formula:";

/** The formulas of all users. A change is stored before it applies in memory. */
export class FormulaStore {
	/** Called with a formula that was added or changed. */
	readonly savedListeners = new ListenerSet<[formula: SavedFormula]>();
	readonly deletedListeners = new ListenerSet<[formula: SavedFormula]>();
	readonly #bySensor = new Map<string, SavedFormula>();
	readonly #byOwner = new SetIndex<string, SavedFormula>();
	readonly #byInput = new SetIndex<string, SavedFormula>();
	readonly #database: DatabaseRef;
	readonly #clock: Clock;

	constructor(database: DatabaseRef, clock: Clock) {
		this.#database = database;
		this.#clock = clock;
	}

	/** Loads all formulas. */
	async load(): Promise<void> {
		for (const row of await this.#kysely.selectFrom("formulas").selectAll().orderBy("id").execute())
			this.#set(formulaOf(row));
	}

	/** Reloads formulas that any node has changed. */
	async reload(ids: readonly string[]): Promise<void> {
		const before = new Map(ids.map((id) => [id, this.find(id)]));
		const query = this.#kysely.selectFrom("formulas").selectAll();
		const rows = await query.where(sql<boolean>`id = any(${ids}::uuid[])`).execute();
		const stored = new Map(rows.map((row) => [row.id, row]));
		for (const [id, known] of before) {
			// This node has changed the formula during the query, which triggers another reload.
			if (known !== this.find(id)) continue;
			const row = stored.get(id);
			if (row !== undefined) this.#set(formulaOf(row));
			else if (known !== undefined) this.#delete(known);
		}
	}

	all(): Iterable<SavedFormula> {
		return this.#bySensor.values();
	}

	find(id: string): SavedFormula | undefined {
		return this.#bySensor.get(SENSOR_PREFIX + id);
	}

	/** Returns the formula whose results a sensor has. */
	ofSensor(sensorId: string): SavedFormula | undefined {
		return this.#bySensor.get(sensorId);
	}

	/** Returns a user's formulas, oldest first. */
	of(owner: string): SavedFormula[] {
		return [...this.#byOwner.get(owner)].sort((a, b) => a.id.localeCompare(b.id));
	}

	/** Returns the formulas that have an input from a sensor. */
	reading(sensorId: string): SavedFormula[] {
		return [...this.#byInput.get(sensorId)];
	}

	/** @throws SensoctoError `too_many_formulas` */
	add(owner: string, draft: Draft): Promise<SavedFormula> {
		const values = { id: uuidV7(this.#clock.now()), owner_id: owner, ...columnsOf(draft) };
		return this.#write(owner, (db) =>
			db.insertInto("formulas").values(values).returningAll().executeTakeFirstOrThrow(),
		);
	}

	/** @throws SensoctoError `formula_not_found`, `too_many_formulas` */
	replace({ id, owner }: SavedFormula, draft: Draft): Promise<SavedFormula> {
		return this.#write(owner, (db) =>
			db
				.updateTable("formulas")
				.set({ ...columnsOf(draft), updated_at: new Date(this.#clock.now()) })
				.where("id", "=", id)
				.returningAll()
				.executeTakeFirstOrThrow(() => new SensoctoError("formula_not_found", { id })),
		);
	}

	/** Stores the updated proposals of inputs, unless the formula has changed meanwhile. @throws SensoctoError `too_many_formulas` */
	async follow(formula: SavedFormula, inputs: SavedFormula["inputs"]): Promise<void> {
		const isUnchanged = sql<boolean>`inputs = ${JSON.stringify(formula.inputs)}::jsonb and expression = ${formula.expression}`;
		await this.#write(formula.owner, (db) =>
			db
				.updateTable("formulas")
				.set({ inputs: sql`case when ${isUnchanged} then ${JSON.stringify(inputs)}::jsonb else inputs end` })
				.where("id", "=", formula.id)
				.returningAll()
				.executeTakeFirstOrThrow(() => new SensoctoError("formula_not_found", { id: formula.id })),
		);
	}

	/** Deletes a formula, and the rows that refer to its sensor. */
	async remove({ id, sensorId }: SavedFormula): Promise<void> {
		await applyErasureRules(this.#database.get().pool, "sensor", [sensorId]);
		await this.#kysely.deleteFrom("formulas").where("id", "=", id).execute();
		const known = this.find(id);
		if (known !== undefined) this.#delete(known);
	}

	/** Detaches the inputs from a purged sensor, as the erasure rule has done in the database. */
	forget(sensorId: string): void {
		const detached = { sensorId: "", attributeId: "", field: null, unit: null };
		for (const formula of this.reading(sensorId)) {
			const inputs = formula.inputs.map((each) =>
				each.sensorId === sensorId ? { ...each, ...detached } : each,
			);
			this.#set({ ...formula, inputs });
		}
	}

	/** Drops the formulas of a deleted account from memory. Their rows were deleted with the account. */
	release(owner: string): void {
		for (const formula of this.of(owner)) this.#delete(formula);
	}

	async #write(owner: string, write: (db: Kysely<Schema>) => Promise<Row>): Promise<SavedFormula> {
		const limit = {
			rows: sql`formulas where owner_id = ${owner}`,
			max: FORMULA_QUOTA.formulas,
			error: () =>
				new SensoctoError("too_many_formulas", { limit: FORMULA_QUOTA.formulas, of: phrase`formulas` }),
		};
		const row = await withinLimits(this.#kysely, [limit], async (transaction) => {
			const written = await write(transaction);
			const all = await transaction
				.selectFrom("formulas")
				.selectAll()
				.where("owner_id", "=", owner)
				.execute();
			checkLiveWork(all.map((each) => this.#knownOr(formulaOf(each))));
			return written;
		});
		return this.#set(formulaOf(row));
	}

	/** An unchanged formula keeps its object, and with it its compiled form and its running evaluation. */
	#knownOr(formula: SavedFormula): SavedFormula {
		const known = this.#bySensor.get(formula.sensorId);
		return isDeepStrictEqual(known, formula) ? known! : formula;
	}

	#set(formula: SavedFormula): SavedFormula {
		const known = this.#bySensor.get(formula.sensorId);
		if (this.#knownOr(formula) === known) return known;
		if (known !== undefined) this.#index(known, false);
		this.#bySensor.set(formula.sensorId, formula);
		this.#index(formula, true);
		this.savedListeners.emit(formula);
		return formula;
	}

	#delete(formula: SavedFormula): void {
		this.#bySensor.delete(formula.sensorId);
		this.#index(formula, false);
		this.deletedListeners.emit(formula);
	}

	#index(formula: SavedFormula, isIncluded: boolean): void {
		this.#byOwner.set(formula.owner, formula, isIncluded);
		for (const sensorId of inputSensorIds(formula)) this.#byInput.set(sensorId, formula, isIncluded);
	}

	get #kysely(): Kysely<Schema> {
		return this.#database.get().kysely;
	}
}

function formulaOf(row: Row): SavedFormula {
	return {
		id: row.id,
		sensorId: SENSOR_PREFIX + row.id,
		owner: row.owner_id,
		name: row.name,
		expression: row.expression,
		unit: row.unit,
		everyMs: row.every_ms,
		inputs: row.inputs,
		createdAt: row.created_at,
		updatedAt: row.updated_at,
	};
}

function columnsOf({ everyMs, expression, inputs, name, unit }: Draft) {
	return { name, expression, unit, every_ms: everyMs, inputs: JSON.stringify(inputs) };
}
