import { getOrInsert } from "../../infrastructure/get-or-insert.ts";

/**
 * Maps names to live entries, with constant-time lookup.
 *
 * The registry outlives the workers that use it, so its entries survive their crashes.
 */
export class Registry<T> {
	readonly #entries = new Map<string, T>();
	#lastSerial = 0;

	/** Number of names. */
	get size(): number {
		return this.#entries.size;
	}

	lookup(name: string): T | undefined {
		return this.#entries.get(name);
	}

	/**
	 * Returns the entry with this name, creating it if the name is free.
	 *
	 * @param make receives a serial number, starting at 1, that is never reused.
	 */
	register(name: string, make: (serial: number) => T): T {
		return getOrInsert(this.#entries, name, () => make(++this.#lastSerial));
	}

	/** Frees a name. */
	unregister(name: string): boolean {
		return this.#entries.delete(name);
	}

	/** Returns all entries in registration order. */
	values(): IterableIterator<T> {
		return this.#entries.values();
	}
}
