import { Worker } from "node:worker_threads";
import { systemClock } from "@sensocto/supervision";
import { FairQueue } from "./fair-queue.ts";
import { hasOwnCodeChanged, ownCodeOptions } from "./own-code.ts";
import type { LaneLimits } from "./thread-lanes.ts";

/** Time after which an unused thread is stopped to free its memory, in ms. */
const IDLE_MS = 60_000;

/** A worker thread, which loads the module of each job on first use. */
export interface Thread {
	/** The modules that it has loaded. */
	readonly urls: Set<string>;
	readonly worker: Worker;
	/** Set to 1 when the result of a call has been posted. */
	readonly isAnswered: Int32Array;
	/** The error that has stopped it. */
	error?: Error;
}

/** The threads of one lane, and the queue of the jobs that wait for them. */
export class ThreadPool {
	/** A job must have a slot in this queue from `acquire` until `release`. */
	readonly queue: FairQueue;
	/** The idle threads with the timers that stop them, the longest idle first. */
	readonly #idle = new Map<Thread, NodeJS.Timeout>();
	/** The user of each job, for each thread that is shared. */
	readonly #shared = new Map<Thread, string[]>();
	readonly #maxThreads: number;

	constructor(limits: LaneLimits) {
		this.#maxThreads = limits.concurrency;
		this.queue = new FairQueue({ ...limits, clock: systemClock });
	}

	/** Returns an idle thread, preferably one that has loaded the module, or else a new one. */
	acquire(url: string): Thread {
		const idle = [...this.#idle.keys()];
		const thread = idle.findLast(({ urls }) => urls.has(url)) ?? idle.at(-1);
		if (thread === undefined) return this.#start(url);
		// After an upgrade, only a new thread can load the code of this process.
		if (!thread.urls.has(url) && hasOwnCodeChanged()) {
			this.stop(thread);
			return this.#start(url);
		}
		this.#wake(thread);
		thread.urls.add(url);
		return thread;
	}

	/**
	 * Returns a thread for a job that shares it, and needs no slot. A user's jobs share one thread, so they delay no other
	 * user while one is free.
	 */
	join(url: string, user: string): Thread {
		const shared = [...this.#shared].sort(([, a], [, b]) => a.length - b.length);
		const [thread, users] =
			shared.find(([, users]) => users.includes(user)) ??
			(shared.length < this.#maxThreads ? [this.acquire(url), []] : shared[0]!);
		this.#shared.set(thread, [...users, user]);
		return thread;
	}

	/** Reverts a call of {@link join}. */
	leave(thread: Thread, user: string): void {
		const users = this.#shared.get(thread) ?? [];
		if (users.length > 1) users.splice(users.indexOf(user), 1);
		else if (this.#shared.delete(thread)) this.release(thread);
	}

	/** Keeps a thread for the next job. */
	release(thread: Thread): void {
		thread.worker.unref();
		const timer = setTimeout(() => this.stop(thread), IDLE_MS);
		this.#idle.set(thread, timer.unref());
	}

	stop(thread: Thread): void {
		this.#wake(thread);
		void thread.worker.terminate();
	}

	#wake(thread: Thread): void {
		clearTimeout(this.#idle.get(thread));
		this.#idle.delete(thread);
	}

	#start(url: string): Thread {
		const isAnswered = new Int32Array(new SharedArrayBuffer(4));
		const worker = new Worker(new URL(url), { execArgv: ownCodeOptions(), workerData: { isAnswered } });
		const thread: Thread = { urls: new Set([url]), worker, isAnswered };
		worker.on("error", (error: Error) => {
			thread.error = error;
			this.#shared.delete(thread);
			this.#wake(thread);
		});
		return thread;
	}
}
