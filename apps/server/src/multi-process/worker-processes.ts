import cluster, { type Worker as ClusterWorker } from "node:cluster";
import { once } from "node:events";
import type { Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";

const RESTART_MS = 1_000;

/** Messages between the primary and a worker. */
export type WorkerMessage = "ready" | "greet" | "stop";

/** A worker exited before it was ready, and has printed why. */
export class WorkerStartError extends Error {
	readonly exitCode: number;

	constructor(exitCode: number) {
		super("a worker process could not start");
		this.exitCode = exitCode;
	}
}

/** Runs the worker processes, and replaces each one that exits. */
export class WorkerProcesses implements Worker {
	readonly #count: number;
	readonly #environment: (index: number) => Record<string, string>;
	readonly #log: Logger;
	readonly #running = new Set<ClusterWorker>();
	#isStopping = false;

	constructor(count: number, environment: (index: number) => Record<string, string>, log: Logger) {
		this.#count = count;
		this.#environment = environment;
		this.#log = log;
	}

	/** @throws WorkerStartError */
	async start(scope: Scope): Promise<void> {
		try {
			// Start one worker before the others, so that a configuration error is printed only once.
			const first = await this.#fork(0, scope);
			await Promise.all(Array.from({ length: this.#count - 1 }, (_, index) => this.#fork(index + 1, scope)));
			first.send("greet" satisfies WorkerMessage);
		} catch (error) {
			await this.stop();
			throw error;
		}
	}

	async stop(): Promise<void> {
		this.#isStopping = true;
		await Promise.all(
			Array.from(this.#running, (worker) => {
				// Send a message, because Windows has no SIGTERM. The callback ignores the error from a worker that is already
				// exiting.
				worker.send("stop" satisfies WorkerMessage, () => {});
				return once(worker, "exit");
			}),
		);
	}

	#fork(index: number, scope: Scope): Promise<ClusterWorker> {
		const worker = cluster.fork(this.#environment(index));
		this.#running.add(worker);
		return new Promise((resolve, reject) => {
			worker.on("message", (message: WorkerMessage) => message === "ready" && resolve(worker));
			worker.on("error", (error) =>
				this.#log.warn({ err: error, worker: index }, "failed to reach a worker process"),
			);
			worker.once("exit", (code, signal) => {
				this.#running.delete(worker);
				reject(new WorkerStartError(code || 70));
				// If the restarted worker fails too, its own exit handler schedules the next attempt.
				scope.after(RESTART_MS, () => {
					if (this.#isStopping) return;
					this.#log.error({ worker: index, code, signal }, "a worker process exited; restarting it");
					this.#fork(index, scope).catch(() => {});
				});
			});
		});
	}
}
