import { randomBytes } from "node:crypto";
import {
	cpSync,
	existsSync,
	mkdirSync,
	readdirSync,
	readFileSync,
	rmSync,
	statSync,
	writeFileSync,
} from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { Supervisor, systemClock } from "@sensocto/supervision";
import { Kysely, PostgresDialect } from "kysely";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { MIGRATIONS } from "../../src/infrastructure/database/all-migrations.ts";
import { createPool } from "../../src/infrastructure/database/create-pool.ts";
import { migrate } from "../../src/infrastructure/database/migrate.ts";
import {
	silentLogger,
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../src/infrastructure/database/temporary-database.ts";
import type { BackupEntry } from "../../src/storage/backup/backup-entry.ts";
import { BackupFile, writeBackupFile } from "../../src/storage/backup/backup-file.ts";
import { createBackup } from "../../src/storage/backup/create-backup.ts";
import { DatabaseSnapshot } from "../../src/storage/backup/database-snapshot.ts";
import type { Installation } from "../../src/storage/backup/installation.ts";
import { lostFiles } from "../../src/storage/backup/lost-files.ts";
import { type RestoreOptions, restoreBackup } from "../../src/storage/backup/restore-backup.ts";
import { BlobFiles, MARKER } from "../../src/storage/blobs/blob-files.ts";
import { FolderStorage } from "../../src/storage/blobs/shared/folder-storage.ts";
import { S3Storage } from "../../src/storage/blobs/shared/s3-storage.ts";
import type { SharedStorage } from "../../src/storage/blobs/shared/shared-storage.ts";
import { parseStorageUrl, type S3Location } from "../../src/storage/blobs/shared/storage-url.ts";
import { bindStore, localStore } from "../../src/storage/blobs/store-binding.ts";
import { CopyRowReader } from "../../src/storage/history/read/copy-row-reader.ts";
import { ChunkPartitions } from "../../src/storage/history/write/chunk-partitions.ts";
import { RepoReplicatorPool } from "../../src/storage/history/write/repo-replicator-pool.ts";
import { launchPgBouncer, PGBOUNCER } from "../harness/launch-pgbouncer.ts";
import { launchSeaweedFs, SEAWEEDFS } from "../harness/launch-seaweedfs.ts";
import { temporaryDirectory } from "../launch-server.ts";

const RELEASED = path.join(import.meta.dirname, "../released");
const PASSWORD = "test-only";

describe("backup and restore", () => {
	let temporary: TemporaryDatabase;
	let databases = 0;
	let warnings: string[] = [];
	/** The data of release 3c44080, and its backup. */
	let source: Installation;
	let file: string;
	const cleanups: (() => unknown)[] = [];

	function folder(): string {
		const directory = temporaryDirectory();
		cleanups.push(() => rmSync(directory, { recursive: true }));
		return directory;
	}

	/** Returns an installation on a new database of a role without special rights. */
	async function empty(port = temporary.database.pool.options.port): Promise<Installation> {
		const database = `backup_${databases++}`;
		await temporary.database.pool.query(`create database ${database} owner app`);
		const pool = createPool(
			{ host: "127.0.0.1", port, user: "app", password: PASSWORD, database },
			3,
			() => {},
		);
		cleanups.push(() => pool.end());
		return { pool, dataDir: folder(), isEmbedded: false, warn: (message) => void warnings.push(message) };
	}

	async function released(release: string): Promise<Installation> {
		const installation = await empty();
		const client = await installation.pool.connect();
		await client.query(readFileSync(path.join(RELEASED, release, "database.sql"), "utf8"));
		client.release(true);
		const data = path.join(RELEASED, release, "data");
		if (existsSync(data)) cpSync(data, installation.dataDir, { recursive: true });
		for (const name of [
			"secret",
			"iroh/identity",
			"spill/a/0/1_b.spill",
			"documents/c.journal",
			"alarm-queue/d",
		]) {
			mkdirSync(path.dirname(path.join(installation.dataDir, name)), { recursive: true });
			writeFileSync(path.join(installation.dataDir, name), randomBytes(16).toString("hex"));
		}
		return installation;
	}

	const upgrade = ({ pool }: Installation, migrations = MIGRATIONS): Promise<string[]> =>
		migrate(new Kysely({ dialect: new PostgresDialect({ pool }) }), migrations);

	async function backUp(installation: Installation, lost = 0): Promise<string> {
		const target = path.join(folder(), "backup");
		expect(await createBackup(installation, target)).toBe(lost);
		expect(await lostFiles(await BackupFile.verify(target))).toHaveLength(lost);
		return target;
	}

	const restore = async (target: Installation, from = file, options?: RestoreOptions): Promise<string[]> =>
		(await restoreBackup(target, await BackupFile.verify(from), options)).migrations;

	/** Returns the files, rows, sequences, constraints and triggers, except what a migration stamps with its own time. */
	async function contentOf({ dataDir, pool }: Installation): Promise<Record<string, unknown>> {
		const { rows } = await pool.query(`
			select relname as name, query_to_xml(format(case
				when relkind = 'S' then 'select last_value, is_called from %s'
				when relname = 'kysely_migration' then 'select name from %s order by 1'
				when relname = 'rooms' then 'select to_jsonb(t) - ''{created_at,updated_at}''::text[] from %s t order by 1'
				when relname = 'connector_sensor_types' then 'select connector_id, owner_id, sensor_type from %s order by 1, 2, 3'
				when relname = 'sensor_types' then 'select name, title, allowed_attributes from %s order by 1'
				when relname = 'housekeeping' then 'select upgraded_at is null, confirmed_at from %s'
				else 'select t::text from only %s t order by 1' end, relname), true, true, '')::text as content
			from pg_class where relnamespace = 'public'::regnamespace and relkind in ('r', 'S') 
				and relname not in ('kysely_migration_lock', 'partition_rewrites', 'store_identity')
			union all select conrelid::regclass || conname, pg_get_constraintdef(oid) from pg_constraint where contype = 'f'
			union all select tgrelid::regclass || tgname, tgenabled::text from pg_trigger where not tgisinternal`);
		const files = readdirSync(dataDir, { recursive: true, encoding: "utf8" })
			.filter((name) => !name.endsWith(MARKER) && statSync(path.join(dataDir, name)).isFile())
			.map((name) => [name, readFileSync(path.join(dataDir, name), "base64")]);
		return Object.fromEntries([...rows.map(({ content, name }) => [name, content]), ...files]);
	}

	beforeAll(async () => {
		temporary = await startTemporaryDatabase();
		await temporary.database.pool.query(`create role app login password '${PASSWORD}'`);
		source = await released("3c44080");
		file = await backUp(source);
		await upgrade(source);
	});
	afterEach(() => {
		warnings = [];
	});
	afterAll(async () => {
		for (const cleanup of cleanups.reverse()) await cleanup();
		await temporary.stop();
	});

	it.each(["9d9743a", "3c44080"])(
		"restores a backup of release %s as an upgrade would leave it",
		async (release) => {
			const [old, target] = [await released(release), await empty()];
			const backup = await backUp(old);
			const missing = await upgrade(old);
			expect(missing).toContain("0069-silence-alarms");
			expect(await restore(target, backup)).toEqual(missing);
			expect(await contentOf(target)).toEqual(await contentOf(old));
			expect(statSync(path.join(target.dataDir, "secret")).mode & 0o777).toBe(0o600);
			expect(warnings).toEqual([]);
		},
	);

	it.skipIf(PGBOUNCER === undefined && !process.env.CI)(
		"works through PgBouncer, whatever the role's settings",
		async () => {
			const pooler = await launchPgBouncer(temporary.database.pool.options.port!, { app: PASSWORD });
			cleanups.push(pooler.stop);
			const [pooled, target] = [await empty(pooler.port), await empty()];
			const { database } = pooled.pool.options;
			await temporary.database.pool.query(
				`alter role app in database ${database} set extra_float_digits = -10`,
			);
			await restore(pooled);
			await restore(target, await backUp(pooled));
			expect(await contentOf(target)).toEqual(await contentOf(source));
		},
	);

	it("reads one snapshot, and does not block writes or the creation of a partition", async () => {
		const live = await empty();
		await restore(live);
		const insert = `insert into sensor_attribute_chunks (series_id, t0, dt, w)
			select 999, $1, '{0}', array[random(), 'NaN', '-0'] from generate_series(1, 20000)`;
		const day = Date.now() - 3 * 86_400_000;
		await live.pool.query(insert, [new Date(day)]);
		const expected = await live.pool.query(
			"select count(*) from sensor_attribute_chunks where series_id = 999",
		);
		const [reader, writer] = [await live.pool.connect(), await live.pool.connect()];
		const snapshot = await DatabaseSnapshot.take(reader);
		// Moves the rows out of the default partition.
		await new ChunkPartitions(systemClock).ensure(writer, [day]);
		await writer.query(insert, [new Date(0)]);
		const copied: string[] = [];
		const collect = (fields: readonly (Buffer | null)[]): void => {
			if (fields[0]!.readInt32BE() === 999) copied.push(fields.map((field) => field?.toString("hex")).join());
		};
		for await (const { content, header } of snapshot.tables()) {
			const bytes = Buffer.concat(await Readable.from(content).toArray());
			if (header.kind === "table" && header.isBinary) await new CopyRowReader(collect).push(bytes);
		}
		expect([copied.length, new Set(copied).size]).toEqual([expected.rows[0].count, 20_000]);
		await writer.query("begin; lock table sensor_attribute_chunks_default nowait");
		for (const client of [reader, writer]) client.release(true);
	});

	it.each([
		["only in a spill file", false],
		["in a spill file and in the database", true],
	])("restores samples once that are %s", async (_, isInBoth) => {
		async function runHistory(
			{ dataDir, pool }: Installation,
			work: (history: RepoReplicatorPool) => unknown,
		): Promise<void> {
			const history = new RepoReplicatorPool({
				database: { get: () => ({ pool, kysely: new Kysely({ dialect: new PostgresDialect({ pool }) }) }) },
				clock: systemClock,
				logger: silentLogger,
				spill: { directory: path.join(dataDir, "spill"), limitBytes: 1e8 },
			});
			const supervisor = new Supervisor("test", { strategy: "one_for_one" }, [history.spec()]);
			await supervisor.start();
			await work(history);
			await supervisor.stop();
		}
		const [live, target, copy] = [await empty(), await empty(), folder()];
		await upgrade(live);
		const down = createPool({ ...live.pool.options, password: "wrong" }, 1, () => {});
		cleanups.push(() => down.end());
		await runHistory({ ...live, pool: down }, (history) => {
			const series = history
				.sensor({
					sensorId: "s",
					name: "S",
					type: "t",
					connectorId: "c",
					connectorName: "C",
					provenance: "real",
				})
				.series({
					attributeId: "x",
					attributeType: "x",
					unit: null,
					provenance: "real",
					samplingRateHz: 1,
					precision: 32,
					stride: 1,
				});
			for (const n of [1, 2, 3]) series.append(n * 1_000, n);
		});
		cpSync(live.dataDir, copy, { recursive: true });
		if (isInBoth) await runHistory(live, (history) => history.drain());
		await restore(target, await backUp({ ...live, dataDir: copy }));
		const values = async () =>
			(await target.pool.query("select value from sensor_attribute_data order by ts")).rows;
		expect(await values()).toHaveLength(isInBoth ? 3 : 0);
		await runHistory(target, (history) => history.drain());
		expect(await values()).toEqual([1, 2, 3].map((value) => ({ value })));
	});

	it("overwrites data only if told to, and never while a server runs", async () => {
		const target = await released("9d9743a");
		await upgrade(target);
		await expect(restore(target)).rejects.toThrow("The database already has Sensocto data");
		await expect(restore({ ...(await empty()), dataDir: target.dataDir })).rejects.toThrow(
			`${target.dataDir} already has`,
		);
		await target.pool.query(
			"insert into server_lease values (true, gen_random_uuid(), 'http://lab:4000', 'm', 1, now() + interval '1 h')",
		);
		await expect(restore(target, file, { replace: true })).rejects.toThrow(
			"(http://lab:4000) is using the database",
		);
		const withLease = await backUp(target);
		await target.pool.query("update server_lease set expires_at = now()");
		await restore(target, withLease, { replace: true });
		expect((await target.pool.query("select from server_lease")).rowCount).toBe(0);
		await restore(target, file, { replace: true });
		expect(await contentOf(target)).toEqual(await contentOf(source));
	});

	it("keeps the target's stores bound with --replace, and deletes no other files without it", async () => {
		const [target, otherNode] = [await empty(), folder()];
		const bind = (dataDir: string) =>
			bindStore(new Kysely({ dialect: new PostgresDialect({ pool: target.pool }) }), localStore(dataDir));
		async function addFile(dataDir: string): Promise<void> {
			const files = new BlobFiles(path.join(dataDir, "blobs"));
			await files.open(0);
			await files.write(Readable.from([Buffer.from("not in the backup")]));
		}
		await addFile(target.dataDir);
		await expect(restore(target)).rejects.toThrow("has stored files that the backup lacks");
		await restore(target, file, { replace: true });
		await target.pool.query("update store_identity set generation = generation + 5");
		await bind(otherNode);
		await addFile(otherNode);
		await restore(target, file, { replace: true });
		expect([await bind(target.dataDir), await bind(otherNode)]).toEqual([true, true]);
	});

	it("leaves the earlier state if a restore fails at its last table", async () => {
		async function* broken(): AsyncGenerator<BackupEntry> {
			yield* (await BackupFile.verify(file)).entries();
			yield { header: { kind: "table", name: "users" }, content: [Buffer.from("no row\n")] };
		}
		const invalid = path.join(folder(), "backup");
		await writeBackupFile(invalid, broken());
		const target = await released("9d9743a");
		const before = await contentOf(target);
		await expect(restore(target, invalid, { replace: true })).rejects.toThrow("no row");
		expect(await contentOf(target)).toEqual(before);
	});

	it("names the version that a newer backup needs, and drops unknown tables only if told to", async () => {
		const newer = await empty();
		await restore(newer);
		await newer.pool.query(`create table later (id serial, room_id uuid references rooms);
			insert into kysely_migration values ('9999-later', '', '7.0.0', false)`);
		await expect(restore(await empty(), await backUp(newer))).rejects.toThrow("needs Sensocto 7.0.0");
		await expect(restore(newer, file, { replace: true })).rejects.toThrow(
			/: public\.later\. .* --drop-unknown/,
		);
		await restore(newer, file, { replace: true, dropUnknown: true });
		expect(await contentOf(newer)).toEqual(await contentOf(source));
	});

	it("leaves the tables of other applications alone", async () => {
		const [shared, target] = [await released("3c44080"), await empty()];
		await shared.pool.query("create table other (id serial); insert into other values (default), (default)");
		await target.pool.query("create table other (id serial); insert into other values (100)");
		await restore(target, await backUp(shared));
		expect(warnings).toEqual([expect.stringContaining("other does not belong to Sensocto")]);
		const { rows } = await target.pool.query("select id, nextval('other_id_seq') as next from other");
		expect(rows).toEqual([{ id: 100, next: 1 }]);
	});

	it("reports missing and damaged stored files, and restores the rest", async () => {
		const [damaged, target] = [await released("3c44080"), await empty()];
		const { hash } = (await damaged.pool.query("select hash from blobs")).rows[0];
		writeFileSync(new BlobFiles(path.join(damaged.dataDir, "blobs")).pathOf(hash), "other content");
		await damaged.pool.query("insert into blobs (hash, size) values (repeat('0', 64), 1)");
		await restore(target, await backUp(damaged, 2));
		expect(warnings).toEqual(
			["is missing", "is damaged", "not restored"].map((text) => expect.stringContaining(text)),
		);
		expect((await target.pool.query("select from blob_refs")).rowCount).toBe(1);
	});

	it("does not count a file as lost that the server deletes during the backup", async () => {
		const live = await released("3c44080");
		await live.pool.query("insert into blobs (hash, size) values (repeat('0', 64), 1)");
		const sharedStorage = new FolderStorage(folder(), {
			clock: systemClock,
			cacheFolder: folder(),
			timeoutMs: 25_000,
		});
		vi.spyOn(sharedStorage, "get").mockImplementation(
			async (hash) => void (await live.pool.query("delete from blobs where hash = $1", [hash])),
		);
		await backUp({ ...live, sharedStorage }, 0);
		expect(warnings).toEqual([expect.stringContaining("deleted during the backup")]);
	});

	it("does not store SECRET_KEY_BASE, and warns if it is missing or different", async () => {
		const configuredSecret = randomBytes(32).toString("hex");
		const backup = await backUp({ ...source, configuredSecret });
		for await (const { header } of (await BackupFile.verify(backup)).entries())
			expect(JSON.stringify(header)).not.toContain(configuredSecret);
		for (const secret of [configuredSecret, undefined, "another"])
			await restore({ ...(await empty()), configuredSecret: secret }, backup);
		expect(warnings).toEqual([expect.stringContaining("Set it before"), expect.stringContaining("differs")]);
	});

	it("restores SECRET_KEY_BASE from an encrypted backup, and stores it only if it is not set", async () => {
		const configuredSecret = randomBytes(32).toString("hex");
		const encrypted = path.join(folder(), "encrypted");
		await createBackup({ ...source, configuredSecret }, encrypted, "correct horse");
		const backup = await BackupFile.verify(encrypted, undefined, ["wrong", "correct horse"]);
		const [without, configured] = [await empty(), { ...(await empty()), configuredSecret }];
		for (const target of [without, configured]) await restoreBackup(target, backup);
		expect(readFileSync(path.join(without.dataDir, "secret"), "utf8")).toBe(configuredSecret);
		expect(readdirSync(configured.dataDir)).not.toContain("secret");
		expect(warnings).toEqual([]);
	});

	async function expectRoundTrip(sharedStorage: SharedStorage): Promise<void> {
		const [node, target] = [{ ...(await empty()), sharedStorage }, await empty()];
		await restore(node);
		expect(await localStore(node.dataDir).list()).toEqual([""]);
		await restore(target, await backUp(node));
		expect(await contentOf(target)).toEqual(await contentOf(source));
	}

	it("writes to and reads from a shared folder", () =>
		expectRoundTrip(
			new FolderStorage(folder(), { clock: systemClock, cacheFolder: folder(), timeoutMs: 25_000 }),
		));

	it.skipIf(SEAWEEDFS === undefined && !process.env.CI)("writes to and reads from S3", async () => {
		const s3 = await launchSeaweedFs();
		cleanups.push(s3.stop);
		const location = parseStorageUrl(s3.url("backup")) as S3Location;
		await expectRoundTrip(new S3Storage(location, { clock: systemClock, timeoutMs: 25_000 }));
	});
});
