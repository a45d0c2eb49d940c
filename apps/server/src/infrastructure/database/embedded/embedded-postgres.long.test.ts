import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
	chmodSync,
	chownSync,
	cpSync,
	existsSync,
	globSync,
	lstatSync,
	mkdirSync,
	mkdtempSync,
	readFileSync,
	readlinkSync,
	renameSync,
	rmSync,
	statSync,
	truncateSync,
	writeFileSync,
} from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { systemClock } from "@sensocto/supervision";
import { FakeClock, temporaryDataDirectory } from "@sensocto/testkit";
import pg from "pg";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { lockFile } from "../../file-lock.ts";
import { type ChosenBinaries, installedNative } from "./embedded-binaries.ts";
import { EmbeddedPostgres, type Launch } from "./embedded-postgres.ts";
import { findInstalled } from "./installed-programs.ts";
import { isAlive, readPostmaster } from "./postmaster-pid.ts";
import { runAs } from "./run-as.ts";
import { linkLibraries } from "./runtime-copy.ts";

const isRoot = process.getuid?.() === 0;
const directory = mkdtempSync(path.join(tmpdir(), "sensocto-postgres-"));
chmodSync(directory, 0o755); // PostgreSQL runs as another account when the tests run as root.
const dataDir = path.join(directory, "data");
const cluster = path.join(dataDir, "pg18");
const started = new Set<EmbeddedPostgres>();

function launcher(of = dataDir, places = {}): EmbeddedPostgres {
	const embedded = new EmbeddedPostgres(of, systemClock, places);
	started.add(embedded);
	return embedded;
}

function unlockable(reason: string): never {
	throw new Error(reason);
}

async function query<T>({ connection }: Launch, text: string, options = ""): Promise<T[]> {
	const client = new pg.Client({ ...connection, options });
	client.on("error", () => {});
	await client.connect();
	try {
		return (await client.query(text)).rows as T[];
	} finally {
		await client.end();
	}
}

/**
 * A script that launches the database of `of`, writes a row, reports that and keeps running.
 *
 * It switches to the ordinary user `id` only after loading its modules, which may be readable only by root.
 */
function launchingProcess(of: string, places = {}, id?: number): ChildProcess {
	const source = `
		import pg from "pg";
		import { systemClock } from "@sensocto/supervision";
		import { EmbeddedPostgres } from "./embedded-postgres.ts";
		const [of, places, id] = ${JSON.stringify([of, places, id ?? null])};
		if (id !== null) {
			process.chdir("/");
			process.setgroups([]);
			process.setgid(id);
			process.setuid(id);
		}
		const { connection, created } = await new EmbeddedPostgres(of, systemClock, places).start();
		const client = new pg.Client(connection);
		await client.connect();
		await client.query("create table if not exists kept (n int); insert into kept values (1)");
		console.log(JSON.stringify({ created }));
		setInterval(() => {}, 1_000);`;
	return spawn(process.execPath, ["--input-type=module-typescript", "-e", source], {
		cwd: import.meta.dirname,
		stdio: ["ignore", "pipe", "inherit"],
	});
}

/** Copies the installed binaries to `package/native` in `folder`, in the layout of the npm package. */
function copyPrograms(folder: string): string {
	const native = path.join(folder, "package", "native");
	cpSync(installedNative(), native, {
		recursive: true,
		filter: (file) => !lstatSync(file).isSymbolicLink(),
	});
	cpSync(path.join(installedNative(), "..", "package.json"), path.join(folder, "package", "package.json"));
	return native;
}

async function killed(child: ChildProcess): Promise<void> {
	const exit = once(child, "exit");
	child.kill("SIGKILL");
	await exit;
}

afterAll(async () => {
	for (const embedded of started) await embedded.stop();
	rmSync(directory, { recursive: true, force: true });
});

describe("EmbeddedPostgres", () => {
	beforeAll(() => {
		// Leftovers of an interrupted initdb.
		mkdirSync(path.join(`${cluster}.init`, "base"), { recursive: true });
		writeFileSync(path.join(`${cluster}.init`, "PG_VERSION"), "18\n");
	});

	it("ignores a partially initialised cluster and starts a durable, local, password-protected server", async () => {
		const launch = await launcher().start();
		expect(launch).toMatchObject({ attached: false, created: true });
		expect(launch.location.cluster).toBe(cluster);
		const settings = await query<{ name: string; setting: string }>(
			launch,
			`select name, setting from pg_settings where name in
				('fsync', 'synchronous_commit', 'full_page_writes', 'listen_addresses', 'unix_socket_directories')`,
		);
		expect(Object.fromEntries(settings.map(({ name, setting }) => [name, setting]))).toEqual({
			fsync: "on",
			full_page_writes: "on",
			listen_addresses: "127.0.0.1",
			synchronous_commit: "on",
			unix_socket_directories: "",
		});
		const stranger = new pg.Client({ ...launch.connection, password: "guess" });
		await expect(stranger.connect()).rejects.toThrow(/password authentication failed/);
		expect(statSync(path.join(cluster, "sensocto.json")).mode & 0o077).toBe(0);
		expect(readFileSync(launch.location.log, "utf8")).toContain("ready to accept connections");
	});

	it("attaches to a server that is still running", async () => {
		const first = readPostmaster(cluster);
		const launch = await launcher().start();
		expect(launch).toMatchObject({ attached: true, created: false });
		expect(launch.connection.port).toBe(first?.port);
	});

	it("keeps its port over a clean restart", async () => {
		const embedded = launcher();
		const { connection } = await embedded.start();
		await embedded.stop();
		expect(embedded.pid()).toBeUndefined();
		const again = await embedded.start();
		expect(again.attached).toBe(false);
		expect(again.connection).toEqual(connection);
	});

	it("takes another port when its own is occupied", async () => {
		const embedded = launcher();
		const { connection } = await embedded.start();
		await embedded.stop();
		const squatter = createServer().listen(connection.port, "127.0.0.1");
		await once(squatter, "listening");
		const moved = await embedded.start();
		squatter.close();
		expect(moved.connection.port).not.toBe(connection.port);
		await expect(query(moved, "select 1 as one")).resolves.toEqual([{ one: 1 }]);
	});

	it("does not mistake another process for its server when the pid was reused", async () => {
		const embedded = launcher();
		await embedded.start();
		const running = readFileSync(path.join(cluster, "postmaster.pid"), "utf8");
		await embedded.stop();
		const other = spawn("sleep", ["60"], { ...runAs(), stdio: "ignore" });
		writeFileSync(path.join(cluster, "postmaster.pid"), running.replace(/^\d+/, String(other.pid)));
		expect(embedded.pid()).toBeUndefined();
		const launch = await embedded.start();
		other.kill();
		expect(launch.attached).toBe(false);
		await expect(query(launch, "select 1 as one")).resolves.toEqual([{ one: 1 }]);
	});

	it("recovers committed rows after kill -9 of the server", async () => {
		const embedded = launcher();
		const launch = await embedded.start();
		await query(launch, "create table survivors (n int); insert into survivors values (1), (2)");
		process.kill(embedded.pid()!, "SIGKILL");
		const again = await embedded.start();
		expect(again.attached).toBe(false);
		await expect(query(again, "select count(*)::int as n from survivors")).resolves.toEqual([{ n: 2 }]);
	});

	it("starts one server for concurrent launchers", async () => {
		const embedded = launcher();
		await embedded.start();
		await embedded.stop();
		const launches = await Promise.all([launcher().start(), launcher().start(), launcher().start()]);
		expect(launches.filter(({ attached }) => !attached)).toHaveLength(1);
		expect(new Set(launches.map(({ connection }) => connection.port)).size).toBe(1);
	});

	it("rejects a directory that another server uses, and reports that server's address", async () => {
		const first = launcher(dataDir, { address: "http://first:4000" });
		await first.start();
		await launcher().start();
		await first.stop();
		const lock = await lockFile(`${cluster}.lock`, unlockable);
		const clock = new FakeClock();
		const second = new EmbeddedPostgres(dataDir, clock).start();
		let isSettled = false;
		const refused = expect(second).rejects.toThrow(
			/in use by the server at http:\/\/first:4000\. .*DATA_DIR/,
		);
		refused.finally(() => {
			isSettled = true;
		});
		while (!isSettled) await clock.advance(1_000);
		await refused;
		lock?.release();
	});

	it("holds the directory lock while it runs, regardless of which process launched it", async () => {
		const embedded = launcher();
		await embedded.start();
		await expect(lockFile(`${cluster}.lock`, unlockable)).resolves.toBeUndefined();
		await embedded.stop();
		const lock = await lockFile(`${cluster}.lock`, unlockable);
		expect(lock).toBeDefined();
		lock?.release();
	});

	it("reports PostgreSQL's output when it cannot start", async () => {
		const broken = path.join(directory, "broken");
		mkdirSync(path.join(broken, "pg18"), { recursive: true });
		cpSync(path.join(cluster, "sensocto.json"), path.join(broken, "pg18", "sensocto.json"));
		writeFileSync(path.join(broken, "pg18", "PG_VERSION"), "9\n");
		await expect(launcher(broken).start()).rejects.toThrow(
			/did not start \(exited with code 2\)[\s\S]*postgresql.conf/,
		);
	});

	it("gives installation advice on a platform without binaries", () => {
		expect(() => installedNative("sunos", "sparc")).toThrow(/sunos-sparc.*POSTGRES_BIN.*DATABASE_URL/s);
	});

	it("survives kill -9 of the process that launched it", async () => {
		const home = path.join(directory, "orphaned");
		const child = launchingProcess(home);
		await once(child.stdout!, "data");
		const pid = readPostmaster(path.join(home, "pg18"))!.pid;
		await killed(child);
		expect(isAlive(pid)).toBe(true);
		const launch = await launcher(home).start();
		expect(launch.attached).toBe(true);
		await expect(query(launch, "select n from kept")).resolves.toEqual([{ n: 1 }]);
	});
});

describe("the binaries from npm", () => {
	const home = path.join(directory, "upgraded");
	const copies = () => globSync("pg-runtime-*", { cwd: home });
	const usesLibrary = "create table if not exists notes as select to_tsvector('english', 'upgraded')";
	let native: string;
	let embedded: EmbeddedPostgres;

	function setVersion(version: string): void {
		writeFileSync(path.join(native, "../package.json"), JSON.stringify({ version }));
	}

	beforeAll(() => {
		native = copyPrograms(path.join(directory, "npm"));
		setVersion("1");
		embedded = launcher(home, { native });
	});

	it("may be deleted while the server runs", async () => {
		const launch = await embedded.start();
		renameSync(native, `${native}.gone`);
		await query(launch, usesLibrary).finally(() => renameSync(`${native}.gone`, native));
		expect(await embedded.restartIf(["outdated", "replaced"])).toBeUndefined();
	});

	it("take effect with a restart on the same port, which deletes the earlier copy", async () => {
		const before = await embedded.start();
		setVersion("2");
		expect(await embedded.restartIf(["replaced"])).toBeUndefined();
		expect(await embedded.restartIf(["outdated"])).toBe(path.join(home, "pg-runtime-2/native/bin"));
		expect(await query(before, "select from notes")).toHaveLength(1);
		expect(copies()).toEqual(["pg-runtime-2"]);
	});

	it("do not stop the server if they cannot run", async () => {
		const pid = embedded.pid();
		const broken = copyPrograms(path.join(directory, "broken-npm"));
		truncateSync(path.join(broken, "bin/postgres"), 1_000);
		const restart = launcher(home, { native: broken }).restartIf(["outdated"]);
		await expect(restart).rejects.toThrow("not a working PostgreSQL 18");
		expect(embedded.pid()).toBe(pid);
	});

	it("repair a copy whose files a power cut has emptied", async () => {
		await embedded.stop();
		for (const file of globSync(`${home}/pg-runtime-2/native/{bin/postgres,lib/*/plpgsql.*}`))
			truncateSync(file);
		await expect(query(await embedded.start(), "do $$ begin end $$")).resolves.toEqual([]);
	});

	it("repair a copy whose links have become files, and whose files are damaged", async () => {
		await embedded.stop();
		for (const file of globSync(`${home}/pg-runtime-2/native/lib/{lib*,*/plpgsql.*}`)) {
			const { size } = lstatSync(file);
			rmSync(file);
			writeFileSync(file, Buffer.alloc(size));
		}
		await expect(query(await embedded.start(), "do $$ begin end $$")).resolves.toEqual([]);
	});

	it("replace a server whose own files npm has replaced, as happens with earlier releases", async () => {
		linkLibraries(native);
		await embedded.stop();
		const launch = await launcher(home, { postgresBin: path.join(native, "bin") }).start();
		rmSync(native, { recursive: true });
		copyPrograms(path.join(directory, "npm"));
		await expect(query(launch, "do $$ begin end $$")).resolves.toEqual([]);
		expect(await embedded.restartIf(["replaced"])).toContain("pg-runtime-");
	});

	it.runIf(isRoot && process.platform === "linux").for([
		["noexec", "EACCES"],
		["size=300m", "MB are free"],
	])("run in place, with a warning, on a disk with %s", async ([option, reason], { skip }) => {
		const disk = mkdtempSync(path.join(directory, "disk-"));
		skip(spawnSync("mount", ["-t", "tmpfs", "-o", option, "none", disk]).status !== 0, "cannot mount");
		const logger = { warn: vi.fn() };
		const onDisk = launcher(path.join(disk, "data"), { native, logger });
		onTestFinished(async () => {
			await onDisk.stop();
			spawnSync("umount", ["-l", disk]);
		});
		spawnSync("mv", [temporaryDataDirectory("sensocto-disk-"), path.join(disk, "data")]);
		expect(await onDisk.start()).toMatchObject({ programs: path.join(native, "bin") });
		expect(logger.warn).toHaveBeenCalledWith({ reason: expect.stringContaining(reason) }, expect.any(String));
		expect(globSync("data/pg-runtime-*", { cwd: disk })).toEqual([]);
	});
});

const postgresBin = findInstalled(runAs());

describe.skipIf(postgresBin === undefined)("a data directory and two builds of PostgreSQL", () => {
	const native = installedNative();
	const words = "('Zoë'), ('zebra'), ('Ärger'), ('apple'), ('Öl'), ('_'), ('été'), ('日本')";

	it.each<[string, ChosenBinaries, ChosenBinaries]>([
		["from npm", { native }, { postgresBin }],
		["installed", { postgresBin }, { native }],
	])(
		"opens a cluster created by the build %s with the other build, and again with the first",
		async (name, one, other) => {
			const home = path.join(directory, `made ${name}`);
			const first = launcher(home, one);
			const made = await first.start();
			await query(made, `create table words (word text primary key); insert into words values ${words}`);
			const inOrder = "select word from words order by word";
			const before = await query(made, inOrder);
			for (const build of [other, one]) {
				await first.stop();
				const launch = await launcher(home, build).start();
				expect(launch).toMatchObject({ attached: false, created: false });
				expect(launch.programs).toContain(build.postgresBin ?? path.join(home, "pg-runtime-"));
				const byIndex = "-c enable_seqscan=off -c enable_sort=off";
				const bySorting = "-c enable_indexscan=off -c enable_indexonlyscan=off -c enable_bitmapscan=off";
				for (const way of [byIndex, bySorting]) expect(await query(launch, inOrder, way)).toEqual(before);
				await query(launch, "update words set word = word");
				expect(readFileSync(launch.location.log, "utf8")).not.toMatch(/WARNING|ERROR|FATAL|PANIC/);
			}
		},
	);

	it("attaches to a server that the other build runs", async () => {
		const home = path.join(directory, "joined");
		await launcher(home, { native }).start();
		await expect(launcher(home, { postgresBin }).start()).resolves.toMatchObject({ attached: true });
	});
});

describe.runIf(isRoot)("EmbeddedPostgres under root", () => {
	it("runs as another account under a root-only home directory, with readable binaries", async () => {
		const closed = path.join(directory, "closed");
		const shared = path.join(directory, "shared");
		mkdirSync(closed, { mode: 0o700 });
		chmodSync(closed, 0o700);
		const native = copyPrograms(closed);
		const embedded = launcher(path.join(closed, "data"), { shared, native });
		const launch = await embedded.start();
		expect(launch.location.relocated).toBe(true);
		expect(launch.location.cluster.startsWith(shared)).toBe(true);
		expect(readlinkSync(path.join(closed, "data", "pg18"))).toBe(launch.location.cluster);
		expect(statSync(launch.location.cluster).uid).not.toBe(0);
		await expect(query(launch, "select 1 as one")).resolves.toEqual([{ one: 1 }]);
		await embedded.stop();
	});

	it("opens a cluster that belongs to root or to an account other than the default", async () => {
		const embedded = launcher();
		await embedded.start();
		await embedded.stop();
		for (const id of ["4242:4242", "0:0"]) {
			spawnSync("chown", ["-R", id, cluster]);
			const again = launcher();
			await expect(query(await again.start(), "select 1 as one")).resolves.toEqual([{ one: 1 }]);
			await again.stop();
		}
	});

	it("works for an ordinary user", async () => {
		const home = path.join(directory, "ordinary");
		mkdirSync(home);
		chmodSync(directory, 0o755);
		chownSync(home, 65_534, 65_534);
		const native = copyPrograms(home);
		const child = launchingProcess(path.join(home, "data"), { native }, 65_534);
		const [output] = (await once(child.stdout!, "data")) as [Buffer];
		expect(JSON.parse(output.toString())).toEqual({ created: true });
		const pid = readPostmaster(path.join(home, "data", "pg18"))!.pid;
		expect(statSync(`/proc/${pid}`).uid).toBe(65_534);
		await killed(child);
		process.kill(pid, "SIGINT");
		expect(existsSync(path.join(home, "data", "postgres.log"))).toBe(true);
	});
});
