/** A set of the most recent keys. It retains at least `capacity` keys and at most twice as many. */
export class RecentKeys {
	readonly #capacity: number;
	#new = new Set<string>();
	#old = new Set<string>();

	constructor(capacity: number) {
		this.#capacity = capacity;
	}

	/** Adds a key. @returns whether it was new */
	add(key: string): boolean {
		if (this.#new.has(key) || this.#old.has(key)) return false;
		if (this.#new.size >= this.#capacity) {
			this.#old = this.#new;
			this.#new = new Set();
		}
		this.#new.add(key);
		return true;
	}
}
