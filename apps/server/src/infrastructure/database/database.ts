import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { Kysely, PostgresDialect } from "kysely";
import type pg from "pg";
import type { CircuitBreaker } from "../circuit-breaker.ts";
import { MIGRATIONS } from "./all-migrations.ts";
import { APPLICATION, applicationName, createPool } from "./create-pool.ts";
import { DiskSpace } from "./embedded/disk-space.ts";
import { EmbeddedPostgres } from "./embedded/embedded-postgres.ts";
import { otherClusters } from "./embedded/other-clusters.ts";
import { isAlive } from "./embedded/postmaster-pid.ts";
import { externalConnection } from "./external-connection.ts";
import { GuardedPool } from "./guarded-pool.ts";
import { type LogEnd, logEnd } from "./log-end.ts";
import { migrate } from "./migrate.ts";
import { type PoolView, poolView } from "./pool-view.ts";
import { refusalOf } from "./refusal.ts";
import { requireSearchPath } from "./require-search-path.ts";
import type { Schema } from "./schema.ts";

const WATCH_MS = 1_000;
/** Interval of health checks while the breaker is open, in ms. Three successes close it. */
const PROBE_MS = 500;
const HEALTH_TIMEOUT_MS = 2_000;
/**
 * Pool sizes by purpose. The pools are separate, so history reads and API requests cannot starve sample writes or
 * health checks.
 */
export const CONNECTIONS = { writes: 10, requests: 5, reads: 4, health: 1 } as const;
/** Minimum version of an external PostgreSQL server, in the format of `server_version_num`. */
const MIN_VERSION = 160_000;

/** The logger interface that the database needs. A pino logger satisfies it. */
export interface DatabaseLogger {
	info(fields: object, message: string): void;
	warn(fields: object, message: string): void;
	error(fields: object, message: string): void;
}

export interface DatabaseOptions {
	/** URL of an external PostgreSQL 16 or newer. Without it, the embedded server is used. */
	databaseUrl?: string | undefined;
	/** Directory for the embedded cluster. */
	dataDir: string;
	/** Folder of the PostgreSQL binaries for the embedded server. Default: search for them. */
	postgresBin?: string | undefined;
	/** This server's address, reported to another server that tries to use the same directory. */
	address?: string;
	clock: Clock;
	logger: DatabaseLogger;
	/** Whether a clean stop also stops the embedded server if it has no other clients. Default: true. */
	stopServer?: boolean;
	/** Overrides `stopServer` while it returns true, because another Sensocto process is about to attach. */
	keepsServer?: () => boolean;
	/** Whether `start` applies the missing migrations. Default: true. */
	migrates?: boolean;
	/** How long incompatible migrations wait for running servers to stop, in ms. Default: 0. */
	waitMs?: number;
	/** Number of worker processes that share the connections of one server. Default 1. */
	workers?: number;
	/** Circuit breaker for `kysely` and `use`. Without it, they always try to connect. */
	breaker?: CircuitBreaker;
	/** Called when rows may have been changed through `kysely`, before the caller continues. */
	onChange?: (() => void) | undefined;
}

export type DatabaseHealth = { healthy: true; latency_ms: number } | { healthy: false; error: string };

/** The database interface that other parts use. */
export interface DatabaseAccess {
	readonly pool: pg.Pool;
	readonly kysely: Kysely<Schema>;
}

/** The running database, such as a `Ref<Database>`. `get` may throw while it is down. */
export interface DatabaseRef {
	get(): DatabaseAccess;
}

/** Database access for callers that can tolerate an outage. */
export interface GuardedAccess extends DatabaseAccess {
	/**
	 * Runs `work` with a connection of the pool for long reads, for at most 30 s.
	 * @throws SensoctoError `storage_unavailable`, or the error from `work`
	 */
	use<T>(work: (client: pg.PoolClient) => Promise<T>): Promise<T>;
}

/**
 * The connection to PostgreSQL: either the embedded server, which this class launches, or the one at `databaseUrl`.
 *
 * 1. After `start`, the schema is up to date and no transaction of a killed Sensocto server is still running.
 * 2. A crashed embedded server is restarted. The pool remains the same object and reconnects automatically.
 * 3. Connections are opened on demand, so queries fail during an outage and succeed again afterwards.
 * 4. `kysely` and `use` go through the circuit breaker. `pool` does not; it is for callers with their own backoff.
 * 5. `pool`, `kysely`, `use` and `health` use separate pools; see `CONNECTIONS`.
 */
export class Database implements Worker, GuardedAccess {
	/** Folders of other databases that the operator may have meant. They are found when this one is created. */
	others: readonly string[] = [];
	readonly #options: DatabaseOptions;
	readonly #embedded: EmbeddedPostgres | undefined;
	#pools: Readonly<Record<keyof typeof CONNECTIONS, pg.Pool>> | undefined;
	#reads: GuardedPool | undefined;
	#kysely: Kysely<Schema> | undefined;
	readonly #diskSpace: DiskSpace;
	#relaunch: Promise<void> | null = null;
	#checking: Promise<DatabaseHealth> | undefined;
	#stopping = false;

	constructor(options: DatabaseOptions) {
		this.#options = options;
		this.#embedded = options.databaseUrl
			? undefined
			: new EmbeddedPostgres(options.dataDir, options.clock, options);
		this.#diskSpace = new DiskSpace(options.clock);
	}

	/** The pool for writes. @throws Error before `start`. */
	get pool(): pg.Pool {
		return this.#started.writes;
	}

	/** Runs `work` with a guarded connection. @throws Error before `start`; SensoctoError `storage_unavailable` */
	use<T>(work: (client: pg.PoolClient) => Promise<T>): Promise<T> {
		if (!this.#reads) throw new Error("The database is not started.");
		return this.#reads.use(work);
	}

	/** The query builder over the guarded pool. @throws Error before `start`. */
	get kysely(): Kysely<Schema> {
		if (!this.#kysely) throw new Error("The database is not started.");
		return this.#kysely;
	}

	/** Launches or attaches to the server, connects and migrates. @throws Error with advice for the operator */
	async start(scope: Scope): Promise<void> {
		const { clock, databaseUrl, logger, waitMs } = this.#options;
		const began = clock.monotonic();
		const launch = await this.#embedded?.start();
		const pools = this.#createPools(launch?.connection ?? (await externalConnection(databaseUrl ?? "")));
		const { requests, reads, writes: pool } = pools;
		const { breaker, onChange } = this.#options;
		// The write pool bypasses the breaker, so its new connections show that the server has recovered.
		pool.on("connect", () => breaker?.observe(true));
		this.#diskSpace.follow(pool);
		this.#pools = pools;
		this.#reads = new GuardedPool(reads, clock, breaker);
		const guarded = new GuardedPool(requests, clock, breaker, onChange);
		this.#kysely = new Kysely<Schema>({ dialect: new PostgresDialect({ pool: guarded }) });
		try {
			await this.#requireVersion(pool);
			if (!launch) await requireSearchPath(pool);
			if (launch?.attached) await endOrphans(pool, APPLICATION);
			// Migrations bypass the guarded pool and its timeout.
			const unguarded = new Kysely<Schema>({ dialect: new PostgresDialect({ pool }) });
			const applied =
				this.#options.migrates === false
					? []
					: await migrate(unguarded, MIGRATIONS, { clock, logger, waitMs });
			logger.info(
				{
					database: launch ? "embedded" : "given",
					attached: launch?.attached,
					created: launch?.created,
					directory: launch?.location.cluster,
					programs: launch?.programs,
					migrations: applied.length,
					ms: Math.round(clock.monotonic() - began),
				},
				"database ready",
			);
			const isNew = applied.length === Object.keys(MIGRATIONS).length;
			this.others = otherClusters(this.#options.dataDir, launch?.location, isNew);
			if (this.others.length > 0)
				logger.warn(
					{ others: this.others },
					`using ${isNew ? "a new, empty" : "a relocated"} database although another one exists in ${this.others[0]}; if data is missing, check DATA_DIR and DATABASE_URL`,
				);
		} catch (error) {
			await this.#endPools();
			throw error;
		}
		if (this.#embedded) scope.every(WATCH_MS, () => this.#watch());
		// Probe the database while the breaker is open. Otherwise even a short outage would cause requests to be rejected
		// until the breaker's open time has elapsed.
		scope.every(PROBE_MS, () => breaker?.state === "open" && this.health());
	}

	/** Closes all connections. Also stops the embedded server, unless `stopServer` is false or it has other clients. */
	async stop(): Promise<void> {
		this.#stopping = true;
		// Wait for a restart in progress, which would otherwise leave PostgreSQL running.
		await this.#relaunch;
		const mayStop = this.#options.stopServer !== false && !this.#options.keepsServer?.();
		const others = this.#embedded && mayStop ? await this.#otherClients() : 1;
		await this.#endPools();
		if (others === 0) await this.#embedded?.stop();
	}

	/** Checks that the server responds within two seconds, has free disk space and accepts writes. Callers share one check. */
	async health(): Promise<DatabaseHealth> {
		this.#checking ??= this.#check().finally(() => {
			this.#checking = undefined;
		});
		return this.#checking;
	}

	/** Usage of each connection pool. */
	get pools(): PoolView[] {
		return Object.entries(this.#pools ?? {}).map(([name, pool]) => poolView(name, pool));
	}

	/** Returns the end of the write-ahead log, for tracking a replica. */
	logEnd(): Promise<LogEnd> {
		return logEnd(this.#started.health, HEALTH_TIMEOUT_MS);
	}

	async #check(): Promise<DatabaseHealth> {
		const { breaker, clock } = this.#options;
		const began = clock.monotonic();
		try {
			await this.#started.health.query({
				text: "select 1",
				query_timeout: HEALTH_TIMEOUT_MS,
			} as pg.QueryConfig);
			breaker?.observe(true);
			// PostgreSQL can respond while the breaker is still open. Report it as unhealthy until the breaker closes,
			// because requests are still rejected.
			if (breaker?.state === "open")
				return { healthy: false, error: "the database is recovering from an outage" };
			// Neither problem opens the breaker, because reads may still work.
			const error =
				(await this.#diskSpace.problem(this.#embedded?.directory)) ??
				(await refusalOf(this.#started.health, HEALTH_TIMEOUT_MS));
			return error === undefined
				? { healthy: true, latency_ms: clock.monotonic() - began }
				: { healthy: false, error };
		} catch (error) {
			breaker?.observe(false);
			return { healthy: false, error: (error as Error).message };
		}
	}

	/** Restarts a crashed embedded server. A failure is retried at the next check. */
	async #watch(): Promise<void> {
		if (!this.#embedded || this.#stopping || this.#relaunch !== null || this.#embedded.pid() !== undefined)
			return;
		this.#relaunch = this.#restart(this.#embedded);
		await this.#relaunch;
		this.#relaunch = null;
	}

	async #restart(embedded: EmbeddedPostgres): Promise<void> {
		const { breaker, logger } = this.#options;
		logger.error({}, "the embedded database has stopped; restarting it");
		try {
			const { connection } = await embedded.start();
			// The old port may be taken by now; new connections read their pool's options.
			for (const pool of Object.values(this.#started)) pool.options.port = connection.port;
			breaker?.reset();
			logger.info({ port: connection.port }, "the embedded database has restarted");
		} catch (error) {
			logger.error({ error: (error as Error).message }, "the embedded database could not be started");
		}
	}

	get #started(): Readonly<Record<keyof typeof CONNECTIONS, pg.Pool>> {
		if (!this.#pools) throw new Error("The database is not started.");
		return this.#pools;
	}

	#createPools(connection: pg.ClientConfig): Record<keyof typeof CONNECTIONS, pg.Pool> {
		const { logger } = this.#options;
		const create = (max: number): pg.Pool =>
			createPool(connection, max, (error) => {
				if (!this.#stopping) logger.warn({ error: error.message }, "idle database connection lost");
			});
		const { health, reads, requests, writes } = CONNECTIONS;
		// With up to two workers, each gets the full pool sizes; with more, the sizes are divided. Every pool keeps at
		// least two connections, so that one busy connection cannot block all waiting queries.
		const share = (max: number): number =>
			Math.max(2, Math.floor(max / Math.max(1, (this.#options.workers ?? 1) / 2)));
		return {
			writes: create(share(writes)),
			requests: create(share(requests)),
			reads: create(share(reads)),
			health: create(health),
		};
	}

	async #endPools(): Promise<void> {
		await Promise.all(Object.values(this.#pools ?? {}).map((pool) => pool.end()));
	}

	async #requireVersion(pool: pg.Pool): Promise<void> {
		let version: number;
		try {
			const { rows } = await pool.query<{ version: number }>(
				"select current_setting('server_version_num')::int as version",
			);
			version = rows[0]?.version ?? 0;
		} catch (cause) {
			const where = this.#embedded ? "embedded database" : "database of DATABASE_URL";
			const { message } = cause as Error;
			const hint = message.includes("unsupported startup parameter")
				? " The connection pooler rejects this parameter. Remove it and use ALTER ROLE ... SET; see docs/hosted-postgresql.md."
				: "";
			throw new Error(`The ${where} cannot be reached: ${message}.${hint}`, { cause });
		}
		if (version < MIN_VERSION)
			throw new Error(
				`PostgreSQL 16 or newer is required, but the server at DATABASE_URL has version ${Math.floor(version / 10_000)}.`,
			);
	}

	/**
	 * Counts the connections of other processes, so that PostgreSQL is not stopped while another Sensocto server uses it.
	 */
	async #otherClients(): Promise<number> {
		try {
			const { rows } = await this.pool.query<{ others: number }>({
				text: `select count(*)::int as others from pg_stat_activity
					where backend_type = 'client backend' and application_name <> $1`,
				values: [applicationName()],
				query_timeout: HEALTH_TIMEOUT_MS,
			} as pg.QueryConfig);
			return rows[0]?.others ?? 0;
		} catch {
			return 0; // An unresponsive server has no clients to protect.
		}
	}
}

/** Timeout for terminating a connection, in ms. */
const END_MS = 5_000;

/**
 * Terminates the connections of dead Sensocto servers and waits until they have closed.
 *
 * A killed server's last transaction may still be committing when the next server starts. The new server must see that
 * transaction when it checks which samples are stored, or the device would resend the samples and they would be stored
 * twice.
 * @param prefix start of the `application_name` of these connections; the server's process id follows
 */
async function endOrphans(pool: pg.Pool, prefix: string): Promise<void> {
	const { rows } = await pool.query<{ pid: number; owner: string }>(
		`select pid, substr(application_name, length($1) + 1) as owner from pg_stat_activity
		where backend_type = 'client backend' and starts_with(application_name, $1) and pid <> pg_backend_pid()`,
		[prefix],
	);
	for (const { owner, pid } of rows) {
		const id = Number(owner);
		// A connection with this process's own id is from an earlier run: in a container, the id is the same at every
		// start.
		const isOurs = id !== process.pid && isAlive(id);
		if (!isOurs) await pool.query("select pg_terminate_backend($1, $2)", [pid, END_MS]);
	}
}
