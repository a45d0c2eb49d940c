import { getOrInsert } from "./get-or-insert.ts";
import { SerialQueue } from "./serial-queue.ts";

/** A {@link SerialQueue} for each key. Tasks with different keys run concurrently, and an idle key uses no memory. */
export class KeyedQueue<Key> {
	readonly #queues = new Map<Key, SerialQueue>();

	/** Number of keys that have a task. */
	get size(): number {
		return this.#queues.size;
	}

	/** Starts a task after the earlier ones with the same key have finished, and returns its result. */
	async run<T>(key: Key, task: () => Promise<T>): Promise<T> {
		const queue = getOrInsert(this.#queues, key, () => new SerialQueue());
		try {
			return await queue.run(task);
		} finally {
			if (queue.size === 0) this.#queues.delete(key);
		}
	}
}
