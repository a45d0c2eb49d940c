import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";

/** By default, the throttle ends by itself after this time, in ms. */
const MAX_MS = 120_000;

/**
 * Limits the main thread of a process to a share of a core until `task` has finished. Like a container's CPU limit, it
 * stops the process whenever it has used its quota. A separate process sends the signals, so that the caller's own work
 * does not delay them. Both resume the process, in case the other is killed.
 */
export async function whileThrottled<T>(
	pid: number,
	share: number,
	task: () => Promise<T>,
	maxMs = MAX_MS,
): Promise<T> {
	const throttle = fork(join(import.meta.dirname, "throttle-process.ts"), [pid, share, maxMs].map(String));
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
