import { type Backoff, backoffMs } from "@sensocto/protocol";
import { type Clock, systemClock, type Timer } from "@sensocto/supervision";
import { type Kysely, sql } from "kysely";
import { version } from "../version.ts";
import { MIGRATIONS, type Migrations } from "./all-migrations.ts";
import { pause } from "./poll-until.ts";
import type { Schema } from "./schema.ts";
import { DatabaseInUseError, runningServer } from "./server-lease.ts";

/** First key of the advisory lock that serializes migrations. The second key is the OID of the schema. */
const LOCK = 7_351_017;

/**
 * Maximum wait for a table lock, in ms. Queries of running servers queue behind a waiting migration. It is below
 * PostgreSQL's default `deadlock_timeout`, so that the migration is the one to abort in a deadlock.
 */
const LOCK_TIMEOUT_MS = 500;

/** Delays between attempts. */
const RETRY: Backoff = { firstMs: 500, maxMs: 5_000 };

/** SQLSTATEs `lock_not_available` and `deadlock_detected`. */
const LOCK_CONFLICTS: readonly unknown[] = ["55P03", "40P01"];

/** Interval of the checks for lock waits and for running servers, in ms. */
const LOCK_CHECK_MS = 200;

/** Dependencies of {@link migrate}, for retries and for reporting lock waits. */
export interface MigrateOptions {
	readonly clock?: Clock;
	readonly logger?: { warn(fields: object, message: string): void };
	/** How long incompatible migrations wait for running servers to stop, in ms. Default: 0. */
	readonly waitMs?: number | undefined;
}

/** A row of `kysely_migration`. Rows written by the first releases have only a name. */
export interface AppliedMigration {
	readonly name: string;
	/** The version of Sensocto that applied it. */
	readonly version?: string | null;
	readonly is_compatible?: boolean | null;
}

/** The database has a migration that this version does not know and that is not marked compatible. */
export class NewerDataError extends Error {}

/**
 * Applies the missing migrations in the order of their names, in one transaction.
 *
 * If a table is locked, the transaction is rolled back and retried until it succeeds. Servers that start together
 * migrate once. Kysely's `Migrator` is not used: its session-level lock leaks behind a transaction pooler, and it
 * mistakes the migration table of another schema for its own. Earlier releases may have leaked that lock, so this
 * function never requests it.
 * @returns the names of the migrations applied now
 * @throws NewerDataError that names the required version, DatabaseInUseError if an earlier version is running and
 * could not use the result, or Error that names the failing migration
 */
export async function migrate(
	kysely: Kysely<Schema>,
	migrations: Migrations = MIGRATIONS,
	options: MigrateOptions = {},
): Promise<string[]> {
	const { clock = systemClock, logger, waitMs = 0 } = options;
	const deadline = clock.monotonic() + waitMs;
	let isWaiting = false;
	let pid: number | undefined;
	const stopWatching = logLockWaits(kysely, () => pid, options);
	try {
		for (let attempt = 0; ; attempt++) {
			try {
				// After waiting for the lock, the transaction must see what the previous holder committed.
				const builder = kysely.transaction().setIsolationLevel("read committed");
				return await builder.execute(async (transaction) => {
					// Timeouts of the role must not cancel a long migration, but an unreachable server must not hold the lock forever.
					await sql`set local statement_timeout = 0;
						set local idle_in_transaction_session_timeout = '60s'`.execute(transaction);
					pid = (await sql<{ pid: number }>`select pg_backend_pid() as pid`.execute(transaction)).rows[0]!
						.pid;
					return applyMigrations(transaction, migrations, options);
				});
			} catch (error) {
				if (error instanceof DatabaseInUseError && clock.monotonic() < deadline) {
					if (!isWaiting) logger?.warn({ waitMs }, `${error.message} Waiting for them to stop.`);
					isWaiting = true;
					await pause(clock, LOCK_CHECK_MS);
					continue;
				}
				if (error instanceof NewerDataError || error instanceof DatabaseInUseError) throw error;
				const { cause, message } = error as Error & { cause?: { code?: string } };
				if (!LOCK_CONFLICTS.includes(cause?.code))
					throw new Error(`The database could not be migrated: ${message}`, { cause: cause ?? error });
			}
			pid = undefined;
			await pause(clock, backoffMs(RETRY, attempt));
		}
	} finally {
		stopWatching();
	}
}

/** Makes one attempt of {@link migrate} in the caller's transaction. */
export async function applyMigrations(
	transaction: Kysely<Schema>,
	migrations: Migrations,
	{ logger }: MigrateOptions = {},
): Promise<string[]> {
	const current = await lockMigrations(transaction);
	const schema = await installationSchema(transaction);
	if (schema === undefined)
		await sql`create table kysely_migration (name varchar(255) primary key, timestamp varchar(255) not null)`.execute(
			transaction,
		);
	else if (schema !== current)
		logger?.warn(
			{ schema, first: current },
			"using the installation in a later schema of search_path; for a separate installation, list only its own schema",
		);
	const applied = await appliedMigrations(transaction);
	const unknown = applied.filter(({ name }) => !Object.hasOwn(migrations, name));
	const incompatible = unknown.filter(({ is_compatible }) => !is_compatible);
	if (incompatible.length > 0)
		throw new NewerDataError(
			`The database ${describeRequirement(incompatible)} Run that version, or restore a backup from before the upgrade.`,
		);
	if (unknown.length > 0)
		logger?.warn(
			{ migrations: unknown.map(({ name }) => name) },
			"the database has compatible migrations of a newer version",
		);
	// Features that are developed in parallel add migrations in any order, so gaps are filled too.
	const missing = Object.keys(migrations)
		.filter((name) => !applied.some((row) => row.name === name))
		.sort();
	// The operator may have held the upgrade gate of an earlier release. This version writes what that gate guards.
	const heldGates = applied
		.filter(({ is_compatible, name }) => is_compatible && migrations[name] && !migrations[name].isCompatible)
		.map(({ name }) => name);
	const breaking = [...heldGates, ...missing.filter((name) => !migrations[name]!.isCompatible)];
	const requireNoServer = async (): Promise<void> => {
		const address = schema && breaking.length > 0 ? await runningServer(transaction, schema) : undefined;
		if (address !== undefined)
			throw new DatabaseInUseError(
				`An earlier version of Sensocto (${address}) is using this database, and cannot run after the migrations ${breaking.join(", ")}. Nothing was changed. Stop all servers of that version first; see docs/upgrading.md.`,
			);
	};
	await requireNoServer();
	await sql`select set_config('lock_timeout', ${String(LOCK_TIMEOUT_MS)}, true)`.execute(transaction);
	if (heldGates.length > 0)
		await sql`update kysely_migration set is_compatible = false where name = any(${heldGates})`.execute(
			transaction,
		);
	for (const name of missing) {
		const migration = migrations[name]!;
		try {
			// Add the columns as nullable, because the earliest Sensocto releases insert only a name and a timestamp.
			if (name === missing[0])
				await sql`alter table kysely_migration
					add column if not exists version text, add column if not exists is_compatible boolean`.execute(
					transaction,
				);
			await migration.up(transaction);
			await sql`insert into kysely_migration (name, timestamp, version, is_compatible)
				values (${name}, ${new Date().toISOString()}, ${version()}, ${migration.isCompatible ?? false})`.execute(
				transaction,
			);
		} catch (cause) {
			throw new Error(`${name} failed: ${(cause as Error).message}`, { cause });
		}
	}
	// A server whose lease had expired, for example after a database outage, may have renewed it meanwhile.
	await requireNoServer();
	return missing;
}

/** Takes the migration lock until the end of the transaction. Returns the first schema of `search_path`. */
export async function lockMigrations(transaction: Kysely<Schema>): Promise<string> {
	// Waiting for this advisory lock does not block the queries of running servers, so no lock timeout is needed.
	await sql`set local lock_timeout = 0`.execute(transaction);
	const { rows } = await sql<{ name: string }>`
		select nspname as name, pg_advisory_xact_lock(${LOCK}, oid::int)
		from pg_namespace where nspname = current_schema()`.execute(transaction);
	if (rows[0] === undefined)
		throw new Error("search_path names no schema that exists and that the role may use");
	return rows[0].name;
}

/** Returns the schema that contains Sensocto's tables, or undefined if there are none yet. */
export async function installationSchema(kysely: Kysely<Schema>): Promise<string | undefined> {
	// Use an installation in a later schema of search_path only if this role can write to it. Otherwise it belongs to
	// another role.
	const { rows } = await sql<{ schema: string }>`
		select n.nspname as schema from pg_class c join pg_namespace n on n.oid = c.relnamespace
		where c.relname = 'kysely_migration' and pg_table_is_visible(c.oid)
			and (n.nspname = current_schema() or has_table_privilege(c.oid, 'insert'))`.execute(kysely);
	return rows[0]?.schema;
}

/** Returns the applied migrations in the order of their names. */
export async function appliedMigrations(kysely: Kysely<Schema>): Promise<AppliedMigration[]> {
	return (await sql<AppliedMigration>`select * from kysely_migration order by name`.execute(kysely)).rows;
}

/**
 * Returns the end of an error message ("needs Sensocto ...") for data with migrations that this version does not know.
 */
export function describeRequirement(unknown: readonly AppliedMigration[]): string {
	const newest = unknown
		.flatMap((migration) => migration.version ?? [])
		.sort(new Intl.Collator("en", { numeric: true }).compare)
		.at(-1);
	const needed = newest === undefined ? "a newer version of Sensocto" : `Sensocto ${newest}`;
	const names = unknown.map(({ name }) => name).join(", ");
	return `needs ${needed}, which applied ${names}. This version (${version()}) does not know these migrations.`;
}

/** Logs the connections that block the backend with the current `pid`, once per change. Returns a function that stops the checks. */
function logLockWaits(
	kysely: Kysely<Schema>,
	pid: () => number | undefined,
	{ clock = systemClock, logger }: MigrateOptions,
): () => void {
	if (logger === undefined) return () => {};
	let logged = "[]";
	let isStopped = false;
	const check = async (): Promise<void> => {
		// A failed check is no reason to stop: the migration reports its own connection errors.
		const result = await sql`select pid, application_name from pg_stat_activity
			where pid = any(pg_blocking_pids(${pid() ?? null})) order by pid`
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
