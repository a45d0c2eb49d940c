import { setMaxListeners } from "node:events";
import { phrase, SensoctoError } from "@sensocto/protocol";
import { type Release, systemClock } from "@sensocto/supervision";
import { yieldIfBusy } from "./time-slice.ts";
import { type Claimant, WorkQueue } from "./work-queue.ts";

const MIB = 2 ** 20;

/** The memory of a job's pages and results, which every job reserves. */
const JOB_BYTES = 32 * MIB;

/** Maximum memory of one job. It leaves a quarter of the queue's memory to the others. */
const MAX_JOB_MIB = 768;

/** Length of a turn, in ms. It also ends while the job waits for a client, a thread or the database. */
const TURN_MS = 50;

/** Time without progress after which a job may lose its memory, in ms. */
const PAUSED_MS = 20_000;

/** Like the worker threads and the memory that it divides, the queue belongs to the process. */
export const processQueue = new WorkQueue(systemClock);

/**
 * One job of heavy work, such as a request for a filtered plot, an export or a report. It enters the {@link WorkQueue}
 * with its first {@link spend}, so a request that reads only summaries never waits. The cost is in steps: one step is
 * one arithmetic operation on one sample.
 *
 * @example
 * const work = new Work(userId);
 * try {
 *   for (const page of pages) await work.spend(page.length * stepsPerSample);
 * } finally {
 *   work.end();
 * }
 */
export class Work implements Claimant {
	readonly user: string;
	readonly #queue: WorkQueue;
	readonly #ended = new AbortController();
	/** Aborts with the error `disconnected` when the job ends. */
	readonly signal: AbortSignal = this.#ended.signal;
	#steps = 0;
	#neededBytes = JOB_BYTES;
	#heldBytes = 0;
	#releaseMemory: Release | undefined;
	#releaseTurn: Release | undefined;
	/** Shared by the job's concurrent reads. */
	#admission: Promise<void> | undefined;
	/** Number of calls of {@link holding} in progress. */
	#tasks = 0;
	#spentAtMs = 0;

	/** @param user The id of the person for whom the job runs. Jobs without one count as one user's. */
	constructor(user: string | undefined, queue: WorkQueue = processQueue) {
		this.user = user ?? "";
		this.#queue = queue;
	}

	/** Runs a job that belongs to no request. It ends with the task, or when `abort` aborts. */
	static async run<T>(
		user: string | undefined,
		abort: AbortSignal | undefined,
		task: (work: Work) => Promise<T>,
	): Promise<T> {
		abort?.throwIfAborted();
		const work = new Work(user);
		abort?.addEventListener("abort", () => work.end(), { signal: work.signal });
		try {
			return await task(work);
		} finally {
			work.end();
		}
	}

	get steps(): number {
		return this.#steps;
	}

	/**
	 * Counts steps, and waits until the job may continue. Await it for each page and each block.
	 * @throws SensoctoError `disconnected` if the job has ended, `too_many_analyses`
	 */
	spend(steps: number): Promise<void> | undefined {
		this.signal.throwIfAborted();
		this.#steps += steps;
		this.#spentAtMs = this.#queue.clock.monotonic();
		if (steps > 0) this.#queue.charge(this.user, steps);
		if (this.#releaseTurn !== undefined && this.#heldBytes === this.#neededBytes) return yieldIfBusy();
		this.#admission ??= this.#admit().finally(() => {
			this.#admission = undefined;
		});
		return this.#admission;
	}

	/**
	 * Adds to the memory that the job needs until it ends. Call {@link spend} before allocating it.
	 * @throws SensoctoError `invalid_expression` if the job needs too much, which only windows can cause
	 */
	reserve(bytes: number): void {
		if (this.#neededBytes + bytes > MAX_JOB_MIB * MIB)
			throw new SensoctoError("invalid_expression", {
				received: phrase`The windows need more than ${MAX_JOB_MIB} MiB of memory. Use shorter windows or fewer signals.`,
			});
		this.#neededBytes += bytes;
	}

	/** Runs a task that occupies a database connection or a thread. @throws the errors of {@link spend} and of the task */
	async holding<T>(resource: "snapshots" | "threads", task: () => Promise<T>): Promise<T> {
		this.#tasks++;
		let release: Release | undefined;
		try {
			await this.spend(0);
			// A job can wait for many threads.
			setMaxListeners(0, this.signal);
			release = await this.#queue.take(this, resource, 1);
			return await task();
		} finally {
			release?.();
			this.#tasks--;
			this.#spentAtMs = this.#queue.clock.monotonic();
		}
	}

	/** Stops the job at its next step, and releases its memory and its turn. */
	end(): void {
		if (!this.signal.aborted) this.#ended.abort(new SensoctoError("disconnected"));
		this.#release();
	}

	endIfPaused(): void {
		const isWaiting = this.#tasks > 0 || this.#admission !== undefined;
		if (!isWaiting && this.#queue.clock.monotonic() - this.#spentAtMs >= PAUSED_MS) this.end();
	}

	async #admit(): Promise<void> {
		const queue = this.#queue;
		while (this.#heldBytes < this.#neededBytes) {
			// Jobs that kept their memory while they wait for more could deadlock.
			this.#release();
			const bytes = this.#neededBytes;
			this.#releaseMemory = await queue.take(this, "bytes", bytes);
			this.#heldBytes = bytes;
			if (this.signal.aborted) break;
		}
		if (!this.signal.aborted) {
			const release = await queue.take(this, "turns", 1);
			const timer = queue.clock.setTimeout(() => this.#releaseTurn?.(), TURN_MS);
			this.#releaseTurn = () => {
				this.#releaseTurn = undefined;
				queue.clock.clearTimeout(timer);
				release();
			};
		}
		// The job can end between a grant and this continuation.
		if (this.signal.aborted) this.#release();
		this.signal.throwIfAborted();
		await yieldIfBusy();
	}

	#release(): void {
		this.#releaseTurn?.();
		this.#releaseMemory?.();
		this.#heldBytes = 0;
	}
}
