import { type ChildProcess, spawn } from "node:child_process";
import type { Stats, StatsFs } from "node:fs";
import type fs from "node:fs/promises";
import { Readable } from "node:stream";

/** Time after which an unused process is stopped, in ms. It outlasts a poll once a minute. */
const IDLE_MS = 90_000;
const CHUNK_BYTES = 1024 * 1024;

/**
 * The program is a string, so that it starts quickly, and so that an upgrade cannot replace it under a running server.
 * It kills itself when the server is gone, because a normal exit waits for blocked threads.
 */
const PROGRAM = `
const fs = require("node:fs/promises");
async function withFile(file, work) {
	const handle = await fs.open(file);
	return work(handle).finally(() => handle.close());
}
const calls = {
	...fs,
	stat: async (file) => {
		const stats = await fs.stat(file);
		return { dev: stats.dev, size: stats.size, mtimeMs: stats.mtimeMs, isFile: stats.isFile() };
	},
	read: (file, position, length) => withFile(file, async (handle) => {
		const { buffer, bytesRead } = await handle.read(Buffer.allocUnsafe(length), 0, length, position);
		return buffer.subarray(0, bytesRead);
	}),
	syncDirectory: async (folder) => {
		if (process.platform !== "win32") await withFile(folder, (handle) => handle.sync());
	},
};
process.on("message", ({ id, name, parameters }) => calls[name](...parameters).then(
	(value) => process.send({ id, value }),
	({ code, message }) => process.send({ id, error: { code, message } }),
));
process.on("disconnect", () => process.kill(process.pid, "SIGKILL"));
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => {});
`;

/** The calls of a {@link DiskProcess}. The first parameter is always a path. */
interface Calls extends Pick<typeof fs, "appendFile" | "mkdir" | "rename" | "rm" | "writeFile"> {
	readFile(file: string, encoding: "utf8"): Promise<string>;
	readdir(folder: string): Promise<string[]>;
	realpath(file: string): Promise<string>;
	stat(file: string): Promise<Pick<Stats, "dev" | "mtimeMs" | "size"> & { readonly isFile: boolean }>;
	statfs(folder: string): Promise<StatsFs>;
	read(file: string, position: number, length: number): Promise<Buffer>;
	syncDirectory(folder: string): Promise<void>;
}

interface Reply {
	readonly id: number;
	readonly value?: unknown;
	readonly error?: { readonly code: string; readonly message: string };
}

/**
 * Accesses files in a child process, for paths that an operator may put on a network disk.
 *
 * A call to a disk that does not respond cannot be cancelled. In the server it would occupy one of Node's four file
 * threads, which DNS lookups and password hashing also need, and it would prevent the exit.
 *
 * 1. Every call ends within the timeout. A timeout kills the process, and fails its other calls too.
 * 2. There is at most one process. While a killed one is stuck in the kernel, calls fail immediately.
 */
export class DiskProcess {
	readonly #timeoutMs: number;
	readonly #pending = new Map<number, PromiseWithResolvers<unknown>>();
	#child: ChildProcess | undefined;
	/** The timeout for which the current process was killed. */
	#failure: Error | undefined;
	#idle: NodeJS.Timeout | undefined;
	#lastId = 0;

	constructor(timeoutMs: number) {
		this.#timeoutMs = timeoutMs;
	}

	/**
	 * Calls a function like that of `node:fs/promises`.
	 * @throws Error with the function's `code`, or with `ETIMEDOUT`
	 */
	async call<Name extends keyof Calls>(
		name: Name,
		...parameters: Parameters<Calls[Name]>
	): Promise<Awaited<ReturnType<Calls[Name]>>> {
		if (this.#failure !== undefined) throw this.#failure;
		this.#child ??= this.#start();
		const id = ++this.#lastId;
		const reply = Promise.withResolvers<unknown>();
		const timer = setTimeout(() => this.#giveUp(String(parameters[0])), this.#timeoutMs);
		this.#pending.set(id, reply);
		clearTimeout(this.#idle);
		try {
			this.#child.send({ id, name, parameters });
			return (await reply.promise) as Awaited<ReturnType<Calls[Name]>>;
		} finally {
			clearTimeout(timer);
			this.#pending.delete(id);
			if (this.#pending.size === 0) this.#idle = setTimeout(() => this.#stopIdle(), IDLE_MS).unref();
		}
	}

	/** Returns a stream of a file's content. The timeout applies to each chunk. */
	read(file: string): Readable {
		return Readable.from(this.#chunks(file), { objectMode: false });
	}

	async *#chunks(file: string): AsyncGenerator<Buffer> {
		for (let position = 0; ;) {
			const chunk = await this.call("read", file, position, CHUNK_BYTES);
			if (chunk.length === 0) return;
			position += chunk.length;
			yield chunk;
		}
	}

	#start(): ChildProcess {
		const child = spawn(process.execPath, ["--eval", PROGRAM], {
			env: { ...process.env, NODE_OPTIONS: "" },
			serialization: "advanced",
			stdio: ["ignore", "ignore", "ignore", "ipc"],
			windowsHide: true,
		});
		const onEnd = (reason: unknown): void => {
			if (this.#child !== child) return;
			child.kill("SIGKILL");
			this.#child = undefined;
			this.#failure = undefined;
			this.#rejectAll(new Error(`The process that accesses the disk has failed (${reason}).`));
		};
		child.on("error", onEnd);
		child.on("exit", (code, signal) => onEnd(signal ?? code));
		child.on("message", ({ error, id, value }: Reply) => {
			const reply = this.#pending.get(id);
			if (error === undefined) reply?.resolve(value);
			else reply?.reject(Object.assign(new Error(error.message), { code: error.code }));
		});
		// The timers of pending calls keep this process alive.
		child.unref();
		child.channel?.unref();
		return child;
	}

	#stopIdle(): void {
		if (this.#failure !== undefined) return;
		this.#child?.kill("SIGKILL");
		this.#child = undefined;
	}

	#giveUp(file: string): void {
		const message = `The disk of ${file} did not respond within ${this.#timeoutMs / 1_000} s.`;
		this.#failure = Object.assign(new Error(message), { code: "ETIMEDOUT" });
		this.#child?.kill("SIGKILL");
		this.#rejectAll(this.#failure);
	}

	#rejectAll(error: Error): void {
		for (const { reject } of this.#pending.values()) reject(error);
	}
}
