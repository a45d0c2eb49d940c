import { waitUntil } from "@sensocto/testkit";
import { Kysely, PostgresDialect, sql } from "kysely";
import { Migrator } from "kysely/migration";
import pg from "pg";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { version } from "../version.ts";
import type { Migrations } from "./all-migrations.ts";
import { migrate, NewerDataError } from "./migrate.ts";
import { serverLeaseMigration } from "./migrations/0068-server-lease.ts";
import type { Schema } from "./schema.ts";
import { DatabaseInUseError } from "./server-lease.ts";
import { startTemporaryDatabase, type TemporaryDatabase } from "./temporary-database.ts";

const step = (text: string, isCompatible = false): Migrations[string] => ({
	isCompatible,
	up: async (db) => void (await sql.raw(text).execute(db)),
});
const OLD = { "1-notes": step("create table notes (id int)") };
const NEW = { ...OLD, "2-titles": step("alter table notes add column title text", true) };

describe("migrate", () => {
	let temporary: TemporaryDatabase;
	let pool: pg.Pool;
	let kysely: Kysely<Schema>;
	let warnings: object[];
	const logger = { warn: (fields: object) => void warnings.push(fields) };

	beforeAll(async () => {
		temporary = await startTemporaryDatabase();
	});
	afterAll(() => temporary.stop());
	beforeEach(async () => {
		const { options } = temporary.database.pool;
		pool = new pg.Pool({ ...options, password: options.password });
		kysely = new Kysely({ dialect: new PostgresDialect({ pool }) });
		await pool.query("drop schema public cascade; create schema public");
		warnings = [];
	});
	afterEach(async () => {
		// `end` resolves before the sockets have closed, so stopping the server can still terminate one of them.
		pool.on("error", () => {});
		await pool.end();
	});

	it("accepts unknown migrations that are marked compatible", async () => {
		await migrate(kysely, NEW);
		expect(await migrate(kysely, OLD, { logger })).toEqual([]);
		expect(warnings).toEqual([{ migrations: ["2-titles"] }]);
		expect(await migrate(kysely, NEW)).toEqual([]);
	});

	it("names the newest version that applied an incompatible migration", async () => {
		await migrate(kysely, { ...NEW, "3-a": step("select"), "4-b": step("select") });
		await expect(migrate(kysely, OLD)).rejects.toThrow(
			`needs Sensocto ${version()}, which applied 3-a, 4-b.`,
		);
		await pool.query(`update kysely_migration set version =
			case name when '2-titles' then '2.0.0' when '3-a' then '1.10.0' else '1.9.0' end`);
		const refused = migrate(kysely, { ...OLD, "5-c": step("create table c ()") });
		await expect(refused).rejects.toThrow(NewerDataError);
		await expect(refused).rejects.toThrow("needs Sensocto 1.10.0");
		expect((await pool.query("select to_regclass('c') as c")).rows).toEqual([{ c: null }]);
	});

	describe("while an earlier version is running", () => {
		const LEASED = { "0-lease": serverLeaseMigration, ...OLD };
		const BREAKING = { ...LEASED, "3-a": step("create table a ()") };
		const RENEW = "update server_lease set expires_at = now() + interval '1 h'";
		const hasTable = async () => (await pool.query("select to_regclass('a') as a")).rows[0].a !== null;
		beforeEach(async () => {
			await migrate(kysely, LEASED);
			await pool.query("insert into server_lease values (true, gen_random_uuid(), 'old:4000', '', 1, now())");
			await pool.query(RENEW);
		});

		it("applies compatible migrations, and refuses incompatible ones", async () => {
			const refused = migrate(kysely, { ...BREAKING, ...NEW });
			await expect(refused).rejects.toThrow(DatabaseInUseError);
			await expect(refused).rejects.toThrow(/\(old:4000\) is using this database.* migrations 3-a\./);
			expect(await hasTable()).toBe(false);
			expect(await migrate(kysely, { ...LEASED, ...NEW })).toEqual(["2-titles"]);
		});

		it("opens the held gate of an earlier release only after it has stopped", async () => {
			await migrate(kysely, { ...LEASED, "2-gate": step("select", true) });
			const next = { ...LEASED, "2-gate": step("select") };
			await expect(migrate(kysely, next)).rejects.toThrow(/is using this database.* migrations 2-gate\./);
			await pool.query("delete from server_lease");
			expect(await migrate(kysely, LEASED)).toEqual([]);
			expect(await migrate(kysely, next)).toEqual([]);
			await expect(migrate(kysely, LEASED)).rejects.toThrow("which applied 2-gate");
		});

		it("waits until it has stopped", async () => {
			const migrating = migrate(kysely, BREAKING, { logger, waitMs: 60_000 });
			await waitUntil(() => warnings.length > 0);
			expect(await hasTable()).toBe(false);
			await pool.query("delete from server_lease");
			expect(await migrating).toEqual(["3-a"]);
		});

		it("rolls back if it renews an expired lease during the migration", async () => {
			await pool.query("update server_lease set expires_at = now()");
			const renewing = { ...BREAKING, "4-b": { up: async () => void (await pool.query(RENEW)) } };
			await expect(migrate(kysely, renewing)).rejects.toThrow(DatabaseInUseError);
			expect(await hasTable()).toBe(false);
		});
	});

	it("shares its table with the migrator of the first releases", async () => {
		const released = (migrations: Migrations) =>
			new Migrator({ db: kysely, provider: { getMigrations: async () => migrations } }).migrateToLatest();
		expect((await released(OLD)).error).toBeUndefined();
		await expect(migrate(kysely, {})).rejects.toThrow("needs a newer version of Sensocto");
		expect(await migrate(kysely, NEW)).toEqual(["2-titles"]);
		expect(await released({ ...NEW, "3-a": step("select") })).toMatchObject({
			results: [{ migrationName: "3-a", status: "Success" }],
		});
		await expect(migrate(kysely, NEW)).rejects.toThrow("which applied 3-a");
	});

	it("lets other queries pass while a table is locked, and retries", async () => {
		await migrate(kysely, OLD);
		const reader = await pool.connect();
		await reader.query("begin; select from notes");
		const { pid } = (await reader.query("select pg_backend_pid() as pid")).rows[0];
		const migrating = migrate(kysely, NEW, { logger });
		await waitUntil(() => warnings.length > 0);
		await waitUntil(async () => (await pool.query("select from pg_locks where not granted")).rowCount === 1);
		// Without a lock timeout, this statement would wait behind the migration for as long as the reader stays.
		await pool.query("insert into notes values (1)");
		await reader.query("commit");
		reader.release();
		expect(await migrating).toEqual(["2-titles"]);
		expect(warnings[0]).toMatchObject({ blockers: [{ pid }] });
		expect((await pool.query("select * from notes")).rows).toEqual([{ id: 1, title: null }]);
	});
});
