import { readFileSync } from "node:fs";
import { waitUntil } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { isAlive } from "../../src/infrastructure/database/embedded/postmaster-pid.ts";
import { connect, SampleWatcher } from "../harness/cluster-clients.ts";
import { LACKS_NATS } from "../harness/cluster-rig.ts";
import { DurableWriter } from "../harness/durable-writer.ts";
import { BATCH_SAMPLES } from "../harness/sample-plan.ts";
import { differences } from "../harness/stored-samples.ts";
import { spawnServer, TestServer, temporaryDirectory } from "../launch-server.ts";

const childrenOf = (pid: number): number[] =>
	readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").trim().split(" ").map(Number);
const commandOf = (pid: number): string => readFileSync(`/proc/${pid}/cmdline`, "utf8");

describe.skipIf(LACKS_NATS || process.platform !== "linux")("WEB_CONCURRENCY", () => {
	it("runs workers on one port, replaces one that is killed, and leaves no process behind", async ({
		onTestFinished,
	}) => {
		const server = await TestServer.launch({ WEB_CONCURRENCY: "2", AUTH_MODE: "open" });
		const sockets = Array.from({ length: 3 }, () => connect(server.url));
		onTestFinished(
			async () => void (await Promise.all([...sockets.map((socket) => socket.close()), server.stop()])),
		);
		expect(server.process.output.match(/ready at/g)).toHaveLength(1);
		const writer = new DurableWriter(sockets[0]!, "shared", Date.now());
		const watchers = sockets.slice(1).map((socket) => new SampleWatcher(socket, ["shared"]));
		await writer.open();
		const write = async (): Promise<void> => {
			writer.write();
			await writer.drain();
			await waitUntil(() =>
				watchers.every((watcher) => watcher.has("shared", writer.lastSeq * BATCH_SAMPLES - 1)),
			);
		};
		await write();
		const metrics = await (await fetch(`${server.url}/metrics`)).text();
		expect(metrics.match(/^sensocto_connections\{worker="\d"\} [1-9]/gm)).toHaveLength(2);

		const workers = () => childrenOf(server.process.pid).filter((pid) => commandOf(pid).includes("main.ts"));
		const [first] = workers();
		process.kill(first!, "SIGKILL");
		await write();
		await waitUntil(() => !workers().includes(first!) && workers().length === 2, { timeoutMs: 60_000 });
		expect(await differences(server, writer)).toEqual([]);

		const children = childrenOf(server.process.pid);
		expect((await server.process.stop()).code).toBe(0);
		await waitUntil(() => !children.some(isAlive), { what: "the end of NATS, the workers and the database" });
	}, 180_000);

	it("says how to install nats-server", async () => {
		const server = await spawnServer({
			DATA_DIR: temporaryDirectory(),
			WEB_CONCURRENCY: "2",
			PATH: "/nonexistent",
		});
		expect((await server.exited).code).toBe(69);
		expect(server.output).toContain("apt install nats-server");
	});
});
