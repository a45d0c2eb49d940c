/** A map with a maximum size. Entries are ordered by their last `set`, and the oldest one is evicted first. */
export class BoundedMap<Key, Value> extends Map<Key, Value> {
	readonly #maxSize: number;

	constructor(maxSize: number, entries: Iterable<readonly [Key, Value]> = []) {
		super();
		this.#maxSize = maxSize;
		for (const [key, value] of entries) this.set(key, value);
	}

	override set(key: Key, value: Value): this {
		this.delete(key);
		super.set(key, value);
		if (this.size > this.#maxSize) this.delete(this.keys().next().value!);
		return this;
	}
}
