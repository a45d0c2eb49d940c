import { on } from "node:events";
import { parentPort, receiveMessageOnPort, Worker, workerData } from "node:worker_threads";
import { type ErrorCode, SensoctoError } from "@sensocto/protocol";

/** Time after which an unused thread is stopped to free its memory, in ms. */
const IDLE_MS = 60_000;

/** Functions of the main thread that a job may call. Their arguments and results are copied. */
// biome-ignore lint/suspicious/noExplicitAny: matches functions with any parameters
type Calls = Readonly<Record<string, (...parameters: any[]) => unknown>>;

/** {@link Calls} as a job sees them: each one blocks its thread until the result has arrived. */
export type Blocking<C extends Calls> = {
	readonly [Name in keyof C]: (...parameters: Parameters<C[Name]>) => Awaited<ReturnType<C[Name]>>;
};

/** A {@link SensoctoError} in a form that can be copied to another thread. */
export type CopiedError = Pick<SensoctoError, "details"> & { readonly code: ErrorCode };

type Outcome = { readonly value: unknown } | { readonly error: CopiedError };
type FromThread = Outcome | { readonly call: string; readonly parameters: unknown[] };

interface Thread {
	readonly worker: Worker;
	/** Set to 1 when the result of a call has been posted. */
	readonly isAnswered: Int32Array;
	timer?: NodeJS.Timeout;
}

/**
 * Runs a function on worker threads, for work whose duration depends on the size of a user's input.
 *
 * Create it at the top level of a module, which each thread loads. A job gets an idle thread or a new one, so the caller
 * must limit the number of concurrent jobs.
 */
export class Threads<Input, C extends Calls, Result> {
	readonly #url: string;
	readonly #idle: Thread[] = [];

	/**
	 * @param url The `import.meta.url` of the module.
	 * @param buffersOf Returns the buffers of a result that are moved to the main thread, which then need not copy them.
	 */
	constructor(
		url: string,
		job: (input: Input, calls: Blocking<C>) => Result | Promise<Result>,
		buffersOf: (result: Result) => ArrayBuffer[] = () => [],
	) {
		this.#url = url;
		if (workerData?.url !== url) return;
		const calls = new Proxy({} as Blocking<C>, {
			get:
				(_, call) =>
				(...parameters: unknown[]) => {
					parentPort!.postMessage({ call, parameters });
					// `wait` may also return without a new result.
					while (Atomics.exchange(workerData.isAnswered as Int32Array, 0, 0) === 0)
						Atomics.wait(workerData.isAnswered, 0, 0);
					return unwrap(receiveMessageOnPort(parentPort!)!.message);
				},
		});
		parentPort!.on("message", async (input) => {
			const outcome = await wrap(() => job(input, calls));
			parentPort!.postMessage(outcome, "value" in outcome ? buffersOf(outcome.value as Result) : []);
		});
	}

	/**
	 * Runs one job.
	 * @param signal stops the job's thread
	 * @throws the error of the job or of one of its calls, or the abort reason
	 */
	async run(input: Input, calls: C, signal?: AbortSignal): Promise<Result> {
		const thread = this.#idle.pop() ?? this.#start();
		const { isAnswered, worker } = thread;
		clearTimeout(thread.timer);
		let outcome: Outcome | undefined;
		try {
			worker.postMessage(input);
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
			if (outcome === undefined) void worker.terminate();
			else this.#park(thread);
		}
		return unwrap(outcome!) as Result;
	}

	#start(): Thread {
		const isAnswered = new Int32Array(new SharedArrayBuffer(4));
		return {
			isAnswered,
			worker: new Worker(new URL(this.#url), { workerData: { url: this.#url, isAnswered } }),
		};
	}

	#park(thread: Thread): void {
		this.#idle.push(thread);
		thread.worker.unref();
		thread.timer = setTimeout(() => {
			this.#idle.splice(this.#idle.indexOf(thread), 1);
			void thread.worker.terminate();
		}, IDLE_MS).unref();
	}
}

/** Any error other than a {@link SensoctoError} is a bug, and stops the thread. */
async function wrap(work: () => unknown): Promise<Outcome> {
	try {
		return { value: await work() };
	} catch (error) {
		if (!(error instanceof SensoctoError)) throw error;
		return { error: { code: error.code, details: error.details } };
	}
}

function unwrap(outcome: Outcome): unknown {
	if ("error" in outcome) throw new SensoctoError(outcome.error.code, outcome.error.details);
	return outcome.value;
}
