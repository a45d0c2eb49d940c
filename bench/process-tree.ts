import { readdirSync, readFileSync } from "node:fs";

/** Resource usage of one process, read from /proc (Linux only). */
export interface ProcessUsage {
	pid: number;
	/** Name of the executable. */
	command: string;
	/** User and system time of all its threads, in µs. */
	cpuUs: number;
	/** Resident memory in bytes. */
	rssBytes: number;
}

function read(path: string): string {
	try {
		return readFileSync(path, "utf8");
	} catch {
		// The process exited between two reads, so its usage is no longer available.
		return "";
	}
}

function list(path: string): string[] {
	try {
		return readdirSync(path);
	} catch {
		// The process has exited.
		return [];
	}
}

/** Returns the IDs of a process and all its descendants, parents before children. */
export function processTree(pid: number): number[] {
	const children = list(`/proc/${pid}/task`).flatMap((thread) =>
		read(`/proc/${pid}/task/${thread}/children`).trim().split(" ").filter(Boolean).map(Number),
	);
	return [pid, ...children.flatMap(processTree)];
}

/** Returns the current usage of a process, or zeros if it has exited. */
export function processUsage(pid: number): ProcessUsage {
	let cpuUs = 0;
	for (const thread of list(`/proc/${pid}/task`)) {
		cpuUs += Number(read(`/proc/${pid}/task/${thread}/schedstat`).split(" ")[0] || 0) / 1_000;
	}
	const status = read(`/proc/${pid}/status`);
	return {
		pid,
		command: /^Name:\s+(.*)$/m.exec(status)?.[1] ?? "",
		cpuUs,
		rssBytes: Number(/^VmRSS:\s+(\d+)/m.exec(status)?.[1] ?? 0) * 1_024,
	};
}

/** Returns the CPU time of a process's main thread, in ms. @throws Error if the process has exited */
export function mainThreadMs(pid: number): number {
	return Number.parseInt(readFileSync(`/proc/${pid}/schedstat`, "latin1"), 10) / 1e6;
}

/** Returns the CPU time of all threads of a process in ms, in steps of 10. @throws Error if the process has exited */
export function allThreadsMs(pid: number): number {
	const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
	const [userTicks, systemTicks] = stat.slice(stat.lastIndexOf(")")).split(" ").slice(12, 14);
	return 10 * (Number(userTicks) + Number(systemTicks));
}

/**
 * Returns the CPU time of a process and its descendants in ms, in steps of 10 per process. Unlike {@link treeUsage}, it
 * includes the threads and processes that have exited.
 */
export const treeMs = (pid: number): number => statMs(pid, "own") + descendantsMs(pid);

/** Returns the part of {@link treeMs} that a process's descendants have used. */
export function descendantsMs(pid: number): number {
	const running = processTree(pid).slice(1);
	return running.reduce(
		(sum, each) => sum + statMs(each, "own") + statMs(each, "exited"),
		statMs(pid, "exited"),
	);
}

/** Returns the CPU time of a process, or of the children that it has waited for, in ms. */
function statMs(pid: number, of: "own" | "exited"): number {
	const stat = read(`/proc/${pid}/stat`);
	const [userTicks = 0, systemTicks = 0] = stat
		.slice(stat.lastIndexOf(")"))
		.split(" ")
		.slice(of === "own" ? 12 : 14);
	return 10 * (Number(userTicks) + Number(systemTicks));
}

/** Returns how often the threads of a process have gone to sleep. Each of these sleeps ends with a wake-up. */
export function sleepCount(pid: number): number {
	const ofThread = (thread: string): number =>
		Number(/^voluntary_ctxt_switches:\s+(\d+)/m.exec(read(`/proc/${pid}/task/${thread}/status`))?.[1] ?? 0);
	return list(`/proc/${pid}/task`).reduce((sum, thread) => sum + ofThread(thread), 0);
}

/** Returns the usage of a process and of each of its descendants. */
export function treeUsage(pid: number): ProcessUsage[] {
	return processTree(pid).map(processUsage);
}

/** Sums CPU time or memory over processes. */
export function total(processes: readonly ProcessUsage[], of: "cpuUs" | "rssBytes"): number {
	return processes.reduce((sum, use) => sum + use[of], 0);
}

/**
 * Returns the CPU time in µs used between two snapshots. Processes that exited in between are ignored: the database
 * starts and stops its own processes, and their earlier usage must not be subtracted from the total.
 */
export function cpuUsedUs(before: readonly ProcessUsage[], after: readonly ProcessUsage[]): number {
	const known = new Map(before.map(({ cpuUs, pid }) => [pid, cpuUs]));
	return after.reduce((sum, { cpuUs, pid }) => sum + cpuUs - (known.get(pid) ?? 0), 0);
}

/** Returns whether a process belongs to the database. */
export const isDatabase = ({ command }: ProcessUsage): boolean => command.startsWith("postgres");
