import type { ChildProcess } from "node:child_process";
import { constants } from "node:os";
import type { ListeningSocket } from "../infrastructure/listeners.ts";
import { type Message, receiveSockets, send, sendSockets } from "./messages.ts";
import type { Replaceable } from "./replace-server.ts";

/** Standard streams of a server process. The parent reads its errors, so that a reload can report them. */
export const CHILD_STDIO = ["inherit", "inherit", "pipe", "ipc"] as const;

/** Timeout for each step of a reload, in ms. */
const STEP_LIMIT_MS = 120_000;
/** Number of characters of error output that are retained. */
const ERROR_CHARACTERS = 4_000;
/** Maximum wait for the last error output of an exited process, in ms. Its own children may keep the pipe open. */
const LAST_OUTPUT_MS = 500;

/** A server process exited before it had responded. The message is the end of its error output. */
export class ChildExitError extends Error {
	readonly exitCode: number;

	constructor(exitCode: number, output: string) {
		super(output.trim() || `The process exited with status ${exitCode}.`);
		this.exitCode = exitCode;
	}
}

/** The parent's side of a server process: a worker, or the successor of a single server. */
export class ChildServer implements Replaceable {
	/** Resolves with the exit status, which is 128 plus the number of a terminating signal. */
	readonly exited: Promise<number>;
	readonly #child: ChildProcess;
	readonly #received: ListeningSocket[];
	#errorOutput = "";

	constructor(child: ChildProcess) {
		this.#child = child;
		this.#received = receiveSockets(child);
		child.stderr?.setEncoding("utf8").on("data", (text: string) => {
			this.#errorOutput = (this.#errorOutput + text).slice(-ERROR_CHARACTERS);
			process.stderr.write(text);
		});
		this.exited = new Promise((resolve) => {
			child.on("error", (error) => {
				this.#errorOutput += error.message;
				if (child.pid === undefined) resolve(70);
			});
			child.once("exit", (code, signal) => {
				const finish = () => resolve(code ?? 128 + constants.signals[signal!]);
				child.once("close", finish);
				setTimeout(finish, LAST_OUTPUT_MS);
			});
		});
	}

	/** Resolves when a successor can take over. */
	loaded(signal: AbortSignal): Promise<void> {
		return this.#next("loaded", AbortSignal.any([signal, AbortSignal.timeout(STEP_LIMIT_MS)]));
	}

	/** Resolves when a worker, which starts by itself, is serving. */
	ready(): Promise<void> {
		return this.#next("ready");
	}

	/** Gives sockets to a successor that has not started. Returns new copies of them, which the caller must close. */
	async copySockets(sockets: readonly ListeningSocket[]): Promise<ListeningSocket[]> {
		sendSockets(this.#child, sockets);
		await this.#request("list sockets", "sockets listed");
		return this.#received.splice(0);
	}

	async lendSockets<T>(receive: (sockets: readonly ListeningSocket[]) => Promise<T>): Promise<T> {
		const sockets = await this.copySockets([]);
		try {
			return await receive(sockets);
		} finally {
			for (const { handle } of sockets) handle?.close();
		}
	}

	async start(sockets: readonly ListeningSocket[]): Promise<void> {
		sendSockets(this.#child, sockets);
		try {
			await this.#request("start", "ready");
		} finally {
			for (const { handle } of sockets) handle?.close();
		}
	}

	/** A process that exits or hangs instead has also made way for its successor. */
	handOver(): Promise<void> {
		return this.#request("hand over", "handed over").catch(() => this.kill());
	}

	/** Lets the server print where it can be reached. */
	greet(): void {
		send(this.#child, "greet");
	}

	stop(): Promise<number> {
		// Send a message, because Windows has no SIGTERM.
		send(this.#child, "stop");
		return this.exited;
	}

	async kill(): Promise<void> {
		this.#child.kill("SIGKILL");
		await this.exited;
	}

	#request(message: Message, reply: Message): Promise<void> {
		send(this.#child, message);
		return this.#next(reply, AbortSignal.timeout(STEP_LIMIT_MS));
	}

	/** @throws ChildExitError, or the signal's reason */
	async #next(expected: Message, signal?: AbortSignal): Promise<void> {
		const { promise, reject, resolve } = Promise.withResolvers<void>();
		const onMessage = (message: Message) => message === expected && resolve();
		const onAbort = () => reject(signal!.reason);
		this.#child.on("message", onMessage);
		signal?.addEventListener("abort", onAbort);
		void this.exited.then((status) => reject(new ChildExitError(status || 70, this.#errorOutput)));
		try {
			await promise;
		} finally {
			this.#child.off("message", onMessage);
			signal?.removeEventListener("abort", onAbort);
		}
	}
}
