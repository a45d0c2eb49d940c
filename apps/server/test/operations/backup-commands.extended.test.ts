import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { CLI_PROGRAM, type LaunchedProcess, launchProcess, waitUntil } from "@sensocto/testkit";
import pg from "pg";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { CLUSTER_ROLE, readAccess } from "../../src/infrastructure/database/embedded/cluster-access.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

describe("sensocto backup and restore", () => {
	let server: TestServer;
	let folder: string;

	const launch = (dataDir: string, ...args: string[]): Promise<LaunchedProcess> =>
		launchProcess(process.execPath, [CLI_PROGRAM, ...args], { cwd: folder, env: { DATA_DIR: dataDir } });

	async function run(dataDir: string, ...args: string[]): Promise<string> {
		const command = await launch(dataDir, ...args);
		return `${(await command.exited).code}: ${command.output}`;
	}

	const values = async (on: TestServer): Promise<readonly unknown[]> =>
		(await on.history("counter", "n"))?.v ?? [];

	beforeAll(async () => {
		folder = temporaryDirectory();
		server = await TestServer.launch();
	});
	afterAll(async () => {
		await server?.stop();
		rmSync(folder, { recursive: true, force: true });
	});

	it("moves a server that is receiving samples to an empty folder", async () => {
		let isSending = true;
		const sending = (async () => {
			for (let n = 0; isSending && n < 10_000; n++)
				await server.request("/api/sensors/counter/data", { method: "POST", body: JSON.stringify({ n }) });
		})();
		await waitUntil(async () => (await values(server)).length > 0);
		const before = (await values(server)).length;
		const output = await run(server.dataDir, "backup", "live");
		isSending = false;
		await sending;
		expect(output).toMatch(/^0: Backed up .*health data and secrets/s);
		expect(await run(server.dataDir, "restore", "live", "--replace")).toMatch(/^1: .*is using the database/s);

		const dataDir = path.join(folder, "restored");
		writeFileSync(path.join(folder, "cut"), readFileSync(path.join(folder, "live")).subarray(0, -1));
		expect(await run(dataDir, "restore", "cut")).toMatch(/^1: .*damaged or incomplete/);
		expect(existsSync(dataDir)).toBe(false);
		expect(await run(dataDir, "restore", "live")).toMatch(/^0: .*Restored/s);
		const restored = await TestServer.launch({ DATA_DIR: dataDir });
		try {
			const stored = await values(restored);
			expect(stored.length).toBeGreaterThanOrEqual(before);
			expect(stored).toEqual([...stored.keys()]);
			const secretOf = (on: TestServer): string => readFileSync(path.join(on.dataDir, "secret"), "utf8");
			expect(secretOf(restored)).toBe(secretOf(server));
		} finally {
			await restored.stop();
		}
	});

	it("reports an incomplete backup, which is encrypted, in every command", async () => {
		await queryDatabase(server.dataDir, "insert into blobs (hash, size) values (repeat('0', 64), 1)");
		writeFileSync(path.join(folder, "passphrase"), "correct horse\r\n");
		const args = ["incomplete", "--passphrase-file", "passphrase"];
		expect(await run(server.dataDir, "backup", ...args)).toMatch(/^2: .*is encrypted/s);
		const dataDir = path.join(folder, "from-incomplete");
		const checked = await run(dataDir, "restore", ...args, "--check");
		expect(checked).toMatch(/^2: .*incomplete is incomplete \(missing or damaged stored files: 1\)/s);
		expect(checked).toContain("0".repeat(64));
		expect(await run(dataDir, "restore", ...args)).toMatch(/^2: .*Everything else was restored/s);
		writeFileSync(path.join(folder, "passphrase"), "");
		expect(await run(server.dataDir, "backup", ...args)).toMatch(/^1: .*passphrase file is empty/);
	});

	it("leaves no usable file and no lock if the backup is killed", async () => {
		const { password, port } = readAccess(path.join(server.dataDir, "pg18"));
		const blocker = new pg.Client({
			host: "127.0.0.1",
			port,
			user: CLUSTER_ROLE,
			password,
			database: "postgres",
		});
		await blocker.connect();
		await blocker.query("begin; lock table favorites");
		const backup = await launch(server.dataDir, "backup", "killed");
		const connections = (condition: string) =>
			queryDatabase(
				server.dataDir,
				`select from pg_stat_activity where application_name = 'sensocto-${backup.pid}' and ${condition}`,
			);
		await waitUntil(async () => (await connections("wait_event_type = 'Lock'")).length > 0, {
			timeoutMs: 80_000,
		});
		backup.kill();
		await blocker.end();
		await waitUntil(async () => (await connections("true")).length === 0);
		const left = readdirSync(folder).filter((name) => name.startsWith("killed"));
		expect(left).toEqual([expect.stringMatching(/\.partial$/)]);
		expect(await run(server.dataDir, "restore", left[0]!, "--check")).toMatch(
			/^1: .*(incomplete|not a Sensocto backup)/,
		);
	});
});
