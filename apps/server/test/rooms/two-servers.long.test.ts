import { rmSync } from "node:fs";
import { SensoctoSocket } from "@sensocto/client";
import { freePort, type LaunchedProcess } from "@sensocto/testkit";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { CrashRig } from "../harness/crash-rig.ts";
import { DurableWriter } from "../harness/durable-writer.ts";
import { IsolatedProcess, isolationProblem } from "../harness/isolated-process.ts";
import { differences, rowDifferences } from "../harness/stored-samples.ts";
import { SERVER_COMMAND, serverSettings, spawnServer, TestServer } from "../launch-server.ts";

const ROUNDS = Number(process.env.TWO_SERVERS_ROUNDS ?? 1);
const READY = /ready at http:\/\/[^:]+:(\d+)/;
/** Timeout of a step on a busy machine, in ms. */
const STEP_MS = 90_000;
const ROUND_MS = 4 * STEP_MS;

describe("two servers on one data directory", () => {
	let rig: CrashRig;
	let socket: SensoctoSocket;
	let writer: DurableWriter;
	/** Servers started in addition to the rig's. */
	const others: LaunchedProcess[] = [];

	beforeEach(async () => {
		rig = await CrashRig.create();
		await rig.start();
		socket = new SensoctoSocket(rig.url);
		socket.connect();
		writer = new DurableWriter(socket, "kept", Date.now() - 43_200_000);
		await writer.open();
	});
	afterEach(async () => {
		await socket.close();
		for (const other of others.splice(0)) {
			other.kill("SIGKILL");
			await other.exited;
		}
		await rig.dispose();
	});

	async function isolated(settings: Readonly<Record<string, string>>): Promise<IsolatedProcess> {
		const other = await IsolatedProcess.launch(...SERVER_COMMAND, settings);
		others.push(other.process);
		return other;
	}

	/** Expects this server to return every acknowledged sample once. */
	async function expectAllStored(server: TestServer = rig.server): Promise<void> {
		expect(await differences(server, writer)).toEqual([]);
		expect(await rowDifferences(rig, [writer])).toEqual([]);
		expect(writer.problems).toEqual([]);
	}

	async function write(batches: number): Promise<void> {
		for (let batch = 0; batch < batches; batch += 1) writer.write();
		await writer.drain();
	}

	it(
		`an overlapping restart loses nothing (rounds: ${ROUNDS})`,
		async () => {
			for (let round = 0; round < ROUNDS; round += 1) {
				const settings = { DATA_DIR: rig.dataDir, PORT: String(await freePort()), AUTH_MODE: "open" };
				const waiting = await spawnServer(settings);
				others.push(waiting);
				await Promise.all([
					waiting.waitForOutput(/another server is using this database/, STEP_MS),
					write(5),
				]);
				expect(waiting.output).not.toMatch(READY);
				await rig.server.process.stop(STEP_MS);
				const next = await TestServer.ready(waiting, settings);
				await expectAllStored(next);
				await Promise.all([next.process.stop(STEP_MS), rig.start()]);
				socket.connect();
				await expectAllStored();
			}
		},
		ROUNDS * ROUND_MS,
	);

	it("a second server exits with a message when its wait times out, and the first keeps running", async () => {
		const second = await spawnServer({ DATA_DIR: rig.dataDir, DATABASE_WAIT_S: "1" });
		others.push(second);
		expect((await second.exited).code).toBe(69);
		expect(second.output).toMatch(
			new RegExp(`Another Sensocto server \\(http://.*:${rig.port}\\) is using this database`),
		);
		await write(5);
		await expectAllStored();
	});

	it("a server that was frozen until another took over exits", async () => {
		const frozen = rig.server.process;
		frozen.kill("SIGSTOP");
		const next = await TestServer.launch({ DATA_DIR: rig.dataDir }).finally(() => frozen.kill("SIGCONT"));
		others.push(next.process);
		expect((await frozen.exited).code).toBe(70);
		expect(frozen.output).toContain("has taken over the database");
		await next.process.stop(STEP_MS);
	});

	const problem = isolationProblem();
	it.skipIf(problem !== undefined)(
		`a server in another container waits, names the owner and takes over all data, ${ROUNDS} times${problem === undefined ? "" : ` (skipped: ${problem})`}`,
		async () => {
			for (let round = 0; round < ROUNDS; round += 1) {
				await write(5);
				const settings = serverSettings({ DATA_DIR: rig.dataDir, PORT: String(rig.port) });
				const other = await isolated(settings);
				const [, address] = await other.process.waitForOutput(
					/in use by the server at (http[^ ;"]+)/,
					STEP_MS,
				);
				expect(new URL(address!).port).toBe(String(rig.port));
				if (round % 2 === 1) {
					// The database outlives its server, so the directory is still in use.
					await rig.killServer();
					await rig.start();
					socket.connect();
				}
				await write(5);
				expect(other.process.output).not.toMatch(READY);
				await rig.server.process.stop(STEP_MS);
				await other.process.waitForOutput(READY, STEP_MS);
				await other.stop();
				await rig.start();
				socket.connect();
				await expectAllStored();
			}
		},
		ROUNDS * ROUND_MS,
	);

	it.skipIf(problem !== undefined)(
		"if both start on an empty directory, one creates the database and the other waits",
		async () => {
			await rig.server.process.stop(STEP_MS);
			rmSync(rig.cluster, { recursive: true });
			const settings = serverSettings({ DATA_DIR: rig.dataDir, PORT: String(rig.port) });
			const [here, elsewhere] = await Promise.all([spawnServer(settings), isolated(settings)]);
			others.push(here);
			const stops = new Map<LaunchedProcess, () => Promise<unknown>>([
				[here, () => here.stop(STEP_MS)],
				[elsewhere.process, () => elsewhere.stop()],
			]);
			const ready = (each: LaunchedProcess) => each.waitForOutput(READY, STEP_MS).then(() => each);
			const first = await Promise.race([...stops.keys()].map(ready));
			const second = first === here ? elsewhere.process : here;
			await second.waitForOutput(/is in use by/, STEP_MS);
			await stops.get(first)!();
			await ready(second);
			await stops.get(second)!();
		},
		ROUND_MS,
	);
});
