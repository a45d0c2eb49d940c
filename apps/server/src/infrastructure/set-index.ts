import { getOrInsert } from "./get-or-insert.ts";

const NONE: ReadonlySet<never> = new Set();

/** Finds values by a key that several of them can share. A key without values uses no memory. */
export class SetIndex<Key, Value> {
	readonly #sets = new Map<Key, Set<Value>>();

	/** Returns a key's values in the order in which they were added. Copy the set to change the index while iterating. */
	get(key: Key): ReadonlySet<Value> {
		return this.#sets.get(key) ?? NONE;
	}

	add(key: Key, value: Value): void {
		getOrInsert(this.#sets, key, () => new Set()).add(value);
	}

	delete(key: Key, value: Value): void {
		const values = this.#sets.get(key);
		values?.delete(value);
		if (values?.size === 0) this.#sets.delete(key);
	}

	/** Adds or deletes a value. */
	set(key: Key, value: Value, isIncluded: boolean): void {
		if (isIncluded) this.add(key, value);
		else this.delete(key, value);
	}
}
