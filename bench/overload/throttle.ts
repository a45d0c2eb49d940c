import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { allThreadsMs, mainThreadMs } from "../process-tree.ts";

/** Returns the CPU time that counts towards a limit, in ms. A container counts that of all threads. */
export const USED_MS = { main: mainThreadMs, all: allThreadsMs } as const;

/** A limit on the CPU time of a process. */
export interface Limit {
	/** Share of a core. */
	readonly cores: number;
	readonly threads: keyof typeof USED_MS;
}

/** By default, the throttle ends by itself after this time, in ms. */
const MAX_MS = 120_000;

/**
 * Limits the CPU time of a process until `task` has finished. Like a container's CPU limit, it
 * stops the process whenever it has used its quota. A separate process sends the signals, so that the caller's own work
 * does not delay them. Both resume the process, in case the other is killed.
 */
export async function whileThrottled<T>(
	pid: number,
	{ cores, threads }: Limit,
	task: () => Promise<T>,
	maxMs = MAX_MS,
): Promise<T> {
	const throttle = fork(
		join(import.meta.dirname, "throttle-process.ts"),
		[pid, cores, maxMs, threads].map(String),
	);
	const exited = once(throttle, "exit");
	try {
		const result = await task();
		if (throttle.exitCode !== null)
			throw new Error(`the throttle ended early, with status ${throttle.exitCode}`);
		return result;
	} finally {
		throttle.kill("SIGKILL");
		await exited;
		process.kill(pid, "SIGCONT");
	}
}
