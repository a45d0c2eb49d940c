import { type ChildProcess, spawn } from "node:child_process";
import { lchownSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { createInterface } from "node:readline";
import { backoffMs } from "@sensocto/protocol";
import type { Release, Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import { JanusClient } from "./janus-client.ts";
import { findJanus, findProgram, type JanusNetwork, writeJanusConfig } from "./janus-config.ts";

/** The first version with the memory-safety fixes in retransmission and simulcast. */
const FIXED_VERSION = "1.4.1";

/**
 * User and group id for Janus when the server runs as root. The id belongs to no account, and differs from the one that
 * the embedded database uses.
 */
const UNPRIVILEGED = 65_533;

const CONNECT_EVERY_MS = 25;
const START_MS = 20_000;
const KEEP_ALIVE_MS = 5_000;

/** Delay before a restart. It is reset once Janus has run for as long as the maximum. */
const RETRY = { firstMs: 100, maxMs: 30_000 };

/** Options of {@link JanusProcess}. */
export interface JanusOptions extends JanusNetwork {
	readonly log: Logger;
}

/**
 * Runs Janus as a child process, and restarts it when it exits or stops responding.
 *
 * A Janus that cannot start does not crash this worker, because calls still work as a mesh.
 */
export class JanusProcess implements Worker {
	/** The connection to Janus while it is running. */
	client: JanusClient | undefined;
	/** The version that last ran. */
	version: string | null = null;
	failures = 0;
	readonly #options: JanusOptions;
	readonly #listeners = new Set<() => void>();
	#problem: string | undefined;

	constructor(options: JanusOptions) {
		this.#options = options;
	}

	/** A problem for the operator, if there is one. */
	get warning(): string | undefined {
		if (this.client === undefined) return `Janus is not running: ${this.#problem ?? "it is starting"}.`;
		return this.version!.localeCompare(FIXED_VERSION, "en", { numeric: true }) < 0
			? `This version lacks the memory-safety fixes of Janus ${FIXED_VERSION}.`
			: undefined;
	}

	/** Calls `listener` whenever {@link client} changes. */
	onChange(listener: () => void): Release {
		this.#listeners.add(listener);
		return () => void this.#listeners.delete(listener);
	}

	/** Waits for the first attempt, so that the clients of a restarted server find Janus running. */
	start(scope: Scope): Promise<void> {
		return new Promise((attempted) => scope.run(this.#supervise(scope, attempted)));
	}

	async #supervise(scope: Scope, attempted: () => void): Promise<void> {
		for (let retries = 0; ; retries++) {
			const startedAt = scope.clock.monotonic();
			const problem = await this.#run(scope, attempted).catch((error: Error) => error.message);
			if (scope.signal.aborted) return;
			if (problem !== this.#problem) this.#options.log.error(`Janus is not running: ${problem}`);
			this.#problem = problem;
			this.failures++;
			attempted();
			if (scope.clock.monotonic() - startedAt >= RETRY.maxMs) retries = 0;
			await new Promise<void>((resolve) => scope.after(backoffMs(RETRY, retries), resolve));
		}
	}

	/** Runs Janus until it fails, and returns the cause. */
	async #run(scope: Scope, started: () => void): Promise<string> {
		const { log } = this.#options;
		const installation = findJanus();
		const folder = mkdtempSync(path.join(tmpdir(), "sensocto-janus-"));
		let child: ChildProcess | undefined;
		let exited: Promise<string> | undefined;
		let stopKeepAlive: Release | undefined;
		const cleanUp = async (): Promise<void> => {
			stopKeepAlive?.();
			this.#setClient(undefined);
			child?.kill("SIGKILL");
			await exited;
			rmSync(folder, { recursive: true, force: true });
		};
		const release = scope.defer(cleanUp);
		try {
			const socket = writeJanusConfig(folder, installation, this.#options);
			child = spawnJanus(installation.program, folder);
			exited = exitOf(child, log);
			const client = await connect(socket, child, scope);
			if (client === undefined) return child.killed ? "it did not open its API" : await exited;
			this.version = client.version;
			this.#problem = undefined;
			this.#setClient(client);
			log.info({ version: this.version, janusPid: child.pid }, "Janus started");
			if (this.warning !== undefined) log.warn({ version: this.version }, this.warning);
			started();
			stopKeepAlive = scope.every(KEEP_ALIVE_MS, () =>
				client.keepAlive().catch(() => child!.kill("SIGKILL")),
			);
			await Promise.race([exited, client.closed]);
			child.kill("SIGKILL");
			return await exited;
		} finally {
			await cleanUp();
			release();
		}
	}

	#setClient(client: JanusClient | undefined): void {
		if (client === this.client) return;
		this.client = client;
		for (const listener of [...this.#listeners]) listener();
	}
}

/** `setpriv` makes Janus exit with the server, even after SIGKILL, so that its ports are free for the next start. */
function spawnJanus(program: string, folder: string): ChildProcess {
	const setpriv = findProgram("setpriv");
	if (setpriv === undefined) throw new Error("the program `setpriv` of util-linux is not in PATH");
	const isRoot = process.getuid?.() === 0;
	if (isRoot)
		for (const name of [...readdirSync(folder), "."])
			lchownSync(path.join(folder, name), UNPRIVILEGED, UNPRIVILEGED);
	const account = isRoot ? [`--reuid=${UNPRIVILEGED}`, `--regid=${UNPRIVILEGED}`, "--clear-groups"] : [];
	const args = [...account, "--no-new-privs", "--pdeathsig", "KILL", program, "--configs-folder", folder];
	return spawn(setpriv, args, { cwd: folder, env: {}, stdio: ["ignore", "pipe", "pipe"] });
}

/** Logs the output of Janus at debug level, and resolves with a description of its exit. */
function exitOf(child: ChildProcess, log: Logger): Promise<string> {
	let lastLine = "";
	for (const input of [child.stdout!, child.stderr!])
		createInterface({ input }).on("line", (line) => {
			if (line.trim() !== "") lastLine = line.slice(0, 200);
			log.debug({ line }, "Janus");
		});
	return new Promise((resolve) => {
		child.on("error", ({ message }) => resolve(message));
		child.on("close", (code, signal) =>
			resolve(signal === null ? `it exited with status ${code} (${lastLine})` : `it was ended by ${signal}`),
		);
	});
}

/** Connects as soon as Janus listens. Returns undefined if it has exited, or was killed for taking too long. */
async function connect(
	socket: string,
	child: ChildProcess,
	{ clock }: Scope,
): Promise<JanusClient | undefined> {
	const deadline = clock.monotonic() + START_MS;
	while (child.exitCode === null && child.signalCode === null) {
		// The socket does not exist until Janus has loaded its transport.
		const client = await JanusClient.connect(socket, clock).catch(() => undefined);
		if (client !== undefined) return client;
		if (clock.monotonic() > deadline) child.kill("SIGKILL");
		await new Promise<void>((resolve) => clock.setTimeout(resolve, CONNECT_EVERY_MS));
	}
	return undefined;
}
