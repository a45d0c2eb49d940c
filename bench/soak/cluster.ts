import { appendFileSync, mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { rowDifferences } from "../../apps/server/test/harness/stored-samples.ts";
import { writePage } from "../benchmarks-page.ts";
import { observeMachine } from "../machine.ts";
import { total, treeUsage } from "../process-tree.ts";
import { refusal, writeResult } from "../result-file.ts";
import { IMPORTED } from "./activities.ts";
import { type ClusterRun, resultOf } from "./cluster-result.ts";
import { FAULTS } from "./faults.ts";
import { MixedLoad } from "./mixed-load.ts";
import { isReleased, ProbedCluster, RESOURCES, type Resources, together } from "./probed-cluster.ts";
import { growthOf } from "./steadiness.ts";

const USAGE = `npm run soak -- cluster [--minutes N] [--rooms-per-second N] [--fault-minutes N]

Runs two nodes for N minutes (default 60) with devices, viewers, rooms (default 10 per second), call signalling and
imports, and injects a fault at intervals (default 5 minutes). Fails if the first node's memory grows, if resources
are not released after the load, if an acknowledged sample is lost, or on an unhandled rejection. Measuring growth
takes about 15 minutes; shorter runs do not write bench/results/cluster-soak.json. Needs Linux and nats-server.
`;

const MINUTE_MS = 60_000;
/** Time that the nodes have to release their resources, in ms. An idle document is kept for 5 minutes. */
const RELEASE_MS = 6 * MINUTE_MS;
/** Time for the nodes to finish their startup jobs and close the idle database connections, in ms. */
const STARTUP_MS = 70_000;
/** A census delays periodic queries, which then need more connections. A pool keeps those for 30 s. */
const COUNT_EVERY_MS = 35_000;

const root = join(import.meta.dirname, "..", "..");

type Plan = Pick<ClusterRun, "minutes" | "roomsPerSecond" | "faultMinutes">;
type Log = (event: object) => void;

/** Returns the lowest count of each resource until `isEnough` or the time is up. Periodic jobs raise counts briefly. */
async function lowest(
	cluster: ProbedCluster,
	log: Log,
	ms: number,
	isEnough: (resources: Resources) => boolean = () => false,
): Promise<Resources> {
	const end = Date.now() + ms;
	const least = await cluster.resources();
	while (!isEnough(together(least)) && Date.now() < end) {
		await sleep(COUNT_EVERY_MS);
		const resources = await cluster.resources();
		log({ resources });
		for (const [index, node] of least.entries())
			for (const name of RESOURCES) node[name] = Math.min(node[name], resources[index]![name]);
	}
	return together(least);
}

/** Injects the faults in turn until the time is up, and takes a census every minute. Returns the number of faults. */
async function endure(cluster: ProbedCluster, load: MixedLoad, plan: Plan, log: Log): Promise<number> {
	const start = Date.now();
	const faults = Object.entries(FAULTS);
	const stepMinutes = Math.min(1, plan.faultMinutes);
	let injected = 0;
	for (let minute = stepMinutes; minute < plan.minutes; minute += stepMinutes) {
		await sleep(Math.max(0, start + minute * MINUTE_MS - Date.now()));
		if (cluster.rig.servers.length < 2) throw new Error("a node has exited by itself");
		const resources = await cluster.resources().catch((error: Error) => error.message);
		const cpuS = Math.round(total(treeUsage(process.pid), "cpuUs") / 1e6);
		log({ minute, resources, cpuS, ...load.tallies });
		cluster.saveLogs();
		if (minute < (injected + 1) * plan.faultMinutes) continue;
		const [fault, inject] = faults[injected++ % faults.length]!;
		log({ fault });
		await inject(cluster);
	}
	await sleep(Math.max(0, start + plan.minutes * MINUTE_MS - Date.now()));
	return injected;
}

async function soak(cluster: ProbedCluster, plan: Plan, log: Log): Promise<ClusterRun> {
	const baseline = await lowest(cluster, log, STARTUP_MS);
	const load = new MixedLoad([cluster.survivor.server.url, cluster.other.server.url], log);
	await load.start(plan.roomsPerSecond);
	const from = Date.now();
	log({ baseline });
	const faults = await endure(cluster, load, plan, log);
	const readings = cluster.readings.filter(({ at }) => at >= from);
	const censuses = cluster.censuses.filter(({ at }) => at >= from);
	await load.stop();
	const { tallies, writers } = load;
	const sampleProblems = [
		...writers.flatMap(({ problems }) => problems),
		...(await rowDifferences(cluster.rig, writers)).filter(
			(difference) => !difference.includes(`${IMPORTED}/`),
		),
	];
	const batches = writers.reduce((sum, { ackedSeq }) => sum + ackedSeq, 0);
	log({ tallies, batches, sampleProblems });
	return {
		...plan,
		faults,
		tallies,
		batches,
		sampleProblems,
		growth: growthOf(readings, ({ rss }) => rss),
		heapGrowth: growthOf(censuses, ({ heapUsed }) => heapUsed),
		rss: readings.at(-1)?.rss ?? Number.NaN,
		heap: censuses.at(-1)?.heapUsed ?? Number.NaN,
		baseline,
		remaining: await lowest(cluster, log, RELEASE_MS, (now) => isReleased(now, baseline)),
		unhandledRejections: cluster.unhandledRejections,
	};
}

async function main(): Promise<number> {
	const { values } = parseArgs({
		options: {
			minutes: { type: "string", default: "60" },
			"rooms-per-second": { type: "string", default: "10" },
			"fault-minutes": { type: "string", default: "5" },
			help: { type: "boolean", default: false },
		},
	});
	const plan: Plan = {
		minutes: Number(values.minutes),
		roomsPerSecond: Number(values["rooms-per-second"]),
		faultMinutes: Number(values["fault-minutes"]),
	};
	if (values.help || !Object.values(plan).every((value) => value > 0 && Number.isFinite(value))) {
		(values.help ? console.log : console.error)(USAGE);
		return values.help ? 0 : 64;
	}
	const folder = mkdtempSync(join(tmpdir(), "sensocto-soak-"));
	console.log(`Readings, events and the nodes' logs are written to ${folder}`);
	const log: Log = (event) =>
		appendFileSync(join(folder, "events"), `${JSON.stringify({ at: Date.now(), ...event })}\n`);
	const machine = await observeMachine();
	const refused = refusal(machine);
	if (refused !== undefined) console.error(refused);
	const cluster = await ProbedCluster.create(root, folder);
	try {
		const run = await soak(cluster, plan, log);
		console.log(JSON.stringify(run));
		const result = resultOf(run, machine);
		if (Number.isNaN(run.growth)) {
			console.log("The run was too short to measure memory growth; no result was written.");
			return result.outcome === "missed" ? 1 : 0;
		}
		if (refused === undefined) writeResult(root, result);
		writePage(root);
		return result.outcome === "met" ? 0 : 1;
	} finally {
		cluster.saveLogs();
		await cluster.rig.dispose();
	}
}

// After a failure, clients would keep reconnecting.
process.exit(await main());
