import { createSubscriber } from "svelte/reactivity";

/** Time between two attempts to download a module, in ms. */
const RETRY_MS = 3_000;

/**
 * A module that loads on demand, as reactive state. After a failure, it retries for as long as an effect reads it.
 *
 * Older browsers remember a failed import until the tab is reloaded, and an upgrade deletes the files of an open tab.
 * A failure must therefore also offer a reload.
 */
export class LoadedCode<Code> {
	readonly #load: () => Promise<Code>;
	#value = $state.raw<Code>();
	#hasFailed = $state(false);
	#isLoading = false;
	readonly #retryWhileRead = createSubscriber(() => {
		const timer = setInterval(() => void this.#attempt(), RETRY_MS);
		return () => clearInterval(timer);
	});

	constructor(load: () => Promise<Code>) {
		this.#load = load;
		void this.#attempt();
	}

	/** Undefined until the module has loaded. */
	get value(): Code | undefined {
		if (this.#hasFailed) this.#retryWhileRead();
		return this.#value;
	}

	/** Whether the last attempt has failed. */
	get hasFailed(): boolean {
		return this.#hasFailed;
	}

	async #attempt(): Promise<void> {
		if (this.#isLoading) return;
		this.#isLoading = true;
		const code = await this.#load().catch(() => undefined);
		this.#isLoading = false;
		this.#value = code;
		this.#hasFailed = code === undefined;
	}
}
