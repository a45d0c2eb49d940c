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

/** Runs one step of a job, and may sleep afterwards. */
export type Pace = <T>(step: () => Promise<T>) => Promise<T>;

/** Runs steps without a pause, for tests and tools. */
export const unpaced: Pace = (step) => step();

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

	/**
	 * Returns a function that sleeps after each step, in proportion to the step's duration. Once the scope has closed, the
	 * sleep never ends, which stops the job.
	 * @param share the fraction of time that the steps may take
	 */
	pace(scope: Scope, share: number): Pace {
		const { clock } = this.#options;
		return async (step) => {
			const startedAt = clock.monotonic();
			const result = await step();
			const sleepMs = (clock.monotonic() - startedAt) * (1 / share - 1);
			await new Promise<void>((resolve) => void scope.after(sleepMs, resolve));
			return result;
		};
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
