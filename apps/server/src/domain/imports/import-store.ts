import type { Recipe } from "@sensocto/formats";
import { type Selectable, sql } from "kysely";
import type pg from "pg";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { ImportedFile, ImportedSensor, ImportProblem, ImportsTable } from "./tables.ts";

/** A completed import. */
export interface StoredImport {
	readonly id: string;
	/** Id of the user, or empty if the caller was not a person. */
	readonly owner: string;
	readonly files: readonly ImportedFile[];
	readonly sensors: readonly ImportedSensor[];
	readonly samples: number;
	/** Number of stored samples that it has given other values. */
	readonly replaced: number;
	readonly problems: readonly ImportProblem[];
	readonly recipe: Recipe | null;
	readonly createdAt: Date;
}

/** Conditions for a list of imports. */
export interface ImportFilter {
	readonly sensor?: string | undefined;
	readonly recipe_key?: string | undefined;
}

/** Maximum length of a list of imports. */
export const MAX_LISTED = 20;

const importOf = (row: Selectable<ImportsTable>): StoredImport => ({
	...row,
	samples: Number(row.samples),
	replaced: Number(row.replaced),
	createdAt: row.created_at,
});

/** Stores completed imports and the fingerprints of their recordings. */
export class ImportStore {
	readonly #database: DatabaseRef;

	constructor(database: DatabaseRef) {
		this.#database = database;
	}

	async find(id: string): Promise<StoredImport | undefined> {
		const row = await this.#database
			.get()
			.kysely.selectFrom("imports")
			.selectAll()
			.where("id", "=", id)
			.executeTakeFirst();
		return row && importOf(row);
	}

	/** Returns a user's latest imports, newest first. Null stands for all users. */
	async list(owner: string | null, { recipe_key: key, sensor }: ImportFilter): Promise<StoredImport[]> {
		let query = this.#database
			.get()
			.kysely.selectFrom("imports")
			.selectAll()
			.where(sql<boolean>`sensors <> '[]'`);
		if (owner !== null) query = query.where("owner", "=", owner);
		if (key !== undefined) query = query.where("recipe_key", "=", key);
		if (sensor !== undefined)
			query = query.where(sql<boolean>`sensors @> ${JSON.stringify([{ sensor_id: sensor }])}::jsonb`);
		const rows = await query.orderBy("created_at", "desc").limit(MAX_LISTED).execute();
		return rows.map(importOf);
	}

	/**
	 * Returns this user's earlier import of a recording, if at least one of its sensors still exists. An import that a later
	 * one has overwritten does not count, so that its values can return, unless its samples have been edited too.
	 */
	async findRecording(owner: string, fingerprint: string): Promise<StoredImport | undefined> {
		const { rows } = await this.#database.get().pool.query<{ import_id: string }>(
			`select r.import_id from imported_recordings r join imports i on i.id = r.import_id
			where r.owner = $1 and r.fingerprint = $2 and exists (
				select from jsonb_array_elements(i.sensors) e join sensors s on s.external_id = e->>'sensor_id'
				where s.removed_at is null)`,
			[owner, fingerprint],
		);
		const earlier = rows[0] && (await this.find(rows[0].import_id));
		const mayReturn = earlier && (await this.#isOverwritten(earlier)) && !(await this.isEdited(earlier));
		return mayReturn ? undefined : earlier;
	}

	async #isOverwritten({ createdAt, id, sensors }: StoredImport): Promise<boolean> {
		const { rows } = await this.#database.get().pool.query(
			`select from jsonb_to_recordset($1) as s (sensor_id text, "from" timestamptz, "to" timestamptz)
			join imports i on i.sensors @> jsonb_build_array(jsonb_build_object('sensor_id', s.sensor_id))
			cross join jsonb_to_recordset(i.sensors) as later (sensor_id text, "from" timestamptz, "to" timestamptz)
			where (i.created_at, i.id) > ($2, $3) and i.replaced > 0
				and later.sensor_id = s.sensor_id and later."from" <= s."to" and later."to" >= s."from"
			limit 1`,
			[JSON.stringify(sensors), createdAt, id],
		);
		return rows.length > 0;
	}

	/** Whether samples in the times of an import have been deleted or repaired since, and that was not undone. */
	async isEdited({ createdAt, sensors }: StoredImport): Promise<boolean> {
		const { rows } = await this.#database.get().pool.query(
			`select from jsonb_to_recordset($1) as s (sensor_id text, attributes jsonb, "from" timestamptz, "to" timestamptz)
			join sample_edits e on e.sensor_id = s.sensor_id and e.from_at <= s."to" and e.to_at >= s."from"
			where e.created_at >= $2 and e.undone_at is null and (e.attribute_id is null or s.attributes ? e.attribute_id)
			limit 1`,
			[JSON.stringify(sensors), createdAt],
		);
		return rows.length > 0;
	}

	/** Returns the ids of the other sensors that came from the same imported file. The caller must check permissions. */
	async sensorsOfSameFile(sensorId: string): Promise<string[]> {
		const { rows } = await this.#database.get().pool.query<{ id: string }>(
			`select distinct other.external_id as id
			from imports i, jsonb_array_elements(i.sensors) e, sensors own, sensors other
			where i.sensors @> jsonb_build_array(jsonb_build_object('sensor_id', $1::text))
				and own.external_id = $1 and other.external_id = e->>'sensor_id' and other.external_id <> $1
				and split_part(other.source, '); ', 1) = split_part(own.source, '); ', 1)`,
			[sensorId],
		);
		return rows.map(({ id }) => id);
	}

	/** Records an import in the transaction that stores its samples. */
	async add(
		client: pg.ClientBase,
		done: StoredImport,
		fingerprints: readonly string[],
		recipeKey: string | undefined,
	): Promise<void> {
		await client.query(
			`insert into imports (id, owner, files, sensors, samples, problems, created_at, recipe, recipe_key, replaced)
			values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)`,
			[
				done.id,
				done.owner,
				JSON.stringify(done.files),
				JSON.stringify(done.sensors),
				done.samples,
				JSON.stringify(done.problems),
				done.createdAt,
				done.recipe && JSON.stringify(done.recipe),
				done.recipe && recipeKey,
				done.replaced,
			],
		);
		await client.query(
			`insert into imported_recordings (owner, fingerprint, import_id) select $1, unnest($2::text[]), $3
			on conflict (owner, fingerprint) do update set import_id = excluded.import_id`,
			[done.owner, fingerprints, done.id],
		);
	}
}
