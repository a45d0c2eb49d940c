import { once } from "node:events";
import { readFileSync, readlinkSync } from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { freePort, waitUntil } from "@sensocto/testkit";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { isAlive } from "../../src/infrastructure/database/embedded/postmaster-pid.ts";
import { connect, RoomClient } from "../harness/cluster-clients.ts";
import { LACKS_NATS } from "../harness/cluster-rig.ts";
import { Installation } from "../harness/installation.ts";
import { type Ports, problemsDuring } from "../harness/steady-traffic.ts";
import type { TestServer } from "../launch-server.ts";

const TIMEOUT_MS = 240_000;
const WITHIN = { timeout: 30_000 };

let installation: Installation;
let server: TestServer;
let ports: Ports;
let settings: Record<string, string>;

function runServer(further: Record<string, string>): void {
	beforeAll(async () => {
		const [https, mqtt] = [await freePort(), await freePort()];
		const share = { SHARE_ENABLED: "true", SHARE_HOST: "127.0.0.1", SHARE_PORT: String(https) };
		settings = { ...share, MQTT_PORT: String(mqtt), ...further };
		installation = new Installation(settings);
		server = await installation.start();
		ports = { https, mqtt, token: /sns_\S+/.exec(await server.cli("token", "create", "test"))![0] };
	}, TIMEOUT_MS);
	afterEach(() => installation.configure(settings));
	afterAll(async () => {
		await server?.stop();
		installation?.remove();
	}, TIMEOUT_MS);
}

/** Returns the build that serves a new connection. */
async function servingBuild(): Promise<unknown> {
	const sent = request(`${server.url}/health/serving`, { agent: false }).end();
	const [response] = (await once(sent, "response")) as [IncomingMessage];
	return response.resume().headers["x-build"];
}

async function isGateOpen(): Promise<boolean> {
	return /^sensocto_upgrade_gate_open 1/m.test(await (await fetch(`${server.url}/metrics`)).text());
}

async function expectReload(): Promise<void> {
	expect(await installation.reload()).toEqual({ code: 0, output: expect.stringContaining("Reloaded in") });
}

async function expectFailure(reason: string): Promise<void> {
	const { code, output } = await installation.reload();
	expect(output).toContain(reason);
	expect(output).toContain("The previous code is still running.");
	expect(code).toBe(1);
}

const post = async (path: string, body: object) => {
	const init = {
		method: "POST",
		headers: { "content-type": "application/json" },
		body: JSON.stringify(body),
	};
	return (await server.request(path, init)).body as Record<string, { id: string }>;
};

function serverProcesses(): number[] {
	const { pid } = server.process;
	const children = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").trim().split(" ");
	return children
		.filter((child) => readFileSync(`/proc/${child}/cmdline`, "utf8").includes("main.ts"))
		.map(Number);
}

describe.skipIf(process.platform !== "linux")("reloading a single server", { timeout: TIMEOUT_MS }, () => {
	runServer({ UPGRADE_GATE: "hold" });

	it("rolls back if the new code cannot start, without refusing a connection", async () => {
		const databasePid = installation.databasePid;
		installation.configure({
			...settings,
			UPGRADE_GATE: "auto",
			SHARE_CERTIFICATE: "/missing/certificate.pem",
		});
		const work = () => expectFailure("/missing/certificate.pem");
		expect(await problemsDuring(server, ports, "rollback", work)).toEqual([]);
		expect(installation.databasePid).toBe(databasePid);
		expect(serverProcesses()).toEqual([]);
		expect(await isGateOpen()).toBe(false);
	});

	it("switches to the new code under load, and keeps the ports, the database and every sample", async () => {
		const databasePid = installation.databasePid;
		installation.install("second");
		installation.configure({ ...settings, UPGRADE_GATE: "auto" });
		expect(await problemsDuring(server, ports, "first", expectReload)).toEqual([]);
		await expect.poll(isGateOpen, WITHIN).toBe(true);
		expect(await servingBuild()).toBe("second");
		expect(installation.databasePid).toBe(databasePid);
	});

	it("leaves clients connected if the new code cannot load or the settings need a restart", async () => {
		const socket = connect(server.url);
		const client = new RoomClient(socket, (await post("/api/rooms", { name: "Calm" })).room!.id);
		await waitUntil(() => client.joins === 1);
		installation.edit("application.ts", (code) => `import "missing-package";\n${code}`);
		await expectFailure("Cannot find package 'missing-package'");
		installation.edit("application.ts", (code) => code);
		installation.configure({ ...settings, WEB_CONCURRENCY: "2" });
		await expectFailure("A change of WEB_CONCURRENCY needs a restart.");
		expect([client.joins, client.channel.state]).toEqual([1, "joined"]);
		await socket.close();
	});

	it("runs its threads and its backup program from the previous code after a failed reload", async () => {
		const broken = "infrastructure/threads.ts";
		const deleted = ["domain/imports/import-thread.ts", "cli/backup-program.ts"];
		onTestFinished(() => {
			for (const file of [broken, ...deleted]) installation.edit(file, (code) => code);
		});
		installation.edit(broken, (code) => `${code}\nthrow new Error("broken build");`);
		for (const file of deleted) installation.delete(file);
		await expectFailure("The new code could not load");

		const upload = { method: "POST", body: "time,level\n1700000000000,1\n1700000001000,2\n" };
		const imported = await server.request("/api/imports?name=tank.csv&wait=60", upload);
		expect(imported.body).toMatchObject({ import: { state: "done" } });
		const backups = async () => (await server.request("/api/admin/backups")).body;
		await post("/api/admin/backups", {});
		await expect.poll(backups, WITHIN).toMatchObject({ running: false });
		expect(await backups()).toMatchObject({ error: null, backups: [expect.anything()] });
	});

	it("continues a session, playback and a slow request across a further reload", async () => {
		const roomId = (await post("/api/rooms", { name: "Studio" })).room!.id;
		const plan = [{ name: "Breathe", duration_s: 3_000, paced: true }];
		const sessionId = (await post(`/api/rooms/${roomId}/sessions`, { name: "Week 1", plan })).session!.id;
		const session = async () => (await server.request(`/api/sessions/${sessionId}`)).body;
		const before = await session();
		const socket = connect(server.url);
		const client = new RoomClient(socket, roomId);
		const pacers: unknown[] = [];
		client.channel.on("pacer", (pacer) => (pacers[client.joins] = pacer));
		await client.add("song");
		await client.channel.push("media", { do: "play" });
		await expect.poll(() => client.media.player?.state, WITHIN).toBe("playing");
		const player = client.media.player;
		const slow = request(`${server.url}/api/sensors/slow/data`, { method: "POST", agent: false });
		slow.write('{"level":');
		const response = once(slow, "response") as Promise<[IncomingMessage]>;

		installation.install("third");
		const reloading = expectReload();
		const isHandingOver = async () =>
			(await fetch(`${server.url}/health/live`)).headers.get("connection") === "close";
		await Promise.race([
			reloading,
			waitUntil(isHandingOver, { timeoutMs: TIMEOUT_MS, what: "the end of keep-alive" }),
		]);
		slow.end("7}");
		expect((await response)[0].resume().statusCode).toBeLessThan(300);
		await reloading;

		expect(await servingBuild()).toBe("third");
		expect(serverProcesses()).toHaveLength(1);
		expect((await server.history("slow", "level"))?.v).toEqual([7]);
		expect(await session()).toMatchObject(before as object);
		await expect.poll(() => client.joins, WITHIN).toBe(2);
		await expect.poll(() => pacers[2], WITHIN).toMatchObject({ run: expect.any(Object) });
		await expect.poll(() => client.media.player, WITHIN).toEqual(player);
		await socket.close();
	});

	it("restarts the database with other binaries, and no request fails", async () => {
		const databasePid = installation.databasePid;
		settings.POSTGRES_BIN = installation.installPostgres();
		installation.configure(settings);
		expect(await problemsDuring(server, ports, "binaries", expectReload)).toEqual([]);
		expect(installation.databasePid).not.toBe(databasePid);
		expect(readlinkSync(`/proc/${installation.databasePid}/exe`)).toContain(settings.POSTGRES_BIN);
	});

	it("ends with the started process after kill -9, and the next start attaches to the database", async () => {
		const [databasePid, [successor]] = [installation.databasePid, serverProcesses()];
		server.process.kill("SIGKILL");
		server = await installation.start();
		await waitUntil(() => !isAlive(successor!), { what: "the end of the orphaned server" });
		expect(installation.databasePid).toBe(databasePid);
		expect(await server.history("first-http", "level")).toBeDefined();
	});

	it("applies a migration that needs a stop during the handover, unless the gate is held", async () => {
		const stopping = `import { sql } from "kysely";
			MIGRATIONS["9999-needs-a-stop"] = { up: (db) => sql\`create table stopped ()\`.execute(db) };`;
		installation.edit("infrastructure/database/all-migrations.ts", (code) => code + stopping);
		await expectFailure("cannot run after the migrations 9999-needs-a-stop");
		installation.configure({ ...settings, UPGRADE_GATE: "auto" });
		expect(await problemsDuring(server, ports, "stop", expectReload)).toEqual([]);
	});

	it("stops the reloaded server and the database on SIGTERM", async () => {
		const processes = [installation.databasePid, ...serverProcesses()];
		expect(processes).toHaveLength(2);
		expect((await server.process.stop()).code).toBe(0);
		await waitUntil(() => !processes.some(isAlive), { what: "the end of all processes" });
		expect(await installation.reload()).toEqual({
			code: 69,
			output: expect.stringContaining("No running server"),
		});
	});
});

describe.skipIf(LACKS_NATS || process.platform !== "linux")(
	"reloading workers",
	{ timeout: TIMEOUT_MS },
	() => {
		runServer({ WEB_CONCURRENCY: "2" });

		it("keeps the workers if the new code cannot load", async () => {
			const workers = serverProcesses();
			installation.edit("application.ts", (code) => `${code}\nthrow new Error("broken build");`);
			await expectFailure("broken build");
			installation.edit("application.ts", (code) => code);
			expect(serverProcesses()).toEqual(workers);
		});

		it("replaces them in turn under load", async () => {
			const [databasePid, before] = [installation.databasePid, serverProcesses()];
			installation.install("second");
			expect(await problemsDuring(server, ports, "workers", expectReload)).toEqual([]);
			expect([await servingBuild(), await servingBuild()]).toEqual(["second", "second"]);
			expect(serverProcesses().map((pid) => before.includes(pid))).toEqual([false, false]);
			expect(installation.databasePid).toBe(databasePid);
		});

		it("restarts the database with other binaries, and loses no sample", async () => {
			const databasePid = installation.databasePid;
			installation.configure({ ...settings, POSTGRES_BIN: installation.installPostgres() });
			const problems = await problemsDuring(server, ports, "binaries", expectReload);
			expect(problems.filter((problem) => !problem.includes("status 503"))).toEqual([]);
			expect(installation.databasePid).not.toBe(databasePid);
			expect((await server.process.stop()).code).toBe(0);
		});
	},
);
