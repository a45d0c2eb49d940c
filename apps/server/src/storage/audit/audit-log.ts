import type { Clock } from "@sensocto/supervision";
import { sql } from "kysely";
import type { Logger } from "pino";
import type { DatabaseAccess } from "../../infrastructure/database/database.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { type Identity, personOf } from "../../policy/identity.ts";

/** Something that somebody did. */
export interface Deed {
	/** In plain words: "change", "remove samples". */
	readonly action: string;
	/** Table of what it was done to, and what tells it apart there. */
	readonly entity: string;
	readonly entityId: string | null;
	readonly changes?: unknown;
}

/** A deed as it is read back. */
export interface AuditEntry {
	readonly at: Date;
	readonly actor: string;
	readonly action: string;
	readonly changes: object;
}

/** Changes longer than this as JSON are left out; who wants to know them has the row. */
const MOST_CHANGES = 4_096;

const DELETED_USER = "deleted user";

/** Who changed what. */
export class AuditLog {
	readonly #clock: Clock;
	readonly #database: { get(): DatabaseAccess };
	readonly #log: Logger;

	constructor({ clock, log }: { clock: Clock; log: Logger }, database: { get(): DatabaseAccess }) {
		this.#clock = clock;
		this.#database = database;
		this.#log = log;
	}

	/** Notes a deed that is done; nobody waits for that. */
	note(who: Identity, { action, changes, entity, entityId }: Deed): void {
		const json = JSON.stringify(changes ?? {});
		const now = this.#clock.now();
		const accountId = who.kind === "user" || who.kind === "token" ? (personOf(who)?.id ?? null) : null;
		// The account may no longer exist: its deletion is logged afterwards.
		const actorId = sql<string | null>`(select id from users where id = ${accountId}::uuid)`;
		const row = {
			id: uuidV7(now),
			at: new Date(now),
			actor_id: actorId,
			actor:
				accountId === null
					? nameOf(who)
					: sql<string>`case when ${actorId} is null then ${DELETED_USER} else ${nameOf(who)} end`,
			action,
			entity,
			entity_id: entityId,
			changes: json.length > MOST_CHANGES ? "{}" : json,
		};
		Promise.resolve()
			.then(() => this.#database.get().kysely.insertInto("audit_log").values(row).execute())
			.catch((error: unknown) => this.#log.warn({ err: error, action, entity }, "a change was not noted"));
	}

	/** Removes a user's name and the details of their actions. The actions and their times remain. */
	async eraseUser(userId: string): Promise<void> {
		const { kysely } = this.#database.get();
		await sql`update audit_log set actor = ${DELETED_USER}, changes = '{}' where actor_id = ${userId}`.execute(
			kysely,
		);
		await this.#eraseChanges("users", userId);
	}

	/** Removes the details, such as names, from the entries about a sensor. */
	eraseSensor(sensorId: string): Promise<void> {
		return this.#eraseChanges("sensors", sensorId);
	}

	async #eraseChanges(entity: string, id: string): Promise<void> {
		await sql`update audit_log set changes = '{}' where entity = ${entity} and entity_id = ${id}`.execute(
			this.#database.get().kysely,
		);
	}

	/** What was done to one thing, the latest first. */
	async of(entity: string, entityId: string, limit = 50): Promise<AuditEntry[]> {
		return this.#database
			.get()
			.kysely.selectFrom("audit_log")
			.select(["at", "actor", "action", "changes"])
			.where("entity", "=", entity)
			.where("entity_id", "=", entityId)
			.orderBy("at", "desc")
			.limit(limit)
			.execute();
	}
}

function nameOf(who: Identity): string {
	switch (who.kind) {
		case "user":
		case "guest":
			return who.name;
		case "token":
			return `token ${who.name}`;
		case "open":
			return "this machine";
		default:
			return who.kind;
	}
}
