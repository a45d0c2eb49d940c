import { randomBytes } from "node:crypto";
import { LINK_LIMITS, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { type Kysely, sql } from "kysely";
import { hashOf } from "../../accounts/guests/guests.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { withinLimits } from "../../infrastructure/database/row-limits.ts";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";

/** A link that is valid, with its view. */
export type LinkRow = Awaited<ReturnType<LinkStore["of"]>>[number];

const KEY_BYTES = 24;

/** Database access for live links. Every read omits the links that have expired, or whose creator is disabled. */
export class LinkStore {
	readonly #database: DatabaseRef;
	readonly #clock: Clock;

	constructor(database: DatabaseRef, clock: Clock) {
		this.#database = database;
		this.#clock = clock;
	}

	/** Returns a user's links, oldest first. */
	of(ownerId: string, viewId?: string, db = this.#kysely) {
		return this.#withViews(db)
			.where("v.owner_id", "=", ownerId)
			.$if(viewId !== undefined, (query) => query.where("v.id", "=", viewId!))
			.orderBy("l.id")
			.execute();
	}

	find(id: string): Promise<LinkRow | undefined> {
		return this.#withViews().where("l.id", "=", id).executeTakeFirst();
	}

	withKey(key: string): Promise<LinkRow | undefined> {
		return this.#withViews().where("l.key_hash", "=", hashOf(key)).executeTakeFirst();
	}

	/** Returns the time of the last change of each link that is still valid, in ms, by id. */
	async revisions(ids: readonly string[]): Promise<Map<string, number>> {
		const query = this.#valid().select(["l.id", "l.updated_at"]);
		const rows = await query.where(sql<boolean>`l.id = any(${ids}::uuid[])`).execute();
		return new Map(rows.map(({ id, updated_at }) => [id, updated_at.getTime()]));
	}

	/** Creates a link. Only the hash of its key is stored. @throws SensoctoError `too_many_links` */
	async add(
		view: { readonly id: string; readonly owner_id: string },
		formulas: readonly string[],
		lifetimeS: number | null,
	): Promise<{ id: string; key: string }> {
		const now = new Date(this.#clock.now());
		const link = { id: uuidV7(now.getTime()), key: randomBytes(KEY_BYTES).toString("base64url") };
		const own = sql`view_links where view_id in (select id from views where owner_id = ${view.owner_id})`;
		const limit = {
			rows: own,
			max: LINK_LIMITS.perAccount,
			error: () => new SensoctoError("too_many_links", { limit: LINK_LIMITS.perAccount }),
		};
		await withinLimits(this.#kysely, [limit], async (db) => {
			await sql`delete from ${own} and expires_at <= ${now}`.execute(db);
			await db
				.insertInto("view_links")
				.values({
					id: link.id,
					view_id: view.id,
					key_hash: hashOf(link.key),
					formulas: JSON.stringify(formulas),
					expires_at: lifetimeS === null ? null : new Date(now.getTime() + 1_000 * lifetimeS),
					created_at: now,
					updated_at: now,
				})
				.execute();
		});
		return link;
	}

	/** Stores the formulas that a link shows, and makes every node load it again. */
	async update(id: string, formulas: readonly string[], db = this.#kysely): Promise<void> {
		const updated_at = sql<Date>`greatest(${new Date(this.#clock.now())}, updated_at + interval '1 ms')`;
		await db
			.updateTable("view_links")
			.set({ formulas: JSON.stringify(formulas), updated_at })
			.where("id", "=", id)
			.execute();
	}

	async markOpened(ids: readonly string[]): Promise<void> {
		await this.#kysely
			.updateTable("view_links")
			.set({ last_opened_at: new Date(this.#clock.now()) })
			.where(sql<boolean>`id = any(${ids}::uuid[])`)
			.execute();
	}

	/** Returns whether the view had this link. */
	async remove(viewId: string, id: string): Promise<boolean> {
		const query = this.#kysely.deleteFrom("view_links").where("id", "=", id).where("view_id", "=", viewId);
		return (await query.executeTakeFirst()).numDeletedRows > 0n;
	}

	#valid(db = this.#kysely) {
		return db
			.selectFrom("view_links as l")
			.innerJoin("views as v", "v.id", "l.view_id")
			.innerJoin("users as u", "u.id", "v.owner_id")
			.where(sql<boolean>`u.banned is not true`)
			.where(sql<boolean>`(l.expires_at is null or l.expires_at > ${new Date(this.#clock.now())})`);
	}

	#withViews(db = this.#kysely) {
		return this.#valid(db)
			.select(["l.id", "l.view_id", "l.formulas", "l.expires_at", "l.last_opened_at"])
			.select(["l.created_at", "l.updated_at", "v.owner_id", "v.name", "v.definition"]);
	}

	get #kysely(): Kysely<Schema> {
		return this.#database.get().kysely;
	}
}
