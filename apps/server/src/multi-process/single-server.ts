import { fork } from "node:child_process";
import { SerialQueue } from "../infrastructure/serial-queue.ts";
import type { Environment } from "../setting-names.ts";
import { CHILD_STDIO, ChildServer } from "./child-server.ts";
import type { LocalServer } from "./local-server.ts";
import { SUCCESSOR_VARIABLE } from "./messages.ts";
import { type Replaceable, replaceServer } from "./replace-server.ts";

/**
 * A server without `WEB_CONCURRENCY`. It runs in the started process, so it needs no second one until the first reload.
 *
 * From then on it runs in a child process. The started process stays, because terminals and service managers follow it.
 */
export class SingleServer {
	readonly #local: LocalServer;
	readonly #program: string;
	readonly #onExit: (status: number) => void;
	readonly #reloads = new SerialQueue();
	#current: Replaceable;

	/**
	 * @param program the file that a successor runs
	 * @param onExit called if the serving child process exits
	 */
	constructor(local: LocalServer, program: string, onExit: (status: number) => void) {
		this.#local = local;
		this.#program = program;
		this.#onExit = onExit;
		this.#current = local;
	}

	start(): Promise<void> {
		return this.#local.start([]);
	}

	greet(): Promise<void> {
		return this.#local.greet();
	}

	/** @throws ReloadError or RollbackError */
	async reload(environment: Environment, signal: AbortSignal): Promise<void> {
		const env = { ...environment, [SUCCESSOR_VARIABLE]: "1" };
		const successor = new ChildServer(fork(this.#program, { env, stdio: [...CHILD_STDIO] }));
		await this.#reloads.run(async () => {
			await replaceServer(this.#current, successor, signal);
			this.#current = successor;
		});
		successor.greet();
		void successor.exited.then(async (status) => {
			await this.#reloads.settled;
			if (this.#current === successor) this.#onExit(status);
		});
	}

	stop(): Promise<number> {
		return this.#current.stop();
	}
}
