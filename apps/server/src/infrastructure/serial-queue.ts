/** The limit of a {@link SerialQueue}. */
export interface QueueLimit {
	/** Maximum number of tasks, including the running one. */
	readonly tasks: number;
	/** Creates the error for a rejected task. */
	busy(): Error;
}

/** Runs asynchronous tasks one at a time, in the order of the calls. A failure affects only the task's own caller. */
export class SerialQueue {
	readonly #limit: QueueLimit | undefined;
	#settled: Promise<unknown> = Promise.resolve();
	#size = 0;

	constructor(limit?: QueueLimit) {
		this.#limit = limit;
	}

	/** Number of tasks that are running or waiting. */
	get size(): number {
		return this.#size;
	}

	/** Resolves when the tasks queued so far have finished. Never rejects. */
	get settled(): Promise<unknown> {
		return this.#settled;
	}

	/** Starts a task after the earlier ones have finished, and returns its result. @throws the limit's `busy` error */
	run<T>(task: () => Promise<T>): Promise<T> {
		if (this.#limit !== undefined && this.#size >= this.#limit.tasks)
			return Promise.reject(this.#limit.busy());
		this.#size += 1;
		const result = this.#settled.then(task);
		const finish = (): void => {
			this.#size -= 1;
		};
		this.#settled = result.then(finish, finish);
		return result;
	}
}
