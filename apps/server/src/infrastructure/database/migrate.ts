import { type Clock, systemClock, type Timer } from "@sensocto/supervision";
import { type Kysely, sql, type Transaction } from "kysely";
import type { Migration } from "kysely/migration";
import { MIGRATIONS } from "./all-migrations.ts";
import type { Schema } from "./schema.ts";

/** First key of the advisory lock that serializes migrations. The second key is the OID of the schema. */
const LOCK = 7_351_017;

/** Interval at which a running migration is checked for lock waits, in ms. */
const LOCK_CHECK_MS = 500;

/** Dependencies of {@link migrate}, for reporting lock waits. */
export interface MigrateOptions {
	readonly clock?: Clock;
	readonly logger?: { warn(fields: object, message: string): void };
}

/**
 * Applies the missing migrations in the order of their names, in one transaction.
 *
 * Servers that start together migrate once. Kysely's `Migrator` is not used: its session-level lock leaks behind a
 * transaction pooler, and it mistakes the migration table of another schema for its own. Earlier releases may have leaked
 * that lock, so this function never requests it.
 * @returns the names of the migrations applied now
 * @throws Error that names the failing migration
 */
export async function migrate(
	kysely: Kysely<Schema>,
	migrations: Readonly<Record<string, Migration>> = MIGRATIONS,
	options: MigrateOptions = {},
): Promise<string[]> {
	let step = "start";
	let stopWatching = (): void => {};
	try {
		// After waiting for the lock, the transaction must see what the previous holder committed.
		const builder = kysely.transaction().setIsolationLevel("read committed");
		return await builder.execute(async (transaction) => {
			// Timeouts of the role must not cancel a long migration, but an unreachable server must not hold the lock forever.
			await sql`set local lock_timeout = 0; set local statement_timeout = 0;
				set local idle_in_transaction_session_timeout = '60s'`.execute(transaction);
			const { rows } = await sql<{ pid: number }>`select pg_backend_pid() as pid`.execute(transaction);
			stopWatching = logLockWaits(kysely, rows[0]!.pid, options);
			const applied = await lockAndListApplied(transaction, options);
			const unknown = applied.filter((name) => !Object.hasOwn(migrations, name));
			if (unknown.length > 0)
				throw new Error(`a newer version or another application applied ${unknown.join(", ")}`);
			// Features that are developed in parallel add migrations in any order, so gaps are filled too.
			const missing = Object.keys(migrations)
				.filter((name) => !applied.includes(name))
				.sort();
			for (const name of missing) {
				step = name;
				await migrations[name]!.up(transaction);
				await sql`insert into kysely_migration (name, timestamp)
					values (${name}, ${new Date().toISOString()})`.execute(transaction);
			}
			return missing;
		});
	} catch (cause) {
		throw new Error(`The database could not be migrated (${step}): ${(cause as Error).message}`, { cause });
	} finally {
		stopWatching();
	}
}

/** Takes the migration lock, creates the migration table if necessary and returns the names in it. */
async function lockAndListApplied(
	transaction: Transaction<Schema>,
	{ logger }: MigrateOptions,
): Promise<string[]> {
	const { rows: schemas } = await sql<{ name: string }>`
		select nspname as name, pg_advisory_xact_lock(${LOCK}, oid::int)
		from pg_namespace where nspname = current_schema()`.execute(transaction);
	const current = schemas[0]?.name;
	if (current === undefined)
		throw new Error("search_path names no schema that exists and that the role may use");
	// An installation later in search_path stays in use if the role can write to it. Otherwise it belongs to another role.
	const { rows: tables } = await sql<{ schema: string }>`
		select n.nspname as schema from pg_class c join pg_namespace n on n.oid = c.relnamespace
		where c.relname = 'kysely_migration' and pg_table_is_visible(c.oid)
			and (n.nspname = current_schema() or has_table_privilege(c.oid, 'insert'))`.execute(transaction);
	const schema = tables[0]?.schema;
	if (schema === undefined)
		await sql`create table kysely_migration (name varchar(255) primary key, timestamp varchar(255) not null)`.execute(
			transaction,
		);
	else if (schema !== current)
		logger?.warn(
			{ schema, first: current },
			"using the installation in a later schema of search_path; for a separate installation, list only its own schema",
		);
	const { rows } = await sql<{ name: string }>`select name from kysely_migration`.execute(transaction);
	return rows.map(({ name }) => name);
}

/** Logs the connections that block backend `pid`, once per change. Returns a function that stops the checks. */
function logLockWaits(
	kysely: Kysely<Schema>,
	pid: number,
	{ clock = systemClock, logger }: MigrateOptions,
): () => void {
	if (logger === undefined) return () => {};
	let logged = "[]";
	let isStopped = false;
	const check = async (): Promise<void> => {
		// A failed check is no reason to stop: the migration reports its own connection errors.
		const result = await sql`select pid, application_name from pg_stat_activity
			where pid = any(pg_blocking_pids(${pid})) order by pid`
			.execute(kysely)
			.catch(() => undefined);
		if (isStopped) return;
		const blockers = result?.rows ?? [];
		if (blockers.length > 0 && JSON.stringify(blockers) !== logged) {
			logged = JSON.stringify(blockers);
			logger.warn({ blockers }, "the database migration is waiting for a lock held by another connection");
		}
		timer = clock.setTimeout(() => void check(), LOCK_CHECK_MS);
	};
	let timer: Timer = clock.setTimeout(() => void check(), LOCK_CHECK_MS);
	return () => {
		isStopped = true;
		clock.clearTimeout(timer);
	};
}
