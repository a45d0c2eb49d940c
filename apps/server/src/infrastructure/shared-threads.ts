import { on } from "node:events";
import { MessageChannel, type MessagePort } from "node:worker_threads";
import { SensoctoError } from "@sensocto/protocol";
import type { Work } from "./heavy-work.ts";
import type { LaneName } from "./thread-lanes.ts";
import type { ThreadPool } from "./thread-pool.ts";
import { type Calls, type FromThread, jobs, poolOf, type ToThread, unwrap, wrap } from "./threads.ts";

/**
 * Like `Threads`, for jobs that wait for a client. Their calls are asynchronous and a thread runs several of them, so a
 * waiting job holds memory, but no thread. A job must make a call at least every second, because only then can it stop.
 */
export class SharedThreads<Input, C extends Calls> {
	readonly #url: string;
	readonly #pool: ThreadPool;

	/** @param url The `import.meta.url` of the module. It must be the only one of its lane. */
	constructor(url: string, lane: LaneName, job: (input: Input, calls: C) => Promise<void>) {
		this.#url = url;
		this.#pool = poolOf(lane);
		jobs.set(url, async (input, port) => {
			// A bug in one job must not stop the others.
			const outcome = wrap(() => job(input as Input, callsOver(port!) as C)).catch((bug) => ({ bug }));
			port!.postMessage(await outcome);
		});
	}

	/**
	 * Runs one job. Its calls are handled in order, and a call that throws ends it.
	 * @throws the error of the job or of one of its calls, or the abort reason
	 */
	async run(input: Input, calls: C, { signal, user }: Pick<Work, "signal" | "user">): Promise<void> {
		const { port1, port2 } = new MessageChannel();
		const thread = this.#pool.join(this.#url, user);
		try {
			thread.worker.postMessage({ url: this.#url, input, port: port2 } satisfies ToThread, [port2]);
			const messages = on(port1, "message", { signal, close: ["close"] });
			for await (const [message] of messages as AsyncIterable<[FromThread | { bug: unknown }]>) {
				if ("bug" in message) throw message.bug;
				if (!("call" in message)) return void unwrap(message);
				port1.postMessage(await calls[message.call]!(...message.parameters));
			}
			throw new Error("a worker thread has stopped", { cause: thread.error });
		} catch (error) {
			throw signal.aborted ? signal.reason : error;
		} finally {
			port1.close();
			this.#pool.leave(thread, user);
		}
	}
}

function callsOver(port: MessagePort): Calls {
	const results = on(port, "message", { close: ["close"] });
	const send = async (call: string | symbol, parameters: unknown[]): Promise<unknown> => {
		port.postMessage({ call, parameters });
		const { done, value } = await results.next();
		if (done) throw new SensoctoError("disconnected");
		return value[0];
	};
	return new Proxy(
		{},
		{
			get:
				(_, call) =>
				(...parameters: unknown[]) =>
					send(call, parameters),
		},
	);
}
