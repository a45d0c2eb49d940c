import { HOUR_MS } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import { coalesce } from "../coalesce.ts";
import type { DatabaseRef } from "../database/database.ts";
import type { Schema } from "../database/schema.ts";
import { Job } from "../job.ts";
import type { Peers } from "./peers.ts";

/**
 * Polling interval in ms. It bounds how late other nodes see changes made outside a request, and all changes while NATS
 * is down.
 */
const POLL_MS = 500;
/** Longest time that a request waits for other nodes to reload, in ms. */
const SYNC_MS = 1_000;
const PURGE_MS = HOUR_MS;

/** Reloads cached rows from the database. It must be idempotent, and treat a missing row as deleted. */
type Reload = (keys: readonly string[]) => Promise<unknown>;

/** Tables that a part caches, with the function that reloads each. The key columns are listed in the migration `0070-cluster`. */
export type Caches = { readonly [Table in keyof Schema]?: Reload };

/** Dependencies of {@link RowChanges}. */
export interface RowChangesContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly log: Logger;
	readonly peers: Peers;
	/** Reloads happen in this order. */
	readonly caches: () => readonly Caches[];
	/**
	 * Called when another node reports a write, before this node confirms it, so that later reads avoid a replica that
	 * does not have the write yet.
	 */
	readonly onRemoteWrite: () => void;
}

/**
 * Cache invalidation. In a cluster, triggers record the key of each changed row of a cached table in `row_changes`, in
 * the same transaction. Every node reloads those rows, including the node that changed them.
 *
 * To cache another table, add its trigger in a migration and list it under `caches` in the feature's `part.ts`.
 */
export class RowChanges implements Worker {
	readonly job: Job;
	readonly #context: RowChangesContext;
	#followers:
		| { readonly table: string; readonly reload: Reload; readonly pending: Set<string> }[]
		| undefined;
	/**
	 * The database snapshot of the last poll. Tracking the last id or timestamp instead would miss transactions that
	 * commit out of order.
	 */
	#snapshot: string | undefined;
	#isRunning = false;
	#hasUnsyncedChanges = false;

	constructor(context: RowChangesContext) {
		this.#context = context;
		this.job = new Job({ name: "Reload rows that other nodes have changed", everyMs: POLL_MS, ...context });
	}

	/** Starts collecting changes. Call this before the caches are loaded, and start the worker afterwards. */
	async mark(): Promise<void> {
		const { rows } = await this.#context.database
			.get()
			.pool.query("select pg_current_snapshot()::text as snapshot");
		this.#snapshot ??= rows[0].snapshot;
	}

	async start(scope: Scope): Promise<void> {
		const { caches, database, onRemoteWrite, peers } = this.#context;
		this.#followers ??= caches().flatMap((tables) =>
			Object.entries(tables).map(([table, reload]) => ({ table, reload, pending: new Set<string>() })),
		);
		this.#isRunning = true;
		scope.defer(() => {
			this.#isRunning = false;
		});
		scope.defer(
			peers.on("rows.reload", () => {
				onRemoteWrite();
				return this.#poll();
			}),
		);
		this.job.start(scope, this.#reload);
		scope.every(PURGE_MS, () =>
			database
				.get()
				.pool.query("delete from row_changes where at < now() - interval '1 day'")
				.catch(() => {}),
		);
		await this.#poll();
	}

	/** Resolves when this node and all linked nodes have reloaded what was committed before the call, or after one second. */
	async sync(): Promise<void> {
		if (!this.#isRunning) return;
		const { clock } = this.#context;
		const timeout = Promise.withResolvers<void>();
		const timer = clock.setTimeout(timeout.resolve, SYNC_MS);
		await Promise.race([this.#syncAll(), timeout.promise]);
		clock.clearTimeout(timer);
	}

	readonly #syncAll = coalesce(async () => {
		await this.#poll();
		if (!this.#hasUnsyncedChanges) return;
		this.#hasUnsyncedChanges = false;
		await this.#context.peers.callAll("rows.reload", null, SYNC_MS);
	});

	#poll(): Promise<void> {
		return this.job.run(this.#reload);
	}

	/** @throws the first error, after it has tried all tables. The keys of a failed table stay pending. */
	readonly #reload = coalesce(async () => {
		await this.#collect();
		const errors: unknown[] = [];
		for (const { pending, reload } of this.#followers!) {
			if (pending.size === 0) continue;
			try {
				await reload([...pending]);
				pending.clear();
			} catch (error) {
				errors.push(error);
			}
		}
		if (errors.length > 0) throw errors[0];
	});

	async #collect(): Promise<void> {
		const query = {
			text: `select pg_current_snapshot()::text as snapshot, array(
				select distinct array[source, key] from row_changes
				where xid >= pg_snapshot_xmin($1::pg_snapshot) and not pg_visible_in_snapshot(xid, $1::pg_snapshot)
			) as changes`,
			values: [this.#snapshot],
			query_timeout: 3 * SYNC_MS,
		};
		const { rows } = await this.#context.database
			.get()
			.pool.query<{ snapshot: string; changes: [string, string][] }>(query);
		const { changes, snapshot } = rows[0]!;
		for (const [source, key] of changes)
			for (const { pending, table } of this.#followers!) if (table === source) pending.add(key);
		this.#snapshot = snapshot;
		this.#hasUnsyncedChanges ||= changes.length > 0;
	}
}
