/** Maximum number of items in a playlist. */
export const MAX_ITEMS = 200;

/** An ordered list of at most {@link MAX_ITEMS} items. */
export class Playlist<T extends { readonly id: string }> {
	/** Never mutated, because callers keep earlier arrays to compute differences. */
	#items: readonly T[];

	constructor(items: readonly T[]) {
		this.#items = items;
	}

	get items(): readonly T[] {
		return this.#items;
	}

	set items(items: readonly T[]) {
		this.#items = items.slice(0, MAX_ITEMS);
	}

	find(id: string | null): T | undefined {
		return this.#items.find((item) => item.id === id);
	}

	/** Returns the item at an offset from the given one, or undefined beyond either end. */
	beside(id: string | null, places: number): T | undefined {
		const place = this.#items.findIndex((item) => item.id === id);
		return place < 0 ? undefined : this.#items[place + places];
	}

	/** Appends an item. Returns false if the playlist is full. */
	add(item: T): boolean {
		if (this.#items.length >= MAX_ITEMS) return false;
		this.#items = [...this.#items, item];
		return true;
	}

	/** Removes an item. Returns the item that followed it, if any. */
	remove(id: string): T | undefined {
		const place = this.#items.findIndex((item) => item.id === id);
		if (place < 0) return undefined;
		this.#items = this.#items.toSpliced(place, 1);
		return this.#items[place];
	}

	replace(item: T): void {
		this.#items = this.#items.map((each) => (each.id === item.id ? item : each));
	}

	/** Reorders the items. Unlisted items follow in their previous order. */
	reorder(ids: readonly string[]): void {
		const named = [...new Set(ids)].flatMap((id) => this.find(id) ?? []);
		this.#items = [...named, ...this.#items.filter((item) => !named.includes(item))];
	}
}
