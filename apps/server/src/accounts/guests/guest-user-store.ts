import { SensoctoError } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import { type RawBuilder, type Selectable, sql } from "kysely";
import type { Logger } from "pino";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { PendingWrites } from "../../infrastructure/pending-writes.ts";
import { SerialQueue } from "../../infrastructure/serial-queue.ts";
import { type GuestEntry, type Guests, hashOf, newSecret } from "./guests.ts";

/** Interval for storing activity and removing expired guests, in ms. After a crash, a guest expires up to this much early. */
const ACTIVITY_MS = 60_000;

/** Maximum number of replaced secrets that are stored per guest. */
const MAX_REPLACED_KEYS = 20;

/** Dependencies of {@link GuestUserStore}. */
export interface GuestUserStoreContext {
	readonly database: DatabaseRef;
	readonly guests: Guests;
	readonly log: Logger;
	/** False with `GUESTS=off`, which signs out the stored guests. */
	readonly areGuestsAllowed: boolean;
}

/** Persists guests, so that they keep their identity, rooms and sensors across a restart. */
export class GuestUserStore implements Worker {
	/** The ids of the guests whose changes are not stored yet. */
	readonly unsaved: PendingWrites<string>;
	readonly #context: GuestUserStoreContext;
	readonly #queue = new SerialQueue();
	#activitySavedAt = 0;

	constructor(context: GuestUserStoreContext) {
		this.#context = context;
		this.unsaved = new PendingWrites({
			name: "Guests",
			log: context.log,
			write: (batch) => this.#queue.run(() => this.#write([...batch.keys()])),
		});
		context.guests.onChanged = (id) => this.unsaved.mark(id);
	}

	async start(scope: Scope): Promise<void> {
		const { areGuestsAllowed, database, guests } = this.#context;
		for (const row of await database.get().kysely.selectFrom("guests").selectAll().execute()) {
			this.#restore(row);
			if (!areGuestsAllowed) guests.remove(row.id);
		}
		guests.removeExpired();
		this.#activitySavedAt = scope.clock.now();
		this.unsaved.start(scope);
		scope.every(ACTIVITY_MS, () => {
			guests.removeExpired();
			this.#markActive();
			this.#activitySavedAt = scope.clock.now();
		});
	}

	stop(): Promise<void> {
		this.#markActive();
		return this.unsaved.stop();
	}

	/** Writes the changed guests. Never rejects: after a failure, they are written again later. */
	save(): Promise<void> {
		return this.unsaved.tryFlush();
	}

	/** Reloads guests that any node has changed. It runs between writes, so it never sees a half-stored state. */
	reload(ids: readonly string[]): Promise<void> {
		const { database, guests } = this.#context;
		return this.#queue.run(async () => {
			const rows = await database
				.get()
				.kysely.selectFrom("guests")
				.selectAll()
				.where(sql<boolean>`id = any(${ids})`)
				.execute();
			for (const row of rows) this.#restore(row);
			const stored = new Set(rows.map(({ id }) => id));
			for (const id of ids) if (!stored.has(id) && guests.entries.has(id)) guests.remove(id);
		});
	}

	/** Stores that a guest is remembered. @throws SensoctoError `too_many_remembered`, `storage_unavailable` */
	async remember(id: string): Promise<void> {
		this.#context.guests.checkRememberLimit(id);
		await this.#update(id, sql`is_remembered = true`);
	}

	/** Changes a guest's display name. @throws SensoctoError `storage_unavailable` */
	rename(id: string, name: string): Promise<void> {
		return this.#update(id, sql`name = ${name.toWellFormed()}`);
	}

	/**
	 * Signs a guest out on all devices, and returns the token for a new one.
	 *
	 * @param restrictedTo The room to which this token, and every token derived from it, is restricted.
	 * @throws SensoctoError `storage_unavailable`
	 */
	async replaceDevices(id: string, restrictedTo: string | null): Promise<string> {
		const secret = newSecret();
		// Restricted secrets go last, so that a host cannot push the guest's own out of the list with further links.
		await this.#update(
			id,
			sql`generation = generation + 1, key_hashes = array[${hashOf(secret)}::bytea], restricted_to = ${restrictedTo},
				replaced_key_hashes = (case when restricted_to is null then key_hashes || replaced_key_hashes
					else replaced_key_hashes || key_hashes end)[1:${MAX_REPLACED_KEYS}]`,
		);
		return `guest:${id}:${secret}`;
	}

	/**
	 * Signs out all devices of the guest with this token. The guest is removed, unless the sign-in is restricted: its
	 * holder may be a host, who must not be able to destroy the guest's rooms and the notice on the old devices.
	 */
	async signOut(token: string): Promise<void> {
		const { guests } = this.#context;
		const guest = guests.byToken(token);
		if (guest?.restrictedTo !== undefined)
			return this.#update(guest.id, sql`generation = generation + 1, key_hashes = '{}'`);
		guests.dismiss(token);
		await this.save();
	}

	/** Returns the id of the guest who had this token before {@link replaceDevices}. */
	async formerOwnerOf(token: string): Promise<string | undefined> {
		const [, id = "", secret = ""] = token.split(":");
		const row = await this.#context.database
			.get()
			.kysely.selectFrom("guests")
			.select("id")
			.where("id", "=", id)
			.where(sql<boolean>`${hashOf(secret)} = any(replaced_key_hashes)`)
			.executeTakeFirst();
		return row?.id;
	}

	/** Changes a guest in the database first, so that the change is durable when it takes effect. */
	async #update(id: string, assignments: RawBuilder<unknown>): Promise<void> {
		await this.save();
		const { kysely } = this.#context.database.get();
		const { numAffectedRows } = await sql`update guests set ${assignments} where id = ${id}`.execute(kysely);
		if (numAffectedRows === 0n) throw new SensoctoError("invalid_session");
		await this.reload([id]);
	}

	#restore(row: Selectable<Schema["guests"]>): void {
		const { guests } = this.#context;
		const isRemoved = !guests.entries.has(row.id) && this.unsaved.has(row.id);
		if (!isRemoved) guests.restore(entryOf(row));
	}

	#markActive(): void {
		const { guests } = this.#context;
		for (const [id, { seen }] of guests.entries) if (seen >= this.#activitySavedAt) this.unsaved.mark(id);
	}

	async #write(ids: readonly string[]): Promise<void> {
		const { entries } = this.#context.guests;
		const { kysely } = this.#context.database.get();
		const removed = ids.filter((id) => !entries.has(id));
		if (removed.length > 0)
			await sql`with memberships as (delete from room_guests where guest_id = any(${removed}))
				delete from guests where id = any(${removed})`.execute(kysely);
		const changed = ids.flatMap((id) => entries.get(id) ?? []);
		const unstored = changed.map((entry) => entry.unstored);
		const rows = changed.map(({ guest: { generation = 0, id, name }, keys, network, seen, unstored }) => ({
			id,
			generation,
			name: name.toWellFormed(),
			network,
			unstored,
			keys: keys.map((key) => `\\x${key.toString("hex")}`),
			seen: new Date(seen),
		}));
		for (const entry of changed) entry.unstored = undefined;
		try {
			// Only new guests are inserted, so that a write cannot revive a guest who has signed out on another node.
			// Likewise, it cannot bring back secrets that another node has replaced.
			await sql`
				with given as (
					select * from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb)
						as given (id text, name text, network text, unstored text, keys bytea[], seen timestamptz, generation int)
				), added as (
					insert into guests (id, name, key_hashes, network_hash, seen_at)
					select id, name, keys, network, seen from given where unstored = 'row' on conflict do nothing
				)
				update guests set seen_at = greatest(seen_at, seen),
					key_hashes = case when unstored is null or given.generation <> guests.generation then key_hashes else keys end
				from given where given.id = guests.id`.execute(kysely);
		} catch (error) {
			for (const [index, entry] of changed.entries()) entry.unstored = unstored[index] ?? entry.unstored;
			throw error;
		}
	}
}

const entryOf = ({
	generation,
	id,
	is_remembered,
	key_hashes,
	name,
	network_hash,
	restricted_to,
	seen_at,
}: Selectable<Schema["guests"]>): GuestEntry => ({
	guest: {
		kind: "guest",
		id,
		name,
		generation,
		...(is_remembered && { isRemembered: true }),
		...(restricted_to !== null && { restrictedTo: restricted_to }),
	},
	keys: key_hashes,
	network: network_hash,
	seen: seen_at.getTime(),
});
