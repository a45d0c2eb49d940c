import { type Kysely, type Selectable, sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { type Command, type CommandEvent, type Step, step } from "./command.ts";
import type { CommandsTable } from "./tables.ts";

/** The stored commands. Each change is atomic, so that all nodes agree on the order of a command's events. */
export interface CommandStore {
	/** Ends the command that waits for the same signal, and adds this one. */
	add(command: Command): Promise<void>;
	/** Applies an event to a command. Returns undefined if there is no such command. */
	apply(id: string, event: CommandEvent): Promise<Step | undefined>;
	/** Returns the waiting commands of a sensor, or of all. */
	waiting(sensorId?: string): Promise<Command[]>;
}

/** Stores commands in PostgreSQL. */
export class CommandRows implements CommandStore {
	readonly #database: DatabaseRef;

	constructor(database: DatabaseRef) {
		this.#database = database;
	}

	async add(command: Command): Promise<void> {
		const { attributeId, control, createdAt, expiresAt, id, sensorId, value } = command;
		const insert = this.#kysely
			.insertInto("commands")
			.values({
				id,
				sensor_id: sensorId,
				attribute_id: attributeId,
				control: JSON.stringify(control),
				value: JSON.stringify(value),
				created_at: new Date(createdAt),
				expires_at: new Date(expiresAt),
				...stateOf(command),
			})
			// A unique index admits one waiting command per signal.
			.onConflict((conflict) =>
				conflict.columns(["sensor_id", "attribute_id"]).where("state", "=", sql.lit("waiting")).doNothing(),
			);
		while ((await insert.executeTakeFirst()).numInsertedOrUpdatedRows === 0n) {
			const older = (await this.waiting(sensorId)).find((each) => each.attributeId === attributeId);
			if (older !== undefined) await this.apply(older.id, { type: "newer command", now: createdAt });
		}
	}

	async apply(id: string, event: CommandEvent): Promise<Step | undefined> {
		// A command changes at most twice, which limits the repetitions.
		for (;;) {
			const row = await this.#kysely
				.selectFrom("commands")
				.selectAll()
				.where("id", "=", id)
				.executeTakeFirst();
			if (row === undefined) return undefined;
			const before = commandOf(row);
			const result = step(before, event);
			if (result.command === before || (await update(this.#kysely, before, result.command))) return result;
		}
	}

	async waiting(sensorId?: string): Promise<Command[]> {
		// A literal lets the planner use the partial index.
		const all = this.#kysely.selectFrom("commands").selectAll().where("state", "=", sql.lit("waiting"));
		const query = sensorId === undefined ? all : all.where("sensor_id", "=", sensorId);
		return (await query.orderBy("created_at").execute()).map(commandOf);
	}

	/** Deletes the commands that have ended before a time in ms. Returns their number. */
	async purge(beforeMs: number): Promise<number> {
		const { numDeletedRows } = await this.#kysely
			.deleteFrom("commands")
			.where("ended_at", "<", new Date(beforeMs))
			.executeTakeFirst();
		return Number(numDeletedRows);
	}

	get #kysely(): Kysely<Schema> {
		return this.#database.get().kysely;
	}
}

/** Returns false if another event has changed the command since it was read. */
async function update(db: Kysely<Schema>, before: Command, after: Command): Promise<boolean> {
	const { numUpdatedRows } = await db
		.updateTable("commands")
		.set(stateOf(after))
		.where("id", "=", before.id)
		.where("state", "=", before.state)
		.where("is_spent", "=", before.isSpent)
		.executeTakeFirst();
	return numUpdatedRows > 0n;
}

const stateOf = ({ endedAt, isSpent, reason, state }: Command) => ({
	state,
	reason,
	is_spent: isSpent,
	ended_at: endedAt === null ? null : new Date(endedAt),
});

const commandOf = (row: Selectable<CommandsTable>): Command => ({
	id: row.id,
	sensorId: row.sensor_id,
	attributeId: row.attribute_id,
	control: row.control,
	value: row.value,
	createdAt: row.created_at.getTime(),
	expiresAt: row.expires_at.getTime(),
	state: row.state,
	isSpent: row.is_spent,
	endedAt: row.ended_at?.getTime() ?? null,
	reason: row.reason,
});
