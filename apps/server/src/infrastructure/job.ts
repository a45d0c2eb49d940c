import type { DashboardJob } from "@sensocto/protocol";
import type { Clock, Scope } from "@sensocto/supervision";

/** Options of a {@link Job}. */
export interface JobOptions {
	/** Name on the dashboard, e.g. "Delete expired sessions". */
	readonly name: string;
	readonly everyMs: number;
	readonly clock: Clock;
	readonly log: { warn(fields: object, message: string): void };
}

/**
 * A periodic background job and the result of its last run.
 *
 * Create it in an object that outlives the worker that runs it, so that its status survives a restart.
 */
export class Job {
	readonly #options: JobOptions;
	#last: DashboardJob["last"] = null;
	#nextAt: number | null = null;
	#isRunning = false;

	constructor(options: JobOptions) {
		this.#options = options;
	}

	/** Runs `work` at each interval. A failure is logged and does not affect the schedule. */
	start(scope: Scope, work: () => Promise<unknown>): void {
		const { everyMs, log, name } = this.#options;
		this.plan();
		scope.every(everyMs, async () => {
			this.plan();
			await this.run(work).catch((error: unknown) => log.warn({ err: error, job: name }, "a job failed"));
		});
	}

	/** Records that the next run is one interval after `from`. */
	plan(from = this.#options.clock.now()): void {
		this.#nextAt = from + this.#options.everyMs;
	}

	/** Runs `work` now. @param work may return the number of processed items @throws the error from `work` */
	async run(work: () => Promise<unknown>): Promise<void> {
		const { clock } = this.#options;
		const at = clock.now();
		const began = clock.monotonic();
		const ended = () => ({ at, took_ms: Math.round(clock.monotonic() - began) });
		this.#isRunning = true;
		try {
			const done = await work();
			this.#last = { ...ended(), done: typeof done === "number" ? done : null, error: null };
		} catch (error) {
			this.#last = { ...ended(), done: null, error: (error as Error).message };
			throw error;
		} finally {
			this.#isRunning = false;
		}
	}

	/** Returns the job's status for the dashboard. */
	view(): DashboardJob {
		return { name: this.#options.name, running: this.#isRunning, last: this.#last, next_at: this.#nextAt };
	}
}
