import { RingQueue } from "./ring-queue.ts";

/**
 * Counts restarts in a sliding window.
 *
 * Allows exactly `maxRestarts` restarts within any `withinMs` milliseconds, including both ends of the window.
 * Invariant: stores at most `maxRestarts` timestamps.
 */
export class RestartBudget {
	readonly #maxRestarts: number;
	readonly #withinMs: number;
	#times: RingQueue<number> | undefined;

	constructor(maxRestarts: number, withinMs: number) {
		this.#maxRestarts = maxRestarts;
		this.#withinMs = withinMs;
	}

	/** Records a restart at a monotonic time in milliseconds. Returns false if the budget is exhausted. */
	spend(nowMs: number): boolean {
		if (this.remaining(nowMs) <= 0) return false;
		this.#times ??= new RingQueue();
		this.#times.push(nowMs);
		return true;
	}

	/** Returns the number of restarts that are still allowed at a monotonic time in milliseconds. */
	remaining(nowMs: number): number {
		if (this.#times === undefined) return this.#maxRestarts;
		const oldest = nowMs - this.#withinMs;
		for (let time = this.#times.peek(); time !== undefined && time < oldest; time = this.#times.peek()) {
			this.#times.shift();
		}
		return this.#maxRestarts - this.#times.length;
	}

	clear(): void {
		this.#times = undefined;
	}
}
