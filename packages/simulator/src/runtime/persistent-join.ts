import type { ClientClock } from "@sensocto/client";
import { backoffMs } from "@sensocto/protocol";

const RETRY = { firstMs: 1_000, maxMs: 60_000 };

/** Retries a join with exponential backoff until it succeeds or is stopped. */
export class PersistentJoin {
	readonly #clock: ClientClock;
	readonly #open: () => Promise<void>;
	#timer: unknown;
	#retries = 0;
	/** Incremented on each start and stop, so that the results of earlier attempts are ignored. */
	#round = 0;
	#refusal: Error | undefined;

	constructor(clock: ClientClock, open: () => Promise<void>) {
		this.#clock = clock;
		this.#open = open;
	}

	/** The error of the latest attempt; undefined after a success. */
	get refusal(): Error | undefined {
		return this.#refusal;
	}

	start(): void {
		this.#round += 1;
		this.#retries = 0;
		this.#attempt(this.#round);
	}

	stop(): void {
		this.#round += 1;
		this.#refusal = undefined;
		this.#clock.clearTimeout(this.#timer);
	}

	#attempt(round: number): void {
		this.#open().then(
			() => {
				if (round === this.#round) this.#refusal = undefined;
			},
			(error: Error) => {
				if (round !== this.#round) return;
				this.#refusal = error;
				this.#timer = this.#clock.setTimeout(() => this.#attempt(round), backoffMs(RETRY, this.#retries++));
			},
		);
	}
}
