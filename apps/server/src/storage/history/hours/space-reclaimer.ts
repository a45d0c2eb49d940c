import { MINUTE_MS } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type pg from "pg";
import type { DatabaseLogger, DatabaseRef } from "../../../infrastructure/database/database.ts";
import { inTransaction } from "../../../infrastructure/database/in-transaction.ts";
import { Job, type Pace, unpaced } from "../../../infrastructure/job.ts";
import { isBackupRunning } from "../../backup/backup-lock.ts";
import { HISTORY } from "../history-limits.ts";

/**
 * SQL condition: a transaction may still read the rows that were deleted before the request `r`. A rewrite would succeed,
 * but copy these rows. Autovacuum has no user, and does not count. A request from the future comes from another
 * PostgreSQL server's dump.
 */
const IS_STILL_READ = `r.requested_by < pg_snapshot_xmax(pg_current_snapshot()) and exists (
	select from pg_stat_activity
	where usesysid is not null and coalesce(datname = current_database(), true)
		and age(backend_xmin) >= age(r.requested_by::xid))`;

interface Rewrite {
	readonly name: string;
	readonly requested_by: string;
	readonly is_still_read: boolean;
	readonly is_overdue: boolean;
}

/** Dependencies of {@link SpaceReclaimer}. */
export interface SpaceReclaimerOptions {
	readonly database: DatabaseRef;
	readonly clock: Clock;
	readonly log: DatabaseLogger;
}

/** Records that rows of a partition were deleted. It replaces an earlier request for that partition. */
export async function requestRewrite(
	database: pg.Pool | pg.ClientBase,
	partition: string,
	delayMs = 0,
): Promise<void> {
	await database.query(
		`insert into partition_rewrites (name, due_at) values ($1, now() + $2 * interval '1 ms')
		on conflict (name) do update set due_at = excluded.due_at, requested_by = excluded.requested_by`,
		[partition, delayMs],
	);
}

/**
 * Returns the space of deleted rows to the disk. PostgreSQL would otherwise reserve it for their partition.
 *
 * 1. A request is deleted in the transaction that rewrites its partition.
 * 2. No rewrite starts during a backup.
 */
export class SpaceReclaimer implements Worker {
	readonly job: Job;
	readonly #database: DatabaseRef;

	constructor({ clock, database, log }: SpaceReclaimerOptions) {
		this.#database = database;
		this.job = new Job({
			name: "Return free space to the disk",
			everyMs: HISTORY.reclaimMs,
			retry: { firstMs: HISTORY.reclaimMs, maxMs: MINUTE_MS },
			clock,
			log,
		});
	}

	start(scope: Scope): void {
		this.job.start(scope, () => this.run(this.job.pace(scope, () => HISTORY.moveShare)));
	}

	/**
	 * Rewrites the partitions that are due.
	 * @returns their number
	 * @throws Error if a long transaction prevents a rewrite
	 */
	async run(pace: Pace = unpaced): Promise<number> {
		const { pool } = this.#database.get();
		// A run ends at its first failure, because waiting for a lock delays readers. The random order gives the other
		// partitions their turn.
		const { rows } = await pool.query<Rewrite>(
			`select name, requested_by, ${IS_STILL_READ} as is_still_read, due_at < now() - interval '1 minute' as is_overdue
			from partition_rewrites r where due_at <= now() order by is_still_read, random()`,
		);
		let rewritten = 0;
		for (const request of rows) {
			if (await isBackupRunning(pool)) break;
			if (!request.is_still_read) {
				await pace(() => rewrite(pool, request));
				rewritten++;
			} else if (request.is_overdue) {
				throw new Error(`A long transaction prevents the rewrite of ${request.name}.`);
			}
		}
		return rewritten;
	}
}

/** Rewrites a partition, unless it no longer exists. */
async function rewrite(pool: pg.Pool, { name, requested_by }: Rewrite): Promise<void> {
	await inTransaction(pool, async (client) => {
		const { rows } = await client.query<{ table: string; index: string }>(
			`select x.indrelid::regclass::text as table, quote_ident(c.relname) as index
			from pg_inherits i join pg_index x on x.indexrelid = i.inhrelid join pg_class c on c.oid = i.inhrelid
			where i.inhparent = 'sensor_attribute_chunks_series'::regclass and x.indrelid = to_regclass($1)`,
			[name],
		);
		// CLUSTER rewrites the table as VACUUM FULL does, but can run in a transaction, so the lock timeout can be set
		// locally.
		await client.query("set local lock_timeout = '2s'");
		for (const { index, table } of rows) await client.query(`cluster ${table} using ${index}`);
		await client.query("delete from partition_rewrites where name = $1 and requested_by = $2", [
			name,
			requested_by,
		]);
	}).catch((cause: Error) => {
		throw new Error(`${name} could not be rewritten: ${cause.message}`, { cause });
	});
}
