import type { Metric } from "../benchmark.ts";
import type { Machine } from "../machine.ts";
import type { ResultFile } from "../result-file.ts";
import { significant } from "../statistics.ts";
import type { MixedLoad } from "./mixed-load.ts";
import { isReleased, RESOURCES, type Resources } from "./probed-cluster.ts";
import { MIB } from "./steadiness.ts";

/** Maximum allowed growth of resident memory, in MiB per hour. */
const MAX_GROWTH = 2;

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

/** Returns whether a run meets all criteria that do not depend on its length. */
export function isClean(run: ClusterRun): boolean {
	return (
		isReleased(run.remaining, run.baseline) &&
		Object.values(run.tallies).every(({ done, failed }) => done > failed) &&
		run.sampleProblems.length === 0 &&
		run.unhandledRejections === 0
	);
}

/** Returns the stored form of a run. */
export function resultOf(run: ClusterRun, machine: Machine, durationMs: number): ResultFile {
	const met = isClean(run) && run.growth <= MAX_GROWTH;
	const count = (value: number): Metric => ({ value, unit: "" });
	return {
		name: "cluster-soak",
		description: `Runs two nodes for ${run.minutes} minutes with devices, viewers, rooms (${run.roomsPerSecond} created, used and deleted per second), call signalling without media, imports, and a fault every ${run.faultMinutes} minutes. Measures the memory growth of the node that is never restarted, with a forced garbage collection every minute, and counts the resources of both nodes before and after the load`,
		target: `≤ ${MAX_GROWTH} MiB per hour, resources back to their baseline, no acknowledged sample lost, no unhandled rejection`,
		outcome: met ? "met" : "missed",
		met,
		acceptable: met,
		metrics: {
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
		},
		missingPeers: [],
		notes: [],
		date: new Date().toISOString(),
		durationS: Math.round(durationMs / 100) / 10,
		machine,
	};
}
