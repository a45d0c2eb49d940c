import { HostConnector } from "@sensocto/simulator";
import type { Clock, Scope, Worker } from "@sensocto/supervision";

/** Dependencies of the host sensor. */
export interface HostContext {
	/** Returns this server's URL. */
	readonly url: () => string;
	/** Access token of the host sensor and the simulated devices. */
	readonly token: string;
	readonly clock: Clock;
	readonly random: () => number;
}

/** Publishes this machine's readings to the local server as a sensor. */
export class HostWorker implements Worker {
	readonly #context: HostContext;
	#connector: HostConnector | null = null;

	constructor(context: HostContext) {
		this.#context = context;
	}

	async start(scope: Scope): Promise<void> {
		const { clock, random, token, url } = this.#context;
		this.#connector = new HostConnector({
			url: url(),
			token,
			clock,
			random,
			onError: (error) => scope.fail(error),
		});
		await this.#connector.start();
	}

	async stop(): Promise<void> {
		await this.#connector?.stop();
	}
}
