import { type DashboardMetric, SensoctoError } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import { PendingWrites, type ReportsPendingWrites } from "./pending-writes.ts";

type Step = () => Promise<unknown>;

/** Maximum number of steps that wait for a retry. Clients can cause steps throughout an outage. */
export const MAX_FAILED_STEPS = 10_000;

/**
 * Runs background steps for which no caller waits, and repeats each until it succeeds.
 *
 * 1. A step must be idempotent. It should read the current state when it runs, because that may be much later.
 * 2. A later step with the same name replaces one that waits for its retry.
 * 3. A refusal with a 4xx status, such as `room_not_found`, is final. It is logged, and not repeated.
 */
export class Retries implements Worker, ReportsPendingWrites {
	readonly #log: Pick<Logger, "warn">;
	readonly #failed: PendingWrites<string, Step>;

	constructor(log: Pick<Logger, "warn">) {
		this.#log = log;
		this.#failed = new PendingWrites({
			name: "Steps to retry",
			// This class logs each step by its name.
			log: { info: () => {}, warn: () => {} },
			batchSize: 1,
			write: async (batch) => {
				for (const [name, step] of batch) await this.#attempt(name, step);
			},
		});
	}

	start(scope: Scope): void {
		this.#failed.start(scope);
	}

	/** Makes no last attempt, because the workers that the steps use have stopped already. */
	stop(): void {
		const steps = this.#failed.keys();
		if (steps.length > 0) this.#log.warn({ steps }, "stopped with background steps that have not succeeded");
	}

	/**
	 * Runs a step now, unless one of that name waits for its retry. Resolves after that attempt, and never rejects.
	 * @param name describes the step and its subject, e.g. "load the tickets of room 12"
	 */
	async run(name: string, step: Step): Promise<void> {
		if (this.#failed.has(name)) return this.#failed.mark(name, step);
		try {
			await this.#attempt(name, step);
		} catch (error) {
			const isFull = this.#failed.size >= MAX_FAILED_STEPS;
			const consequence = isFull ? "too many others wait for a retry" : "retrying";
			this.#log.warn({ err: error, step: name }, `a background step failed; ${consequence}`);
			if (!isFull) this.#failed.mark(name, step);
		}
	}

	view(): DashboardMetric {
		return this.#failed.view();
	}

	async #attempt(name: string, step: Step): Promise<void> {
		try {
			await step();
		} catch (error) {
			const isFinal = error instanceof SensoctoError && error.status < 500 && error.status !== 429;
			if (!isFinal) throw error;
			this.#log.warn({ err: error, step: name }, "a background step was refused");
		}
	}
}
