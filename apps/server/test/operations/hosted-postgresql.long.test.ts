import { rmSync } from "node:fs";
import path from "node:path";
import { Supervisor, systemClock } from "@sensocto/supervision";
import { waitUntil } from "@sensocto/testkit";
import pg from "pg";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { MIGRATIONS } from "../../src/infrastructure/database/all-migrations.ts";
import { Database, type DatabaseLogger } from "../../src/infrastructure/database/database.ts";
import { migrate } from "../../src/infrastructure/database/migrate.ts";
import {
	silentLogger,
	startTemporaryDatabase,
	type TemporaryDatabase,
	temporaryScope,
} from "../../src/infrastructure/database/temporary-database.ts";
import { BlobFiles } from "../../src/storage/blobs/blob-files.ts";
import { BlobStore } from "../../src/storage/blobs/blob-store.ts";
import { DayMover } from "../../src/storage/history/files/day-mover.ts";
import { HistoryMaintenance } from "../../src/storage/history/hours/maintenance.ts";
import { HistoryReader } from "../../src/storage/history/read/history-reader.ts";
import { reclaimSpace } from "../../src/storage/history/testing/reclaim-space.ts";
import { partitionName } from "../../src/storage/history/write/chunk-partitions.ts";
import { RepoReplicatorPool } from "../../src/storage/history/write/repo-replicator-pool.ts";
import { BrowserSession, register } from "../harness/browser-session.ts";
import { launchPgBouncer, PGBOUNCER, type PgBouncer } from "../harness/launch-pgbouncer.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

const DAY_MS = 86_400_000;
const OLD_DAY = Math.floor(Date.now() / DAY_MS) - 5;
const OLD = OLD_DAY * DAY_MS;
const PASSWORD = "test-only";
/** The session-level lock that earlier releases took for migrations. */
const LEGACY_LOCK = "3853314791062309107";

describe.skipIf(PGBOUNCER === undefined && !process.env.CI)("PgBouncer in transaction mode", () => {
	let temporary: TemporaryDatabase;
	let pooler: PgBouncer;
	let admin: pg.Client;
	let postgresPort: number;
	let warnings: string[] = [];
	const cleanups: (() => unknown)[] = [];
	const logger: DatabaseLogger = { ...silentLogger, warn: (_, message) => void warnings.push(message) };

	const url = (role = "first", port = pooler.port): string =>
		`postgres://${role}:${PASSWORD}@127.0.0.1:${port}/hosted`;

	async function start(databaseUrl = url()): Promise<Database> {
		const database = new Database({ databaseUrl, dataDir: temporary.dataDir, clock: systemClock, logger });
		await database.start(temporaryScope([]));
		cleanups.push(() => database.stop());
		return database;
	}

	async function connect(connectionString = url()): Promise<pg.Client> {
		const client = new pg.Client(connectionString);
		await client.connect();
		cleanups.push(() => client.end());
		return client;
	}

	/** Stores `value` on an old day and on the day after it. */
	async function write(database: Database, sensorId: string, value: number): Promise<void> {
		const history = new RepoReplicatorPool({ database: { get: () => database }, clock: systemClock, logger });
		const supervisor = new Supervisor("test", { strategy: "one_for_one" }, [history.spec()]);
		await supervisor.start();
		const series = history
			.sensor({ sensorId, name: "S", type: "t", connectorId: "c", connectorName: "C", provenance: "real" })
			.series({
				attributeId: "x",
				attributeType: "x",
				unit: null,
				provenance: "real",
				samplingRateHz: 1,
				precision: 32,
				stride: 1,
			});
		for (const time of [OLD, OLD + DAY_MS]) series.append(time, value);
		await history.drain();
		await supervisor.stop();
	}

	/** Occupies all five server connections of the pool and checks each for leftover state. */
	async function expectCleanConnections(): Promise<void> {
		const clients = await Promise.all(Array.from({ length: 5 }, () => connect()));
		await Promise.all(clients.map((client) => client.query("begin")));
		for (const client of clients) {
			const { rows } = await client.query(`
				select name from pg_settings where source = 'session' and setting <> reset_val
					and name <> 'application_name' -- set by PgBouncer itself
				union all select 'advisory lock' from pg_locks where locktype = 'advisory'
				union all select name from pg_prepared_statements
				union all select pg_listening_channels()
				union all select relname from pg_class where relpersistence = 't'`);
			expect(rows).toEqual([]);
		}
		await Promise.all(clients.map((client) => client.query("commit")));
	}

	beforeAll(async () => {
		temporary = await startTemporaryDatabase();
		const { pool } = temporary.database;
		const { password, port, user } = pool.options;
		postgresPort = port!;
		await pool.query(
			`create role first login password '${PASSWORD}'; create role second login password '${PASSWORD}'`,
		);
		await pool.query("create database hosted owner first");
		await pool.query(
			"alter database hosted set timezone = 'Asia/Kolkata'; alter database hosted set datestyle = 'German'",
		);
		admin = new pg.Client(`postgres://${user}:${password}@127.0.0.1:${port}/hosted`);
		await admin.connect();
		pooler = await launchPgBouncer(postgresPort, { first: PASSWORD, second: PASSWORD });
	});
	afterEach(async () => {
		for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
		warnings = [];
	});
	afterAll(async () => {
		await pooler?.stop();
		await admin?.end();
		await temporary?.stop();
	});

	it("migrates once when servers start together, and starts again afterwards", async () => {
		await Promise.all([start(), start(), start()]);
		const { pool } = await start();
		const { rows } = await pool.query("select name from kysely_migration order by name");
		expect(rows.map(({ name }) => name)).toEqual(Object.keys(MIGRATIONS));
		await expectCleanConnections();
	});

	it("uses UTC and ISO dates on every server connection, also after other clients used it", async () => {
		const { pool } = await start();
		for (let round = 0; round < 2; round++) {
			const text = "select current_setting('timezone') as zone, timestamptz '2026-01-31 12:00Z' as noon";
			for (let n = 0; n < 5; n++)
				expect((await pool.query(text)).rows).toEqual([{ zone: "UTC", noon: new Date("2026-01-31T12:00Z") }]);
			await expectCleanConnections();
		}
	});

	it("starts although an earlier release leaked its migration lock", async () => {
		await admin.query("select pg_advisory_lock($1)", [LEGACY_LOCK]);
		cleanups.push(() => admin.query("select pg_advisory_unlock_all()"));
		expect(await (await start()).health()).toMatchObject({ healthy: true });
	});

	it("writes and reads history and moves old days into files", async () => {
		const database = await start();
		const context = { database: { get: () => database }, clock: systemClock };
		const directory = temporaryDirectory();
		cleanups.push(() => rmSync(directory, { recursive: true }));
		const files = new BlobFiles(directory);
		await files.open(0);
		const blobs = new BlobStore({ ...context, files, log: { debug: () => {} } });
		const reader = new HistoryReader(context.database, async ({ hash }) =>
			path.join(directory, files.relativePath(hash)),
		);
		const query = { sensorId: "moved", attributeId: "x", fromMs: OLD, toMs: OLD + DAY_MS, maxPoints: 100 };
		await write(database, "moved", 7);
		expect((await reader.read(query))?.v).toEqual([7, 7]);
		const retention = { waveform: 0, scalar: 0, rollup: 0 };
		await new HistoryMaintenance({ ...context, logger, retention, waiting: () => 0 }).runOnce();
		const mover = new DayMover({ ...context, log: logger, afterDays: 2, store: (body) => blobs.store(body) });
		expect(await mover.run()).toBe(1);
		await reclaimSpace(context.database);
		expect((await reader.read(query))?.v).toEqual([7, 7]);
		expect(warnings).toEqual([]);
		await expectCleanConnections();
	});

	it("runs a server that signs users in, and the command line tool", async () => {
		const server = await TestServer.launch({ DATABASE_URL: url() });
		try {
			await register(server, "ann@example.org", "good password");
			expect(await server.cli("admin", "ann@example.org")).toContain("is now an admin");
			const browser = new BrowserSession(server);
			await browser.post("/api/auth/sign-in/email", { email: "ann@example.org", password: "good password" });
			expect((await browser.get("/api/me")).body.user).toMatchObject({
				email: "ann@example.org",
				role: "admin",
			});
		} finally {
			await server.stop();
		}
		await expectCleanConnections();
	});

	it("logs a wait for another server's migration, which does not block an installation in another schema", async () => {
		const first = await start();
		await write(first, "of-first", 1);
		const [entered, release] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
		const up = async (): Promise<void> => {
			entered.resolve();
			await release.promise;
			throw new Error("rolled back");
		};
		const slow = migrate(first.kysely, { ...MIGRATIONS, "9999-slow": { up } }).catch(
			(error: Error) => error.message,
		);
		cleanups.push(release.resolve);
		await entered.promise;
		const waiting = start();
		// The default search_path is "$user", public: the tables of the first installation are visible behind this schema.
		await admin.query("create schema second authorization second");
		const second = await start(url("second"));
		await write(second, "of-second", 2);
		await waitUntil(() => warnings.some((message) => message.includes("waiting for a lock")));
		release.resolve();
		expect(await slow).toContain("9999-slow");
		await waiting;
		const sensors = "select external_id as id from sensors where external_id like 'of-%'";
		expect((await first.pool.query(sensors)).rows).toEqual([{ id: "of-first" }]);
		expect((await second.pool.query(sensors)).rows).toEqual([{ id: "of-second" }]);
		const { rows } = await admin.query(`select v from second.${partitionName(OLD_DAY)}`);
		expect(rows).toEqual([{ v: [2] }]);
		await expectCleanConnections();
	});

	it("selects a schema by the options parameter on a direct connection", async () => {
		await start();
		await admin.query("create schema third authorization first");
		const direct = (schemas: string): string =>
			`${url("first", postgresPort)}?options=-csearch_path%3D${schemas}`;
		await start(direct("third,public"));
		expect(warnings).toEqual([expect.stringContaining("later schema of search_path")]);
		await start(direct("third"));
		expect((await admin.query("select from third.kysely_migration")).rowCount).toBe(
			Object.keys(MIGRATIONS).length,
		);
		await expect(start(direct("absent"))).rejects.toThrow("search_path names no schema");
	});

	it("explains a search_path that the pooler rejects or drops", async () => {
		const options = "?options=-csearch_path%3Dother";
		await expect(start(url() + options)).rejects.toThrow(/ALTER ROLE/);
		const dropping = await launchPgBouncer(postgresPort, { first: PASSWORD }, [
			"ignore_startup_parameters = options",
		]);
		cleanups.push(dropping.stop);
		await expect(start(url("first", dropping.port) + options)).rejects.toThrow(/ALTER ROLE/);
	});
});
