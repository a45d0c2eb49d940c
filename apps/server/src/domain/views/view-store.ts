import { parseExpression } from "@sensocto/formulas";
import { ListenerSet, phrase, SensoctoError } from "@sensocto/protocol";
import type { NewView } from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import { type Kysely, type Selectable, sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { withinLimits } from "../../infrastructure/database/row-limits.ts";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { SetIndex } from "../../infrastructure/set-index.ts";
import type { SavedViewResource } from "../../policy/resources.ts";
import { throwForCaller } from "../reading/computed/expression-error.ts";
import type { ViewsTable } from "./tables.ts";

/** A view without its name. Its sensor ids are the listed ones. */
export type ViewDefinition = Omit<NewView, "name">;

/** A stored view. */
export type ViewRow = Selectable<ViewsTable>;

/** The part of a view that every node keeps in memory, for permission checks and the search. */
export interface ViewHead extends SavedViewResource {
	readonly id: string;
	readonly name: string;
}

/** The number of views of one account, and the size of one view as JSON. */
export const VIEW_QUOTA = { views: 200, bytes: 100_000 } as const;

/** The saved views of all users. The caller checks permissions. */
export class ViewStore {
	/** Called on every node after a view was added, changed or deleted. */
	readonly listeners = new ListenerSet<[view: ViewHead]>();
	readonly #heads = new Map<string, ViewHead>();
	readonly #byOwner = new SetIndex<string, string>();
	readonly #database: DatabaseRef;
	readonly #clock: Clock;

	constructor(database: DatabaseRef, clock: Clock) {
		this.#database = database;
		this.#clock = clock;
	}

	/** Loads the heads of all views, or of those that any node has changed. */
	async load(ids?: readonly string[]): Promise<void> {
		const all = this.#kysely.selectFrom("views").select(["id", "owner_id", "name"]);
		const rows = await (ids ? all.where(sql<boolean>`id = any(${ids}::uuid[])`) : all).execute();
		const stored = new Set(rows.map(({ id }) => id));
		for (const id of ids ?? []) if (!stored.has(id)) this.#drop(id);
		for (const row of rows) this.#keep(row);
	}

	ids(): Iterable<string> {
		return this.#heads.keys();
	}

	idsOf(owner: string): ReadonlySet<string> {
		return this.#byOwner.get(owner);
	}

	head(id: string): ViewHead | undefined {
		return this.#heads.get(id);
	}

	find(id: string): Promise<ViewRow | undefined> {
		return this.#kysely.selectFrom("views").selectAll().where("id", "=", id).executeTakeFirst();
	}

	/** Returns a user's views, oldest first. */
	of(owner: string): Promise<ViewRow[]> {
		return this.#kysely.selectFrom("views").selectAll().where("owner_id", "=", owner).orderBy("id").execute();
	}

	/** @throws SensoctoError `too_many_views`, `validation_failed`, `invalid_expression` */
	async add(owner: string, view: NewView): Promise<ViewRow> {
		checkView(view);
		const [row] = await this.addAll(owner, async () => [view]);
		return row!;
	}

	/**
	 * Adds the views that `choose` returns in the same transaction. Calls for one owner run one at a time on all nodes.
	 *
	 * @throws SensoctoError `too_many_views`
	 */
	async addAll(owner: string, choose: (db: Kysely<Schema>) => Promise<NewView[]>): Promise<ViewRow[]> {
		const limit = {
			rows: sql`views where owner_id = ${owner}`,
			max: VIEW_QUOTA.views,
			error: () => new SensoctoError("too_many_views", { limit: VIEW_QUOTA.views }),
		};
		const rows = await withinLimits(this.#kysely, [limit], async (db) => {
			const values = (await choose(db)).map((view) => ({
				id: uuidV7(this.#clock.now()),
				owner_id: owner,
				...columnsOf(view),
			}));
			return values.length === 0 ? [] : db.insertInto("views").values(values).returningAll().execute();
		});
		for (const row of rows) this.#keep(row);
		return rows;
	}

	/**
	 * @param alongside runs in the same transaction, while the row is locked. An error leaves the view unchanged.
	 * @throws SensoctoError `view_not_found`, `validation_failed`, `invalid_expression`
	 */
	async replace(
		id: string,
		view: NewView,
		alongside?: (db: Kysely<Schema>, row: ViewRow) => Promise<void>,
	): Promise<ViewRow> {
		checkView(view);
		const row = await this.#kysely.transaction().execute(async (db) => {
			const replaced = await db
				.updateTable("views")
				.set({ ...columnsOf(view), updated_at: new Date(this.#clock.now()) })
				.where("id", "=", id)
				.returningAll()
				.executeTakeFirstOrThrow(() => new SensoctoError("view_not_found", { id }));
			await alongside?.(db, replaced);
			return replaced;
		});
		this.#keep(row);
		return row;
	}

	async remove(id: string): Promise<void> {
		await this.#kysely.deleteFrom("views").where("id", "=", id).execute();
		this.#drop(id);
	}

	/** Drops the views of a deleted account from memory. Their rows were deleted with the account. */
	release(owner: string): void {
		for (const id of [...this.idsOf(owner)]) this.#drop(id);
	}

	#keep({ id, name, owner_id: owner }: Pick<ViewRow, "id" | "name" | "owner_id">): void {
		const head: ViewHead = { kind: "saved view", id, name, owner };
		this.#heads.set(id, head);
		this.#byOwner.add(owner, id);
		this.listeners.emit(head);
	}

	#drop(id: string): void {
		const head = this.#heads.get(id);
		if (head === undefined) return;
		this.#heads.delete(id);
		this.#byOwner.delete(head.owner, id);
		this.listeners.emit(head);
	}

	get #kysely(): Kysely<Schema> {
		return this.#database.get().kysely;
	}
}

/** Checks only the syntax of filters. Whether one suits its signal can change, and its lane then reports that. */
function checkView(view: NewView): void {
	if (Buffer.byteLength(JSON.stringify(view)) > VIEW_QUOTA.bytes)
		throw new SensoctoError("validation_failed", {
			received: phrase`the view is larger than ${VIEW_QUOTA.bytes / 1_000} kB`,
		});
	for (const [lane, { filter }] of view.lanes.entries())
		try {
			if (filter !== undefined) parseExpression(filter);
		} catch (error) {
			throwForCaller(error, { lane });
		}
}

function columnsOf({ name, ...definition }: NewView): { name: string; definition: string } {
	return { name, definition: JSON.stringify(definition) };
}
