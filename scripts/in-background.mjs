import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { constants, setPriority } from "node:os";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { platformNode } from "../bin/platform-node.mjs";
import { COMPILE_CACHE, ROOT } from "./prepare.mjs";

const LOWEST = constants.priority.PRIORITY_LOW;

/** Linux rejects an unprivileged change of a session's priority within 100 ms of the previous one. */
const CHANGE_INTERVAL_MS = 120;

/**
 * Starts a script of the project at the lowest priority, so that it uses the CPU time that other work leaves idle.
 * The script must not depend on timing. It is killed if this process exits first.
 *
 * @param {string} script
 * @param {string[]} args
 * @param {string} logFile receives the output; a pipe would fill up while this process is blocked
 * @returns {Promise<() => Promise<number>>} a function that waits for the script, prints its output and returns its exit status
 */
export async function startInBackground(script, args, logFile) {
	const log = openSync(logFile, "w");
	const child = spawn(platformNode(), [path.join(ROOT, script), ...args], {
		cwd: ROOT,
		detached: true,
		stdio: ["ignore", log, log],
		env: { ...process.env, NODE_COMPILE_CACHE: COMPILE_CACHE },
	});
	closeSync(log);
	const kill = () => {
		try {
			process.kill(-child.pid, "SIGKILL");
		} catch {
			// It exited while this process was blocked.
		}
	};
	process.once("exit", kill);
	const exited = once(child, "exit").finally(() => process.off("exit", kill));
	await lowerPriority(child.pid);
	return async () => {
		const [status] = await exited;
		process.stdout.write(readFileSync(logFile));
		return status ?? 1;
	};
}

async function lowerPriority(pid) {
	setPriority(pid, LOWEST);
	try {
		// With autogroups (sched(7)), a nice value only counts within its session, and each browser has its own session.
		writeFileSync(`/proc/${pid}/autogroup`, String(LOWEST), { flag: "r+" });
		await delay(CHANGE_INTERVAL_MS);
	} catch {
		// Without autogroups, the nice value is enough.
	}
}
