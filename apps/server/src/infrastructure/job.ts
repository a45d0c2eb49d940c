import { type Backoff, backoffMs, type DashboardJob, MINUTE_MS } from "@sensocto/protocol";
import type { Clock, Release, Scope } from "@sensocto/supervision";

/** Options of a {@link Job}. */
export interface JobOptions {
	/** Name on the dashboard, e.g. "Delete expired sessions". */
	readonly name: string;
	readonly everyMs: number;
	/** Delays between the retries of a failed run. Default: from a minute up to `everyMs`. */
	readonly retry?: Backoff;
	readonly clock: Clock;
	readonly log: { warn(fields: object, message: string): void };
}

/** The schedule of a job that runs on a condition. */
export interface JobCondition {
	/** Interval between calls of `isDue`, in ms. */
	readonly pollMs: number;
	/** Returns whether the job should run now. A retry also waits for this. It must not throw. */
	readonly isDue: () => boolean | Promise<boolean>;
}

interface Schedule {
	readonly scope: Scope;
	readonly work: () => Promise<unknown>;
	readonly condition: JobCondition | undefined;
}

/** Runs one step of a job, and may sleep afterwards. */
export type Pace = <T>(step: () => Promise<T>) => Promise<T>;

/** Runs steps without a pause, for tests and tools. */
export const unpaced: Pace = (step) => step();

/**
 * A periodic background job and the result of its last run.
 *
 * 1. A job reports a failure by throwing. The log, the dashboard and `sensocto doctor` show it until a run succeeds.
 * 2. A failed run is retried with a growing delay, during which no scheduled run starts.
 * 3. A scheduled run never starts while the job is running.
 *
 * Create it in an object that outlives the worker that runs it, so that its status survives a restart.
 */
export class Job {
	readonly #options: JobOptions;
	#last: DashboardJob["last"] = null;
	#nextAt: number | null = null;
	#running = 0;
	#failures = 0;
	#schedule: Schedule | undefined;
	#retry: { readonly at: number; readonly cancel: Release } | undefined;

	constructor(options: JobOptions) {
		this.#options = options;
	}

	get isRunning(): boolean {
		return this.#running > 0;
	}

	/** The reason why the last run failed. */
	get error(): string | null {
		return this.#last?.error ?? null;
	}

	/** Runs `work` at each interval, or whenever a condition holds, until the scope closes. */
	start(scope: Scope, work: () => Promise<unknown>, condition?: JobCondition): void {
		this.#schedule = { scope, work, condition };
		scope.defer(() => this.#reset());
		this.plan();
		const { everyMs } = this.#options;
		const pollMs = condition?.pollMs ?? everyMs;
		scope.every(pollMs, () => {
			// A job that polls more often than it runs plans its runs itself.
			if (pollMs === everyMs) this.plan();
			return this.runIfDue();
		});
	}

	/** Runs the work of {@link start} now, unless its condition or the delay of a retry prevents that. */
	async runIfDue(): Promise<void> {
		if (this.#schedule === undefined) return;
		const { condition, scope, work } = this.#schedule;
		if (condition !== undefined && !(await condition.isDue())) return;
		if (scope.signal.aborted || this.isRunning || this.#retry !== undefined) return;
		await this.run(work);
	}

	/**
	 * Returns a function that sleeps after each step, in proportion to the step's duration. Once the scope has closed, the
	 * sleep never ends, which stops the job.
	 * @param share returns the fraction of time that the steps may take
	 */
	pace(scope: Scope, share: () => number): Pace {
		const { clock } = this.#options;
		return async (step) => {
			const startedAt = clock.monotonic();
			const result = await step();
			const sleepMs = (clock.monotonic() - startedAt) * (1 / share() - 1);
			await new Promise<void>((resolve) => void scope.after(sleepMs, resolve));
			return result;
		};
	}

	/** Records that the next run is one interval after `from`. */
	plan(from = this.#options.clock.now()): void {
		this.#nextAt = from + this.#options.everyMs;
	}

	/**
	 * Runs `work` now. Never rejects: a failure is recorded, and retried with the work of {@link start}.
	 * @param work may return the number of processed items
	 */
	async run(work: () => Promise<unknown>): Promise<void> {
		const { clock } = this.#options;
		const scope = this.#schedule?.scope;
		const at = clock.now();
		const began = clock.monotonic();
		const ended = () => ({ at, took_ms: Math.round(clock.monotonic() - began) });
		this.#cancelRetry();
		this.#running++;
		try {
			const done = await work();
			this.#last = { ...ended(), done: typeof done === "number" ? done : null, error: null };
			this.#failures = 0;
		} catch (error) {
			// A run that its worker's stop has interrupted has not failed.
			if (scope?.signal.aborted) return;
			this.#report(error as Error);
			this.#last = { ...ended(), done: null, error: (error as Error).message };
			this.#planRetry();
		} finally {
			if (!scope?.signal.aborted) this.#running--;
		}
	}

	/** Records that a part of the job's work has failed outside a run, so that a retry completes it. */
	fail(error: Error): void {
		this.#report(error);
		this.#last = { at: this.#options.clock.now(), took_ms: 0, done: null, error: error.message };
		if (this.#retry === undefined) this.#planRetry();
	}

	/** Returns the job's status for the dashboard. */
	view(): DashboardJob {
		return {
			name: this.#options.name,
			running: this.isRunning,
			last: this.#last,
			next_at: this.#retry?.at ?? this.#nextAt,
		};
	}

	/** Logs a failure, unless the previous run had the same one. */
	#report(error: Error): void {
		const { log, name } = this.#options;
		if (error.message !== this.error) log.warn({ err: error, job: name }, "a job failed");
	}

	#planRetry(): void {
		if (this.#schedule === undefined) return;
		const { scope } = this.#schedule;
		const { clock, everyMs, retry = { firstMs: MINUTE_MS, maxMs: everyMs } } = this.#options;
		const delayMs = backoffMs(retry, this.#failures++);
		this.#cancelRetry();
		const cancel = scope.after(delayMs, () => {
			this.#retry = undefined;
			return this.runIfDue();
		});
		this.#retry = { at: clock.now() + delayMs, cancel };
	}

	#cancelRetry(): void {
		this.#retry?.cancel();
		this.#retry = undefined;
	}

	/** Forgets the runs of a closed scope, which may never end, and its failure, which this node no longer retries. */
	#reset(): void {
		this.#cancelRetry();
		this.#schedule = undefined;
		this.#running = 0;
		if (this.error !== null) this.#last = null;
	}
}
