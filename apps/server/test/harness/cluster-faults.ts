// Runs three nodes behind HAProxy under load, and injects each fault in turn. `cluster-faults.alone.test.ts` starts this program
// in network and process namespaces of its own, so everything that it starts ends with it.
import assert from "node:assert/strict";
import { rmSync, writeSync } from "node:fs";
import { networkInterfaces } from "node:os";
import { setTimeout as delay } from "node:timers/promises";
import { format } from "node:util";
import { waitUntil } from "@sensocto/testkit";
import { temporaryDirectory } from "../launch-server.ts";
import { connect, RoomClient, SampleWatcher } from "./cluster-clients.ts";
import { BALANCER_URL, Machine, startHub } from "./cluster-network.ts";
import { ClusterRig } from "./cluster-rig.ts";
import { DurableWriter } from "./durable-writer.ts";
import { BATCH_SAMPLES } from "./sample-plan.ts";
import { rowDifferences } from "./stored-samples.ts";

assert.deepEqual(
	Object.keys(networkInterfaces()),
	["lo"],
	"this program must run in an empty network namespace",
);

const report = (...parts: unknown[]) => writeSync(1, `${format(...parts)}\n`);
/** A viewer that reconnects together with a device may miss live samples for this long, in ms. */
const ALLOWED_GAP_MS = 3_000;
const WITHIN = { timeoutMs: 60_000 };
const rig = await ClusterRig.create(0);
const machines = [await Machine.create(1), await Machine.create(2), await Machine.create(3)] as const;
const [natsUrl, databaseUrl] = [new URL(rig.settings.NATS_URL!), new URL(rig.settings.DATABASE_URL!)];
const addresses = await startHub(machines, {
	nats: Number(natsUrl.port),
	database: Number(databaseUrl.port),
});
[natsUrl.hostname, databaseUrl.hostname] = [addresses.nats, addresses.database];
const settings = {
	...rig.settings,
	NATS_URL: natsUrl.href,
	DATABASE_URL: databaseUrl.href,
	DRAIN_WAIT_S: "1",
};
await Promise.all(machines.map((machine) => machine.start(settings)));

async function api(path: string, body?: object, url = BALANCER_URL) {
	const init = body && {
		method: "POST",
		body: JSON.stringify(body),
		headers: { "content-type": "application/json" },
	};
	const response = await fetch(url + path, { ...init, signal: AbortSignal.timeout(10_000) });
	assert.ok(response.ok, `${path}: ${response.status}`);
	return response.json();
}

interface Node {
	id: string;
	status: { links: string[]; rooms: number } | null;
}

async function linkedNodes(): Promise<Node[]> {
	const isWhole = async () => {
		const { nodes }: { nodes: Node[] } = await api("/api/admin/nodes").catch(() => ({ nodes: [] }));
		return nodes.length === 3 && nodes.every(({ status }) => status?.links.length === 2) && nodes;
	};
	return waitUntil(isWhole, { ...WITHIN, what: "three linked nodes" });
}

await linkedNodes();
// Consecutive connections go to consecutive nodes, so every node has devices, viewers and a room.
const writers = Array.from(
	{ length: 6 },
	(_, n) => new DurableWriter(connect(BALANCER_URL), `device-${n}`, Date.now()),
);
await Promise.all(writers.map((writer) => writer.open()));
const sensorIds = writers.map(({ sensorId }) => sensorId);
const watchers = machines.map(() => new SampleWatcher(connect(BALANCER_URL), sensorIds));
const rooms: { clients: RoomClient[]; added: string[] }[] = [];
for (const machine of machines) {
	const { room } = await api("/api/rooms", { name: "Room" });
	const first = new RoomClient(connect(machine.url), room.id);
	await first.add("first");
	rooms.push({
		clients: [first, ...machines.map(() => new RoomClient(connect(BALANCER_URL), room.id))],
		added: ["first"],
	});
}
setInterval(() => {
	for (const writer of writers) writer.write();
}, 200);

/** Checks that devices are acknowledged, viewers are served, and every room has one owner and all acknowledged entries. */
async function check(fault: string): Promise<void> {
	await linkedNodes();
	const targets = writers.map(({ lastSeq }) => lastSeq + 1);
	await waitUntil(() => writers.every(({ ackedSeq }, n) => ackedSeq >= targets[n]!), {
		...WITHIN,
		what: "acknowledgements",
	});
	const hasNewest = (watcher: SampleWatcher) =>
		sensorIds.every((id, n) => watcher.has(id, targets[n]! * BATCH_SAMPLES - 1));
	await waitUntil(() => watchers.every(hasNewest), { ...WITHIN, what: "new samples at every viewer" });
	await Promise.all(
		rooms.map(async ({ added, clients }) => {
			const title = `entry-${added.length}`;
			await clients.at(-1)!.add(title);
			added.push(title);
			const isComplete = ({ titles }: RoomClient) => added.every((each) => titles.includes(each));
			await waitUntil(() => clients.every(isComplete), WITHIN).catch(() => {
				const states = clients.map(({ channel, titles }) => `${channel.state}: ${titles}`);
				assert.fail(`after "${fault}", not every playlist has ${added}\n${states.join("\n")}`);
			});
		}),
	);
	assert.equal(
		(await linkedNodes()).reduce((sum, { status }) => sum + status!.rooms, 0),
		rooms.length,
	);
	assert.deepEqual(
		writers.flatMap(({ problems }) => problems),
		[],
	);
	assert.deepEqual(
		watchers.flatMap(({ duplicates }) => duplicates),
		[],
	);
	report(`survived: ${fault} (longest gap ${Math.max(...watchers.map((each) => each.takeLongestGap()))} ms)`);
}

/** Also checks that no viewer misses a sample. That cannot hold when a node dies with the only copy in memory. */
async function withoutLoss(fault: string, inject: () => Promise<void>, allowedMs = 0): Promise<void> {
	const began = performance.now();
	const from = writers.map(({ lastSeq }) => lastSeq * BATCH_SAMPLES);
	await inject();
	const to = writers.map(({ lastSeq }) => lastSeq * BATCH_SAMPLES);
	const allowed = ((to[0]! - from[0]!) * allowedMs) / (performance.now() - began);
	await check(fault);
	const missing = watchers.flatMap((watcher) =>
		sensorIds.map((id, n) => watcher.missing(id, from[n]!, to[n]!)),
	);
	assert.deepEqual(
		missing.filter((count) => count > allowed),
		[],
		`samples missing at viewers after: ${fault}`,
	);
}

const lasting = async (ms: number, ...ends: (() => unknown)[]): Promise<void> => {
	await delay(ms);
	for (const end of ends) await end();
};
const nodeCount = async (): Promise<number> => (await rig.query("select from nodes")).length;
const [a, b] = machines;

try {
	await check("nothing");
	await withoutLoss("one node is cut off from NATS", async () => {
		const end = a.cut("nats");
		await delay(4_500);
		// The change reaches the isolated node through the database.
		const { room } = await api("/api/rooms", { name: "During the partition" }, b.url);
		await waitUntil(() => api(`/api/rooms/${room.id}`, undefined, a.url).catch(() => false), {
			...WITHIN,
			what: "the new room",
		});
		assert.equal(await nodeCount(), 3);
		end();
	});
	await withoutLoss("NATS stops and loses messages", async () => {
		rig.nats.process.kill("SIGSTOP");
		await lasting(7_000, () => rig.nats.process.kill("SIGCONT"));
	});
	await withoutLoss("PostgreSQL is down", async () => {
		const restart = rig.killDatabase();
		await delay(6_000);
		// Live data and running rooms continue.
		await rooms[0]!.clients.at(-1)!.add("during-the-outage");
		rooms[0]!.added.push("during-the-outage");
		assert.ok(
			watchers.every((watcher) => watcher.has(sensorIds[0]!, (writers[0]!.ackedSeq + 5) * BATCH_SAMPLES)),
		);
		await restart();
	});
	await withoutLoss("one node is slow", () => lasting(4_000, b.throttle(48)));
	await withoutLoss(
		"all nodes are replaced in turn",
		async () => {
			for (const machine of machines) {
				assert.equal((await machine.server.stop()).code, 0);
				await machine.start(settings);
				await linkedNodes();
			}
		},
		ALLOWED_GAP_MS,
	);
	a.server.kill("SIGSTOP");
	await waitUntil(async () => (await nodeCount()) === 2, { ...WITHIN, what: "the frozen node's removal" });
	a.server.kill("SIGCONT");
	await check("one node freezes");
	await lasting(8_000, b.cut("nats"), b.cut("database"));
	await check("one node is cut off from everything");
	a.server.kill("SIGKILL");
	await a.server.exited;
	rmSync(a.dataDir, { recursive: true });
	a.dataDir = temporaryDirectory();
	await a.start(settings);
	await check("one node is killed and loses its disk");

	const sent = writers.map(({ lastSeq, sensorId, startMs }) => ({ lastSeq, sensorId, startMs }));
	for (const writer of writers) writer.write = () => {};
	await Promise.all(writers.map((writer) => writer.drain()));
	assert.deepEqual(await rowDifferences(rig, sent), []);
	report("survived: the history has every sample once");
} catch (error) {
	report(error, ...machines.map(({ server }) => `\n${server.output.slice(-3_000)}`));
	process.exitCode = 1;
}
for (const { dataDir, server } of machines) {
	server.kill();
	rmSync(dataDir, { recursive: true, force: true });
}
await rig.dispose();
process.exit();
