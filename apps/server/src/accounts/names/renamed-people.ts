import { isDeepStrictEqual } from "node:util";
import { ListenerSet } from "@sensocto/protocol";
import type { Worker } from "@sensocto/supervision";
import { sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { onlyUuids } from "../../infrastructure/database/uuid-v7.ts";
import { SerialQueue } from "../../infrastructure/serial-queue.ts";
import { followOwner, type RenamedPerson } from "./device-name.ts";

/**
 * The users and guests who have changed their name.
 *
 * An open connection or a phone can know a former name for hours. The former names therefore stay stored, to recognise
 * such a copy when it comes back. No one is shown them.
 */
export class RenamedPeople implements Worker {
	/** Called on every node when a person's name has changed. */
	readonly listeners = new ListenerSet<[person: RenamedPerson]>();
	readonly #database: DatabaseRef;
	readonly #people = new Map<string, RenamedPerson>();
	/** Keeps a slow read from bringing back an older name. */
	readonly #queue = new SerialQueue();

	constructor(database: DatabaseRef) {
		this.#database = database;
	}

	start(): Promise<void> {
		return this.load();
	}

	/** Returns undefined for a person who has had only one name. */
	find(id: string): RenamedPerson | undefined {
		return this.#people.get(id);
	}

	/** Returns the name that a device reports, with the current name of its owner. */
	deviceName(ownerId: string | undefined, reported: string): string {
		const owner = ownerId === undefined ? undefined : this.find(ownerId);
		return owner === undefined ? reported : followOwner(reported, owner);
	}

	/** Loads these people, or all. @throws SensoctoError `storage_unavailable` */
	load(ids?: readonly string[]): Promise<void> {
		const isUser = ids === undefined ? sql`true` : sql`id = any(${onlyUuids(ids)}::uuid[])`;
		const isGuest = ids === undefined ? sql`true` : sql`id = any(${ids})`;
		return this.#queue.run(async () => {
			const { rows } = await sql<RenamedPerson>`
				select id::text, name, former_names as "formerNames" from users where former_names <> '{}' and ${isUser}
				union all select id, name, former_names from guests where former_names <> '{}' and ${isGuest}`.execute(
				this.#database.get().kysely,
			);
			for (const person of rows) {
				if (isDeepStrictEqual(person, this.find(person.id))) continue;
				this.#people.set(person.id, person);
				this.listeners.emit(person);
			}
		});
	}

	/** Drops a person who no longer exists. */
	forget(id: string): void {
		this.#people.delete(id);
	}
}
