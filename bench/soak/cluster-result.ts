import type { Metric } from "../benchmark.ts";
import type { Machine } from "../machine.ts";
import { type ResultFile, resultFileOf } from "../result-file.ts";
import { significant } from "../statistics.ts";
import type { MixedLoad } from "./mixed-load.ts";
import { RESOURCES, type Resources } from "./probed-cluster.ts";
import { MIB } from "./steadiness.ts";

/** The plan and the measurements of a soak test of the cluster. Memory is that of the first node. */
export interface ClusterRun {
	minutes: number;
	roomsPerSecond: number;
	faultMinutes: number;
	faults: number;
	tallies: MixedLoad["tallies"];
	/** Number of acknowledged batches. */
	batches: number;
	/** Protocol violations, and differences between the acknowledged samples and the history. */
	sampleProblems: string[];
	/** Growth of resident memory and of the heap after garbage collection, in MiB per hour. */
	growth: number;
	heapGrowth: number;
	/** Resident memory and heap after garbage collection at the end of the load, in bytes. */
	rss: number;
	heap: number;
	baseline: Resources;
	remaining: Resources;
	unhandledRejections: number;
}

/** Returns the stored form of a run. */
export function resultOf(run: ClusterRun, machine: Machine): ResultFile {
	const count = (value: number): Metric => ({ value, unit: "" });
	const description = `Runs two nodes for ${run.minutes} minutes with devices, viewers, rooms (${run.roomsPerSecond} created, used and deleted per second), call signalling without media, imports, and a fault every ${run.faultMinutes} minutes. Measures the memory growth of the node that is never restarted, with a forced garbage collection every minute, and counts the resources of both nodes before and after the load`;
	const metrics = {
		growth: { value: significant(run.growth, 3), unit: "MiB/h" },
		"heap growth": { value: significant(run.heapGrowth, 3), unit: "MiB/h" },
		"resident memory": { value: significant(run.rss / MIB, 3), unit: "MiB" },
		heap: { value: significant(run.heap / MIB, 3), unit: "MiB" },
		...Object.fromEntries([
			...RESOURCES.flatMap((name) => [
				[`${name} before`, count(run.baseline[name])],
				[`${name} after`, count(run.remaining[name])],
			]),
			...Object.entries(run.tallies).flatMap(([name, { done, failed }]) => [
				[`${name} completed`, count(done)],
				[`${name} failed`, count(failed)],
			]),
		]),
		faults: count(run.faults),
		"acknowledged batches": count(run.batches),
		"problems with samples": count(run.sampleProblems.length),
		"unhandled rejections": count(run.unhandledRejections),
	};
	// The run began with the process.
	return resultFileOf({ name: "cluster-soak", description }, { metrics }, machine, 0);
}
