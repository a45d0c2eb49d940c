import { Worker } from "node:worker_threads";
import { systemClock } from "@sensocto/supervision";
import { FairQueue } from "./fair-queue.ts";
import { ownCodeOptions } from "./own-code.ts";
import type { LaneLimits } from "./thread-lanes.ts";

/** Time after which an unused thread is stopped to free its memory, in ms. */
const IDLE_MS = 60_000;

/** A worker thread that has loaded one module. */
export interface Thread {
	readonly url: string;
	readonly worker: Worker;
	/** Set to 1 when the result of a call has been posted. */
	readonly isAnswered: Int32Array;
}

/** The threads of one lane, and the queue of the jobs that wait for them. */
export class ThreadPool {
	/** A job must have a slot in this queue from `acquire` until `release`. */
	readonly queue: FairQueue;
	readonly #maxThreads: number;
	/** The idle threads with the timers that stop them, the longest idle first. */
	readonly #idle = new Map<Thread, NodeJS.Timeout>();
	#size = 0;

	constructor(limits: LaneLimits) {
		this.queue = new FairQueue({ ...limits, clock: systemClock });
		this.#maxThreads = limits.concurrency;
	}

	/** Returns an idle thread of a module, or a new one. At the limit, it replaces an idle thread of another module. */
	acquire(url: string): Thread {
		const idle = [...this.#idle.keys()];
		const reusable = idle.findLast((thread) => thread.url === url);
		if (reusable !== undefined) {
			this.#wake(reusable);
			return reusable;
		}
		const [longestIdle] = idle;
		if (this.#size >= this.#maxThreads && longestIdle !== undefined) this.stop(longestIdle);
		return this.#start(url);
	}

	/** Keeps a thread for the next job of its module. */
	release(thread: Thread): void {
		thread.worker.unref();
		const timer = setTimeout(() => this.stop(thread), IDLE_MS);
		this.#idle.set(thread, timer.unref());
	}

	stop(thread: Thread): void {
		this.#wake(thread);
		this.#size -= 1;
		void thread.worker.terminate();
	}

	#wake(thread: Thread): void {
		clearTimeout(this.#idle.get(thread));
		this.#idle.delete(thread);
	}

	#start(url: string): Thread {
		const isAnswered = new Int32Array(new SharedArrayBuffer(4));
		const worker = new Worker(new URL(url), { execArgv: ownCodeOptions(), workerData: { url, isAnswered } });
		this.#size += 1;
		return { url, worker, isAnswered };
	}
}
