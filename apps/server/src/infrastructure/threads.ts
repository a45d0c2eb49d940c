import { on } from "node:events";
import { type MessagePort, parentPort, receiveMessageOnPort, workerData } from "node:worker_threads";
import { type ErrorCode, SensoctoError } from "@sensocto/protocol";
import { getOrInsert } from "./get-or-insert.ts";
import type { Work } from "./heavy-work.ts";
import { type LaneName, THREAD_LANES } from "./thread-lanes.ts";
import { ThreadPool } from "./thread-pool.ts";

/** Functions of the main thread that a job may call. Their arguments and results are copied. */
// biome-ignore lint/suspicious/noExplicitAny: matches functions with any parameters
export type Calls = Readonly<Record<string, (...parameters: any[]) => unknown>>;

/** {@link Calls} as a job sees them: each one blocks its thread until the result has arrived. */
export type Blocking<C extends Calls> = {
	readonly [Name in keyof C]: (...parameters: Parameters<C[Name]>) => Awaited<ReturnType<C[Name]>>;
};

/** A {@link SensoctoError} in a form that can be copied to another thread. */
export type CopiedError = Pick<SensoctoError, "details"> & { readonly code: ErrorCode };

type Outcome = { readonly value: unknown } | { readonly error: CopiedError };
export type ToThread = { readonly url: string; readonly input: unknown; readonly port?: MessagePort };
export type FromThread = Outcome | { readonly call: string; readonly parameters: unknown[] };

/** Options of one job. */
export interface ThreadJobOptions {
	/** The id of the person who waits for the job. Callers take turns; those without an id count as one. */
	readonly caller?: string | null | undefined;
	/** Stops the job's thread. */
	readonly signal?: AbortSignal;
	/** Replaces the other options for an analysis, which waits in the queue of heavy work. */
	readonly work?: Work;
}

const pools = new Map<LaneName, ThreadPool>();

/** Returns the threads of a lane. */
export const poolOf = (lane: LaneName): ThreadPool =>
	getOrInsert(pools, lane, () => new ThreadPool(THREAD_LANES[lane]));

/** The functions that run a job and post its outcome, by the URL of their module. */
export const jobs = new Map<string, (input: unknown, port?: MessagePort) => Promise<void>>();

const BLOCKING_CALLS = new Proxy(
	{},
	{
		get:
			(_, call) =>
			(...parameters: unknown[]) => {
				parentPort!.postMessage({ call, parameters });
				// `wait` may also return without a new result.
				while (Atomics.exchange(workerData.isAnswered as Int32Array, 0, 0) === 0)
					Atomics.wait(workerData.isAnswered, 0, 0);
				return unwrap(receiveMessageOnPort(parentPort!)!.message);
			},
	},
);

// Only the threads of a pool have this field.
if (workerData?.isAnswered !== undefined)
	parentPort!.on("message", async ({ input, port, url }: ToThread) => {
		if (!jobs.has(url)) await import(url);
		await jobs.get(url)!(input, port);
	});

/**
 * Runs a function on worker threads, for work whose duration depends on the size of a user's input.
 *
 * Create it at the top level of a module, which each thread loads. A job waits for a thread of its lane in
 * {@link THREAD_LANES}, so callers need no limit of their own.
 */
export class Threads<Input, C extends Calls, Result> {
	readonly #url: string;
	readonly #pool: ThreadPool;

	/**
	 * @param url The `import.meta.url` of the module.
	 * @param buffersOf Returns the buffers of a result that are moved to the main thread, which then need not copy them.
	 */
	constructor(
		url: string,
		lane: LaneName,
		job: (input: Input, calls: Blocking<C>) => Result | Promise<Result>,
		buffersOf: (result: Result) => ArrayBuffer[] = () => [],
	) {
		this.#url = url;
		this.#pool = poolOf(lane);
		jobs.set(url, async (input) => {
			const outcome = await wrap(() => job(input as Input, BLOCKING_CALLS as Blocking<C>));
			parentPort!.postMessage(outcome, "value" in outcome ? buffersOf(outcome.value as Result) : []);
		});
	}

	/**
	 * Runs one job when a thread is free.
	 * @throws the lane's `busy` error, the error of the job or of one of its calls, or the abort reason
	 */
	run(input: Input, calls: C, options: ThreadJobOptions = {}): Promise<Result> {
		return this.withThread(options, (run) => run(input, calls));
	}

	/**
	 * Like {@link run}, for a job whose input is read only when a thread is free.
	 * @param task may call `run` once, and must not start another job of the same lane
	 */
	withThread<T>(
		{ caller, work, signal = work?.signal }: ThreadJobOptions,
		task: (run: (input: Input, calls: C) => Promise<Result>) => Promise<T>,
	): Promise<T> {
		const run = (input: Input, calls: C): Promise<Result> => this.#run(input, calls, signal);
		const start = (): Promise<T> => this.#pool.queue.run(caller ?? "", () => task(run));
		return work === undefined ? start() : work.holding("threads", start);
	}

	async #run(input: Input, calls: C, signal: AbortSignal | undefined): Promise<Result> {
		signal?.throwIfAborted();
		const thread = this.#pool.acquire(this.#url);
		const { isAnswered, worker } = thread;
		let outcome: Outcome | undefined;
		try {
			worker.postMessage({ url: this.#url, input } satisfies ToThread);
			for await (const [message] of on(worker, "message", { signal }) as AsyncIterable<[FromThread]>) {
				if (!("call" in message)) {
					outcome = message;
					break;
				}
				worker.postMessage(await wrap(() => calls[message.call]!(...message.parameters)));
				Atomics.store(isAnswered, 0, 1);
				Atomics.notify(isAnswered, 0);
			}
		} catch (error) {
			throw signal?.aborted ? signal.reason : error;
		} finally {
			if (outcome === undefined) this.#pool.stop(thread);
			else this.#pool.release(thread);
		}
		return unwrap(outcome!) as Result;
	}
}

/** Any error other than a {@link SensoctoError} is a bug, and stops the thread. */
export async function wrap(work: () => unknown): Promise<Outcome> {
	try {
		return { value: await work() };
	} catch (error) {
		if (!(error instanceof SensoctoError)) throw error;
		return { error: { code: error.code, details: error.details } };
	}
}

/** Returns the value of an outcome, or throws its error. */
export function unwrap(outcome: Outcome): unknown {
	if ("error" in outcome) throw new SensoctoError(outcome.error.code, outcome.error.details);
	return outcome.value;
}
