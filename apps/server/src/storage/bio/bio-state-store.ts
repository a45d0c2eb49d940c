import { sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";

/** Persistent storage for a module's learned state: one string per subject, e.g. per sensor id. */
export interface BioStates {
	/** Returns all stored states of the module. */
	load(module: string): Promise<Map<string, string>>;
	/** Replaces the states of these subjects. An empty string deletes a subject's state. */
	save(module: string, states: ReadonlyMap<string, string>): Promise<void>;
}

/** Maximum number of rows per statement. */
const BATCH = 500;

/** Stores the learned state of the biomimetic modules in the database. */
export class BioStateStore implements BioStates {
	readonly #database: DatabaseRef;

	constructor(database: DatabaseRef) {
		this.#database = database;
	}

	async load(module: string): Promise<Map<string, string>> {
		const rows = await this.#database
			.get()
			.kysely.selectFrom("bio_states")
			.select(["subject", "state"])
			.where("module", "=", module)
			.execute();
		return new Map(rows.map(({ subject, state }) => [subject, state]));
	}

	async save(module: string, states: ReadonlyMap<string, string>): Promise<void> {
		const forgotten = Array.from(states).flatMap(([subject, state]) => (state === "" ? [subject] : []));
		for (let start = 0; start < forgotten.length; start += BATCH) {
			await this.#database
				.get()
				.kysely.deleteFrom("bio_states")
				.where("module", "=", module)
				.where("subject", "in", forgotten.slice(start, start + BATCH))
				.execute();
		}
		const rows = Array.from(states, ([subject, state]) => ({ module, subject, state })).filter(
			({ state }) => state !== "",
		);
		for (let start = 0; start < rows.length; start += BATCH) {
			await this.#database
				.get()
				.kysely.insertInto("bio_states")
				.values(rows.slice(start, start + BATCH))
				.onConflict((conflict) =>
					conflict.columns(["module", "subject"]).doUpdateSet((row) => ({
						state: row.ref("excluded.state"),
						updated_at: sql<Date>`now()`,
					})),
				)
				.execute();
		}
	}
}
