import { staleness } from "./staleness.svelte.ts";

/**
 * A response that stays current while its page is open. Create it during component initialization.
 *
 * The last value remains during a request and after a failure. An equal response does not count as a change.
 */
export class Current<Value> {
	#value = $state.raw<Value>();
	#error = $state.raw<unknown>();
	#reloads = $state(0);

	/** @param read is called again when the state that it reads changes. It returns undefined if there is nothing to load. */
	constructor(read: () => Promise<Value> | undefined) {
		let [requested, received] = [0, 0];
		$effect(() => {
			staleness.ticks;
			this.#reloads;
			const request = ++requested;
			read()?.then(
				(value) => {
					if (request < received) return;
					received = request;
					if (JSON.stringify(value) !== JSON.stringify(this.#value)) this.#value = value;
					this.#error = undefined;
				},
				(error: unknown) => {
					if (request === requested) this.#error = error;
				},
			);
		});
	}

	/** Undefined until the first response. */
	get value(): Value | undefined {
		return this.#value;
	}

	/** Undefined unless the last request has failed. */
	get error(): unknown {
		return this.#error;
	}

	readonly reload = (): void => {
		this.#reloads++;
	};
}
