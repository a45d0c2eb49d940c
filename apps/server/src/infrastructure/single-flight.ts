import { getOrInsert } from "./get-or-insert.ts";

/** Lets concurrent callers share one running task per key. Nothing is cached after the task has finished. */
export class SingleFlight<Key, Result> {
	readonly #running = new Map<Key, Promise<Result>>();

	/** Returns the result of the key's running task, if there is one. */
	running(key: Key): Promise<Result> | undefined {
		return this.#running.get(key);
	}

	/** Returns the result of the key's running task. If there is none, starts `task` immediately. */
	run(key: Key, task: () => Promise<Result>): Promise<Result> {
		return getOrInsert(this.#running, key, () => task().finally(() => this.#running.delete(key)));
	}
}
