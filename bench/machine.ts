import { arch, cpus, loadavg, platform, release, totalmem } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";

/** The highest CPU usage of other processes at which a result is published, in percent of all cores. */
const MAX_BUSY_PERCENT = 15;
/** The highest load average per core for a result without a CPU usage. The preceding benchmark alone can leave 3. */
const MAX_LOAD_PER_CORE = 4;

const SAMPLE_MS = 3_000;
/** The processes of the preceding benchmark can take a few seconds to exit. */
const MAX_SAMPLES = 4;

/** The machine that a result was measured on, and its load. */
export interface Machine {
	cpu: string;
	cores: number;
	memoryGib: number;
	system: string;
	node: string;
	/** One-minute load average before the run. It includes the preceding benchmark. */
	loadBefore: number;
	/** CPU usage in the seconds before the run, in percent of all cores. */
	busyPercent?: number;
}

export function describeMachine(): Machine {
	const processors = cpus();
	return {
		cpu: processors[0]?.model.trim() ?? "unknown",
		cores: processors.length,
		memoryGib: Math.round(totalmem() / 2 ** 30),
		system: `${platform()} ${release()} ${arch()}`,
		node: process.version,
		loadBefore: Math.round((loadavg()[0] ?? 0) * 100) / 100,
	};
}

/** Describes the machine with its CPU usage, after waiting briefly for it to become quiet. */
export async function observeMachine(sample: () => Promise<number> = sampleBusyPercent): Promise<Machine> {
	let busyPercent = await sample();
	for (let count = 1; count < MAX_SAMPLES && busyPercent > MAX_BUSY_PERCENT; count++)
		busyPercent = await sample();
	return { ...describeMachine(), busyPercent };
}

/** Returns the reason why a run's result cannot be trusted, if the machine was busy at its start. */
export function busyReason({ busyPercent, cores, loadBefore }: Machine): string | undefined {
	if (busyPercent === undefined)
		return loadBefore > MAX_LOAD_PER_CORE * cores
			? `the load average was ${loadBefore} at the start`
			: undefined;
	if (busyPercent <= MAX_BUSY_PERCENT) return undefined;
	return `other processes used ${busyPercent} % of the CPU at the start (the limit is ${MAX_BUSY_PERCENT} %)`;
}

async function sampleBusyPercent(): Promise<number> {
	const before = cpuTimes();
	await sleep(SAMPLE_MS);
	const after = cpuTimes();
	const busy = after.busy - before.busy;
	return Math.round((100 * busy) / (busy + after.idle - before.idle));
}

function cpuTimes(): { busy: number; idle: number } {
	const sum = { busy: 0, idle: 0 };
	for (const { times } of cpus()) {
		sum.busy += times.user + times.nice + times.sys + times.irq;
		sum.idle += times.idle;
	}
	return sum;
}
