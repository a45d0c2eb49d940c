import { type ChildProcess, spawn } from "node:child_process";
import { type EventEmitter, once } from "node:events";
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { waitUntil } from "./wait-until.ts";

/** Number of characters of output retained. Older output is discarded. */
const OUTPUT_CHARACTERS = 1_048_576;
/** Number of characters of output quoted in an error message. */
const QUOTED_CHARACTERS = 4_096;

/** Working directory, environment and account of a process. */
export interface LaunchOptions {
	readonly cwd?: string;
	/** Variables that extend and override the current environment. */
	readonly env?: Readonly<Record<string, string>>;
	/** Account to run as. Only root can set this. */
	readonly account?: Account | undefined;
}

/** An operating system account. */
export interface Account {
	readonly uid: number;
	readonly gid: number;
}

/** A process's exit code, or the signal that terminated it. */
export interface ProcessExit {
	readonly code: number | null;
	readonly signal: NodeJS.Signals | null;
}

/** A child process started by a test, with its output. */
export class LaunchedProcess {
	readonly pid: number;
	/** Resolves when the process has exited and its output is complete. */
	readonly exited: Promise<ProcessExit>;
	readonly #command: string;
	#output = "";
	#exit: ProcessExit | undefined;
	#coreWaitMs = 0;

	constructor(command: string, child: EventEmitter & Pick<ChildProcess, "pid" | "stdout" | "stderr">) {
		if (child.pid === undefined) throw new Error(`${command} did not start`);
		this.#command = command;
		this.pid = child.pid;
		for (const stream of [child.stdout, child.stderr]) {
			stream?.setEncoding("utf8").on("data", (text: string) => {
				this.#output = (this.#output + text).slice(-OUTPUT_CHARACTERS);
			});
		}
		this.exited = once(child, "close").then(([code, signal]) => {
			this.#exit = { code, signal };
			return this.#exit;
		});
	}

	/** The last 2^20 characters of standard output and standard error, in order of arrival. */
	get output(): string {
		return this.#output;
	}

	get running(): boolean {
		return this.#exit === undefined;
	}

	/**
	 * Waits for output that matches `pattern`.
	 *
	 * The timeout excludes the time that the process waits for a core, which depends on what else the machine runs.
	 *
	 * @throws Error with the tail of the output if the process exits first or the timeout expires
	 */
	async waitForOutput(pattern: RegExp, timeoutMs = 30_000): Promise<RegExpMatchArray> {
		const deadline = this.#ownTimeMs() + timeoutMs;
		const isSettled = () => this.#output.match(pattern) ?? (!this.running || this.#ownTimeMs() >= deadline);
		const found = await waitUntil(isSettled, { timeoutMs: Number.POSITIVE_INFINITY });
		if (found !== true) return found;
		const reason = this.running ? "missing" : "ended";
		const end = this.#output.slice(-QUOTED_CHARACTERS);
		throw new Error(`${this.#command}: no output matched ${pattern} (${reason}). Last output:\n${end}`);
	}

	/** Returns a monotonic time that does not advance while the process's main thread waits for a core. */
	#ownTimeMs(): number {
		try {
			const [, waitNs] = readFileSync(`/proc/${this.pid}/schedstat`, "latin1").split(" ");
			this.#coreWaitMs = Number(waitNs) / 1e6;
		} catch {
			// The process has exited, or the system is not Linux.
		}
		return performance.now() - this.#coreWaitMs;
	}

	/** Sends a signal to this process only. Returns false if it has already exited. */
	kill(signal: NodeJS.Signals = "SIGKILL"): boolean {
		if (!this.running) return false;
		try {
			return process.kill(this.pid, signal);
		} catch (error) {
			// The process has exited, but its `close` event has not fired yet.
			if ((error as NodeJS.ErrnoException).code === "ESRCH") return false;
			throw error;
		}
	}

	/** Sends SIGTERM, then SIGKILL if the process has not exited after `graceMs` milliseconds. */
	async stop(graceMs = 30_000): Promise<ProcessExit> {
		this.kill("SIGTERM");
		const waiting = new AbortController();
		const late = sleep(graceMs, "late" as const, { signal: waiting.signal }).catch(() => "ended" as const);
		if ((await Promise.race([this.exited, late])) === "late") this.kill("SIGKILL");
		waiting.abort();
		return this.exited;
	}
}

/** Starts a process and captures its output. Rejects if it cannot be started. */
export async function launchProcess(
	command: string,
	args: readonly string[] = [],
	options: LaunchOptions = {},
): Promise<LaunchedProcess> {
	const child = spawn(command, args, {
		cwd: options.cwd,
		env: { ...process.env, ...options.env },
		...options.account,
		stdio: ["ignore", "pipe", "pipe"],
	});
	await once(child, "spawn");
	return new LaunchedProcess(command, child);
}
