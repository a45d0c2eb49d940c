import { execFile } from "node:child_process";
import { mkdirSync, readlinkSync, rmSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { freePort, launchProcess, waitUntil } from "@sensocto/testkit";
import pg from "pg";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { MIGRATIONS } from "../../src/infrastructure/database/all-migrations.ts";
import { readAccess } from "../../src/infrastructure/database/embedded/cluster-access.ts";
import { connection } from "../../src/infrastructure/database/embedded/embedded-postgres.ts";
import { isAlive, readPostmaster } from "../../src/infrastructure/database/embedded/postmaster-pid.ts";
import { hasCommit, PREVIOUS_RELEASE } from "../harness/previous-release.ts";
import { problemsDuring } from "../harness/steady-traffic.ts";
import { serverSettings, TestServer, temporaryDirectory } from "../launch-server.ts";

// Operators have one folder, in which npm replaces the files of the running server. These tests use their commands.

const ROOT = path.join(import.meta.dirname, "../../../..");
const RELEASES = ["f60cb778", PREVIOUS_RELEASE];
const TIMEOUT_MS = 1_200_000;
/** An operator's PATH, without this checkout's programs and without a PostgreSQL that would take precedence. */
const PATH = process.env
	.PATH!.split(path.delimiter)
	.filter((folder) => !folder.startsWith(ROOT) && !folder.includes("postgresql"))
	.join(path.delimiter);
const NPM = { PATH, npm_config_prefer_offline: "true", npm_config_audit: "false", npm_config_fund: "false" };

const directory = temporaryDirectory();
afterAll(() => rmSync(directory, { recursive: true, force: true }), TIMEOUT_MS);

async function run(cwd: string, [command, ...args]: string[], env = {}): Promise<string> {
	const options = { cwd, env: { ...process.env, ...NPM, ...env }, maxBuffer: 2 ** 24 };
	return (await promisify(execFile)(command!, args, options)).stdout.trim();
}

/** Returns a commit with the current code, including changes to tracked files. */
async function currentCommit(): Promise<string> {
	const identity = ["-c", "user.name=test", "-c", "user.email=test@example.org"];
	// `git stash create` fails if only a file's modification time has changed. This refreshes the index.
	await run(ROOT, ["git", "status", "--porcelain"]);
	return (
		(await run(ROOT, ["git", ...identity, "stash", "create"])) || run(ROOT, ["git", "rev-parse", "HEAD"])
	);
}

/** Packs a checkout that `npm ci` has built, and returns the file. */
async function pack(checkout: string, name: string): Promise<string> {
	const folder = path.join(directory, name);
	mkdirSync(folder);
	const listing = await run(checkout, ["npm", "pack", "--ignore-scripts", "--pack-destination", folder]);
	return path.join(folder, listing.split("\n").at(-1)!);
}

/** Starts a server with `start`, runs `upgrade` while devices send, and checks the server afterwards. */
async function expectUpgrade(folder: string, [command, ...args]: string[], upgrade: string[][]) {
	const [https, mqtt] = [await freePort(), await freePort()];
	const env = serverSettings({
		...NPM,
		AUTH_MODE: "open",
		DATA_DIR: path.join(folder, ".data"),
		MQTT_PORT: String(mqtt),
		SHARE_ENABLED: "true",
		SHARE_HOST: "127.0.0.1",
		SHARE_PORT: String(https),
	});
	const cluster = path.join(env.DATA_DIR!, "pg18");
	const started = await launchProcess(command!, args, { cwd: folder, env });
	onTestFinished(() => started.stop().then(() => {}), TIMEOUT_MS);
	const server = await TestServer.ready(started, env);
	const send = (route: string, body: object) =>
		server.request(route, {
			method: "POST",
			headers: { "content-type": "application/json" },
			body: JSON.stringify(body),
		});
	const created = await run(folder, ["npx", "--no", "sensocto", "token", "create", "devices"], env);
	const ports = { https, mqtt, token: /sns_\S+/.exec(created)![0] };
	expect((await send("/api/rooms", { name: "Before" })).status).toBe(201);

	const problems = await problemsDuring(server, ports, "upgrade", async () => {
		for (const step of upgrade) await run(folder, step, env);
	});

	// The database of an earlier release restarts while that release serves, so a request may be refused. Its handover
	// also closes each new connection whose request it has not read yet. If the request has arrived, that is a reset.
	const accepted = /status 503|^(slow-)?https?: Error: (socket hang up|read ECONNRESET)$/;
	expect(problems.filter((problem) => !accepted.test(problem))).toEqual([]);
	expect((await send("/api/rooms", { name: "After" })).status).toBe(201);
	expect(JSON.stringify(await server.request("/api/rooms"))).toContain("Before");
	expect(await problemsDuring(server, ports, "afterwards", async () => {})).toEqual([]);
	expect((await server.request("/health/ready")).body).toMatchObject({
		checks: { database: { healthy: true } },
	});
	const { pid, port } = readPostmaster(cluster)!;
	expect(readlinkSync(`/proc/${pid}/exe`)).not.toMatch(/node_modules|deleted/);
	const client = new pg.Client(connection(readAccess(cluster).password, port));
	await client.connect();
	const { rows } = await client
		.query("select name from kysely_migration order by name")
		.finally(() => client.end());
	expect(rows.map(({ name }) => name)).toEqual(Object.keys(MIGRATIONS));
	expect((await started.stop()).code).toBe(0);
	await waitUntil(() => !isAlive(pid), { what: "the end of the database" });
}

const isSkipped = process.platform !== "linux" || !RELEASES.every(hasCommit);
let currentFile: string | undefined;

describe.skipIf(isSkipped).each(RELEASES)("upgrading %s in place", { timeout: TIMEOUT_MS }, (release) => {
	let releasedFile: string;

	it("works in a checkout, with `git checkout` and `npm run reload`", async () => {
		const checkout = path.join(directory, `checkout-${release}`);
		onTestFinished(() => rmSync(checkout, { recursive: true, force: true }), TIMEOUT_MS);
		const current = await currentCommit();
		await run(directory, ["git", "clone", "--shared", "--no-checkout", ROOT, checkout]);
		await run(checkout, ["git", "checkout", release]);
		await run(checkout, ["npm", "ci"]);
		releasedFile = await pack(checkout, release);
		await expectUpgrade(
			checkout,
			["node", "scripts/start.mjs"],
			[
				["git", "checkout", current],
				["npm", "run", "reload"],
			],
		);
		currentFile ??= await pack(checkout, "current");
	});

	it("works with a packed file, with `npm install` and `sensocto reload`", async () => {
		// Otherwise, npm would install a package named "undefined".
		expect([releasedFile, currentFile], "the files that the previous test packs").not.toContain(undefined);
		const folder = path.join(directory, `installed-${release}`);
		onTestFinished(() => rmSync(folder, { recursive: true, force: true }), TIMEOUT_MS);
		mkdirSync(folder);
		await run(folder, ["npm", "install", "--prefix", folder, releasedFile]);
		await expectUpgrade(
			folder,
			[path.join(folder, "node_modules/.bin/sensocto"), "start"],
			[
				["npm", "install", currentFile!],
				["npx", "--no", "sensocto", "reload"],
			],
		);
	});
});
