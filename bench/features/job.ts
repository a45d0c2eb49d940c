import { setTimeout as sleep } from "node:timers/promises";
import { Unavailable } from "../benchmark.ts";
import { descendantsMs, treeMs } from "../process-tree.ts";
import type { Dataset } from "./datasets.ts";
import type { Rig } from "./rig.ts";

/** Shorter work is repeated for this time in ms, because the kernel reports CPU time in steps of 10 ms. */
const MIN_MEASURED_MS = 400;

/** The server is idle if it uses at most `cpuMs` within `periodMs`. */
const IDLE = { cpuMs: 10, periodMs: 150, timeoutMs: 120_000 };

/** The work of one side of a job. */
export interface Work {
	/** Does the work once. Throws if it is rejected or incomplete. */
	run(): Promise<unknown>;
	/** Prepares each turn, outside the measurement. The work then runs only once per turn. */
	reset?(): Promise<unknown>;
	/** The number of samples that a run stores, if their size is of interest. The work then runs only once per turn. */
	readonly storedSamples?: number;
}

/** Creates and stores the data that some work needs. Throws `Unavailable` if a program is not installed. */
export type Prepare = (rig: Rig) => Promise<Work>;

/** A task of a user, with the way to do it in Sensocto and in another program. */
export interface Job {
	readonly name: string;
	readonly ours: Prepare;
	readonly peer?: Peer;
}

interface Peer {
	readonly name: string;
	readonly prepare: Prepare;
	/** Whether the peer is another way to use the server, whose CPU time then counts. */
	readonly usesServer?: true;
}

/** The results of a job, with one value per turn. */
export interface Turns {
	readonly ownMs: number[];
	readonly peerMs: number[];
	readonly bytesPerSample: number[];
	/** The peer that could not be started, with the reason. */
	missingPeer?: string;
}

/** Runs Sensocto and, if `isCompared`, the peer alternately. */
export async function measureJob(job: Job, rig: Rig, repeats: number, isCompared: boolean): Promise<Turns> {
	const turns: Turns = { ownMs: [], peerMs: [], bytesPerSample: [] };
	const ours = await job.ours(rig);
	let peer: Work | undefined;
	try {
		if (isCompared) peer = await job.peer!.prepare(rig);
	} catch (error) {
		if (!(error instanceof Unavailable)) throw error;
		turns.missingPeer = `${job.peer!.name} (${error.message})`;
	}
	for (let turn = 0; turn < repeats; turn++) {
		const bytes = rig.databaseBytes();
		turns.ownMs.push(await cpuMsOf(ours, rig, true));
		if (ours.storedSamples) turns.bytesPerSample.push((rig.databaseBytes() - bytes) / ours.storedSamples);
		if (peer !== undefined) turns.peerMs.push(await cpuMsOf(peer, rig, job.peer!.usesServer === true));
	}
	return turns;
}

/** Returns the CPU time of one run in all processes that the benchmark has started. Its own HTTP client does not count. */
async function cpuMsOf(work: Work, rig: Rig, usesServer: boolean): Promise<number> {
	const reading = async (): Promise<number> => {
		if (!usesServer) return descendantsMs(process.pid) - treeMs(rig.server.pid);
		await untilIdle(rig.server.pid);
		return descendantsMs(process.pid);
	};
	await work.reset?.();
	const before = await reading();
	const endsAt = performance.now() + MIN_MEASURED_MS;
	let runs = 0;
	do {
		await work.run();
		runs++;
	} while ((work.reset ?? work.storedSamples) === undefined && performance.now() < endsAt);
	return ((await reading()) - before) / runs;
}

/** Waits for the work that follows a response, so that it counts towards the job that has caused it. */
async function untilIdle(pid: number): Promise<void> {
	const deadline = performance.now() + IDLE.timeoutMs;
	while (performance.now() < deadline) {
		const before = treeMs(pid);
		await sleep(IDLE.periodMs);
		if (treeMs(pid) - before <= IDLE.cpuMs) return;
	}
	throw new Error(`the server was still busy after ${IDLE.timeoutMs} ms`);
}

/** Returns a peer that runs a task of `peers/feature-tasks.py` on the file of a dataset. */
export function inPython(name: string, task: string, dataset: Dataset, ...args: readonly unknown[]): Peer {
	return { name, prepare: (rig) => rig.python.prepare(task, rig.file(dataset).path, ...args) };
}
