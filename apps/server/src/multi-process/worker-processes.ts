import cluster from "node:cluster";
import type { Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import { SerialQueue } from "../infrastructure/serial-queue.ts";
import type { Environment } from "../setting-names.ts";
import { WorkerStartError } from "../start/start-errors.ts";
import { type ChildExitError, ChildServer } from "./child-server.ts";
import { SAMPLES_LOST } from "./local-server.ts";
import { SUCCESSOR_VARIABLE } from "./messages.ts";
import { ReloadError, replaceServer } from "./replace-server.ts";

const RESTART_MS = 1_000;

/** The current process of a worker. */
interface Slot {
	readonly server: ChildServer;
	/** The settings of the process, which also apply if it is restarted. */
	readonly settings: Environment;
	/** Resolves when the process is serving. */
	readonly ready: Promise<void>;
}

/** Runs the worker processes, and replaces each one that exits. */
export class WorkerProcesses implements Worker {
	/** The primary's exit status after {@link stop}. */
	exitStatus = 0;
	readonly #count: number;
	readonly #environment: (index: number) => Record<string, string>;
	readonly #log: Logger;
	readonly #slots: Slot[] = [];
	readonly #replacements = new SerialQueue();
	#scope!: Scope;
	#isStopping = false;

	constructor(count: number, environment: (index: number) => Record<string, string>, log: Logger) {
		this.#count = count;
		this.#environment = environment;
		this.#log = log;
	}

	/** @throws WorkerStartError */
	async start(scope: Scope): Promise<void> {
		this.#scope = scope;
		try {
			// Start one worker before the others, so that a configuration error is printed only once.
			await this.#run(0, process.env);
			await Promise.all(
				Array.from({ length: this.#count - 1 }, (_, index) => this.#run(index + 1, process.env)),
			);
		} catch (error) {
			await this.stop();
			throw new WorkerStartError((error as ChildExitError).exitCode);
		}
	}

	/** Lets one worker print where the server can be reached. */
	greet(): void {
		this.#slots[0]?.server.greet();
	}

	/** Replaces one worker at a time, while the others serve. @throws ReloadError at the first failure */
	async reload(settings: Environment, signal: AbortSignal): Promise<void> {
		for (let index = 0; index < this.#count; index++) {
			try {
				await this.#replacements.run(() => this.#replace(index, settings, signal));
			} catch (error) {
				const progress =
					index === 0 ? "" : `\n\n${index} of ${this.#count} workers already run the new code.`;
				// A worker that could not roll back is restarted like any other that exits.
				throw new ReloadError((error as Error).message + progress);
			}
		}
		this.greet();
	}

	async stop(): Promise<void> {
		this.#isStopping = true;
		const statuses = await Promise.all(this.#slots.map(({ server }) => server.stop()));
		if (statuses.includes(SAMPLES_LOST)) this.exitStatus = SAMPLES_LOST;
	}

	async #replace(index: number, settings: Environment, signal: AbortSignal): Promise<void> {
		// The port stays open only while another worker listens.
		await Promise.all(this.#slots.map(({ ready }) => ready)).catch(() => {
			throw new Error("A worker process has failed to restart. See the log.");
		});
		signal.throwIfAborted();
		const server = this.#fork(index, { ...settings, [SUCCESSOR_VARIABLE]: "1" });
		await replaceServer(this.#slots[index]!.server, server, signal);
		this.#occupy(index, { server, settings, ready: Promise.resolve() });
	}

	#run(index: number, settings: Environment): Promise<void> {
		const server = this.#fork(index, settings);
		const ready = server.ready();
		this.#occupy(index, { server, settings, ready });
		return ready;
	}

	#fork(index: number, settings: Environment): ChildServer {
		// `node:cluster` adds this process's variables, including those that have since been removed from `.env`.
		const cleared = Object.fromEntries(Object.keys(process.env).map((name) => [name, undefined]));
		const worker = cluster.fork({ ...cleared, ...settings, ...this.#environment(index) });
		worker.on("error", (error) =>
			this.#log.warn({ err: error, worker: index }, "failed to reach a worker process"),
		);
		return new ChildServer(worker.process);
	}

	#occupy(index: number, slot: Slot): void {
		this.#slots[index] = slot;
		const restart = (status: number): void => {
			if (this.#isStopping || this.#slots[index] !== slot) return;
			this.#log.error({ worker: index, status }, "a worker process exited; restarting it");
			// If the restarted worker fails too, its own exit schedules the next attempt.
			this.#run(index, slot.settings).catch(() => {});
		};
		void slot.server.exited.then(async (status) => {
			await this.#replacements.settled;
			this.#scope.after(RESTART_MS, () => restart(status));
		});
	}
}
