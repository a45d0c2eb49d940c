import { BoundedMap } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";

/** Maximum number of keys; the oldest is evicted first. */
export const MAX_KEYS = 10_000;

/** A key, its count and the ms until its window ends. */
export type AttemptWindow = readonly [key: string, count: number, leftMs: number];

/** Creates a named rate limit. In a cluster it counts the attempts on all nodes. */
export type CreateAttemptCounter = (name: string, limit: number, windowMs: number) => AttemptCounter;

/** Counts attempts per key in fixed windows, for rate limits. */
export class AttemptCounter {
	readonly #clock: Pick<Clock, "monotonic">;
	readonly #limit: number;
	readonly #windowMs: number;
	readonly #windows = new BoundedMap<string, { readonly endsAt: number; count: number }>(MAX_KEYS);

	constructor(clock: Pick<Clock, "monotonic">, limit: number, windowMs: number) {
		this.#clock = clock;
		this.#limit = limit;
		this.#windowMs = windowMs;
	}

	/** Returns the seconds until the next attempt is allowed; 0 if it is allowed now. */
	retryAfter(key: string): number {
		const window = this.#windows.get(key);
		if (window === undefined || window.count < this.#limit) return 0;
		return Math.max(0, Math.ceil((window.endsAt - this.#clock.monotonic()) / 1_000));
	}

	/** Counts an attempt and returns a function that undoes the count. */
	count(key: string): () => void {
		const window = this.#windowOf(key, this.#windowMs);
		window.count++;
		return () => void window.count--;
	}

	/** Applies another node's attempt (1) or refund (-1). */
	protected add(key: string, change: number): void {
		const window = this.#windowOf(key, this.#windowMs);
		window.count = Math.max(0, window.count + change);
	}

	protected windows(): AttemptWindow[] {
		const now = this.#clock.monotonic();
		return [...this.#windows].flatMap(([key, { count, endsAt }]) =>
			endsAt > now ? [[key, count, endsAt - now] as const] : [],
		);
	}

	/** Raises the counts to those of another node. */
	protected merge(windows: readonly AttemptWindow[]): void {
		for (const [key, count, leftMs] of windows) {
			const window = this.#windowOf(key, leftMs);
			window.count = Math.max(window.count, count);
		}
	}

	#windowOf(key: string, durationMs: number): { count: number } {
		const now = this.#clock.monotonic();
		let window = this.#windows.get(key);
		if (window === undefined || window.endsAt <= now) {
			window = { endsAt: now + durationMs, count: 0 };
			this.#windows.set(key, window);
		}
		return window;
	}
}
