import type { Clock, Timer } from "@sensocto/supervision";

export interface FairQueueOptions {
	readonly clock: Clock;
	/** Maximum number of concurrent tasks. */
	readonly concurrency: number;
	/** Maximum number of queued tasks. */
	readonly limit: number;
	/** Maximum time a task waits in the queue, in ms. */
	readonly waitMs: number;
	/** Creates the error for a rejected task. @param retryMs the estimated wait */
	busy(retryMs: number): Error;
}

interface Waiting {
	/** Gives the task a slot, or rejects it with an error. */
	readonly settle: (refusal?: Error) => void;
	readonly timer: Timer;
}

/** Estimated task duration before any task has completed, in ms. */
const INITIAL_ESTIMATE_MS = 50;
/** Weight of the latest task in the moving average of durations. */
const WEIGHT = 0.1;

/**
 * A queue that limits the number of concurrent tasks.
 *
 * 1. Groups are served round-robin, so that a busy group does not delay the others.
 * 2. A task is rejected as soon as its estimated or actual wait is too long. A rejected task has not been started.
 */
export class FairQueue {
	readonly #options: FairQueueOptions;
	readonly #groups = new Map<string, Waiting[]>();
	#waiting = 0;
	#working = 0;
	#meanMs = INITIAL_ESTIMATE_MS;

	constructor(options: FairQueueOptions) {
		this.#options = options;
	}

	/** Runs a task when a slot is free. @throws the error created by `busy`, or the task's own error. */
	async run<T>(group: string, work: () => Promise<T>): Promise<T> {
		if (this.#working < this.#options.concurrency) this.#working += 1;
		else await this.#waitForSlot(group);
		const { clock } = this.#options;
		const startedAt = clock.monotonic();
		try {
			return await work();
		} finally {
			this.#meanMs += WEIGHT * (clock.monotonic() - startedAt - this.#meanMs);
			this.#next();
		}
	}

	/** Waits until a finished task passes on its slot. */
	#waitForSlot(group: string): Promise<void> {
		const { busy, clock, limit, waitMs } = this.#options;
		const expectedMs = this.#expectedMs(group);
		if (this.#waiting >= limit || expectedMs > waitMs) return Promise.reject(busy(expectedMs));
		return new Promise((resolve, reject) => {
			const waiting: Waiting = {
				settle: (refusal) => {
					clock.clearTimeout(waiting.timer);
					this.#waiting -= 1;
					if (refusal) reject(refusal);
					else resolve();
				},
				timer: clock.setTimeout(() => {
					this.#leave(group, waiting);
					waiting.settle(busy(this.#expectedMs(group)));
				}, waitMs),
			};
			this.#waiting += 1;
			const others = this.#groups.get(group);
			if (others) others.push(waiting);
			else this.#groups.set(group, [waiting]);
		});
	}

	/** Passes the slot to the next group and moves that group to the back of the queue. */
	#next(): void {
		const [turn] = this.#groups;
		if (turn === undefined) {
			this.#working -= 1;
			return;
		}
		const [group, waiting] = turn;
		const first = waiting.shift()!;
		this.#groups.delete(group);
		if (waiting.length > 0) this.#groups.set(group, waiting);
		first.settle();
	}

	#leave(group: string, left: Waiting): void {
		const others = this.#groups.get(group)?.filter((waiting) => waiting !== left) ?? [];
		if (others.length > 0) this.#groups.set(group, others);
		else this.#groups.delete(group);
	}

	/** Estimates the wait for a new task in this group under round-robin scheduling. */
	#expectedMs(group: string): number {
		const others = this.#groups.get(group);
		const turns = ((others?.length ?? 0) + 1) * (this.#groups.size + (others ? 0 : 1));
		return (Math.min(turns, this.#waiting + 1) * this.#meanMs) / this.#options.concurrency;
	}
}
