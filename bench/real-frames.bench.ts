import type { BenchContext, Result } from "./benchmark.ts";
import { NORMAL_LOAD, OURS, RELEASE_PEERS, startAll } from "./comparison.ts";
import { BatchFleet, DEVICES, VIEWERS, WINDOW_MS, type Workload } from "./load/batch-fleet.ts";
import { SIGNALS } from "./load/client-batches.ts";
import { type Subject, startBatchingWs } from "./peers/peer.ts";
import { cpuUsedUs, isDatabase, treeUsage } from "./process-tree.ts";
import { ratioOf, spreadOf } from "./statistics.ts";

export const name = "real-frames";
export const description = `${DEVICES} devices send a batch every ${WINDOW_MS} ms, a third each in the format of the web UI, the Python client and the Swift client, and ${VIEWERS} viewers watch all of them. The batches have acceleration and rotation at 60 Hz or an ECG at 250 Hz, with or without batch numbers. The ECG also runs without the heart analysis, which the \`ws\` server lacks. Measures CPU time per sample, including the database, compared with the previous release and a batching \`ws\` server. Fails unless every sample is delivered and stored`;

const PEERS = [{ name: "batching ws", start: startBatchingWs }, ...RELEASE_PEERS];

const WORKLOADS: readonly Workload[] = Object.entries(SIGNALS).flatMap(([kind, signal]) => [
	{ name: kind, signal, isNumbered: false },
	{ name: `numbered ${kind}`, signal, isNumbered: true },
]);

/** The compiler's threads are busy for about ten seconds after the workload changes. */
const WARM_UP_MS = 15_000;
const TURN_MS = 6_000;

/** CPU time per sample, in µs. */
interface Cost {
	all: number;
	database: number;
}

/** Sends without a pause from the given time on, and returns the cost of each turn. */
async function measure({ pid }: Subject, fleet: BatchFleet, from: number, turns: number): Promise<Cost[]> {
	let window = from;
	const play = async (ms: number): Promise<void> => {
		for (const end = window + ms; window < end; window += WINDOW_MS) await fleet.sendWindow(window);
	};
	await play(WARM_UP_MS);
	const costs: Cost[] = [];
	while (costs.length < turns) {
		const sentBefore = fleet.sent;
		const before = treeUsage(pid);
		await play(TURN_MS);
		const after = treeUsage(pid);
		const samples = fleet.sent - sentBefore;
		costs.push({
			all: cpuUsedUs(before, after) / samples,
			database: cpuUsedUs(before, after.filter(isDatabase)) / samples,
		});
	}
	await fleet.expectDelivered();
	return costs;
}

/** Each server needs about a tenth of a core, so all run at the same time. That leaves time for the warm-up. */
async function compareOn(
	workload: Workload,
	subjects: readonly Subject[],
	turns: number,
): Promise<Record<string, Cost[]>> {
	const fleets = subjects.map((subject) => new BatchFleet(subject, workload));
	try {
		for (const fleet of fleets) await fleet.connect();
		// The fleets' frames are evenly staggered, so that no server always runs directly after another.
		const staggerMs = WINDOW_MS / DEVICES / fleets.length;
		const from = Date.now();
		const costs = await Promise.all(
			subjects.map((subject, k) => measure(subject, fleets[k]!, from + k * staggerMs, turns)),
		);
		await fleets[subjects.findIndex((subject) => subject.name === OURS)]!.expectStored();
		return Object.fromEntries(subjects.map((subject, k) => [subject.name, costs[k]!]));
	} finally {
		for (const fleet of fleets) fleet.close();
	}
}

export async function run(context: BenchContext): Promise<Result> {
	const missingPeers: string[] = [];
	const subjects = await startAll(context, { peers: PEERS, settings: NORMAL_LOAD }, missingPeers);
	const metrics: Result["metrics"] = {};
	try {
		for (const workload of WORKLOADS) {
			context.log(workload.name);
			const costs = await compareOn(workload, subjects, context.repeats);
			const ours = costs[OURS]!;
			for (const [subject, turns] of Object.entries(costs)) {
				metrics[`${workload.name}: ${subject}`] = spreadOf(
					turns.map(({ all }) => all),
					"µs/sample",
				);
				if (subject !== OURS)
					metrics[`${workload.name}: ratio to ${subject}`] = ratioOf(turns, ours, ({ all }) => all);
			}
			metrics[`${workload.name}: ${OURS} database`] = spreadOf(
				ours.map(({ database }) => database),
				"µs/sample",
			);
		}
	} finally {
		for (const subject of subjects) await subject.stop();
	}
	return { metrics, missingPeers };
}
