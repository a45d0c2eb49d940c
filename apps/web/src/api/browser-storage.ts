type Backend = Pick<Storage, "getItem" | "removeItem" | "setItem">;

/** Web Storage that never throws. If the browser's storage is blocked or full, values are not persisted. */
export class BrowserStorage {
	readonly #open: () => Backend;

	/** @param open returns the storage. It is a function because even this access throws if storage is blocked. */
	constructor(open: () => Backend) {
		this.#open = open;
	}

	get(key: string): string | undefined {
		return attempt(() => this.#open().getItem(key)) ?? undefined;
	}

	/** Stores a value, or removes it if `value` is undefined. */
	set(key: string, value: string | undefined): void {
		attempt(() => (value === undefined ? this.#open().removeItem(key) : this.#open().setItem(key, value)));
	}

	/** Returns undefined if the value is missing or is not valid JSON. The type is not checked. */
	getJson<T>(key: string): T | undefined {
		return attempt(() => JSON.parse(this.get(key) ?? "null")) ?? undefined;
	}

	setJson(key: string, value: object | undefined): void {
		this.set(key, JSON.stringify(value));
	}

	/** Returns the valid items of a JSON array. */
	getList<T>(key: string, isValid: (item: unknown) => item is T): T[] {
		const items = this.getJson<unknown>(key);
		return Array.isArray(items) ? items.filter(isValid) : [];
	}
}

function attempt<T>(action: () => T): T | undefined {
	try {
		return action();
	} catch {
		return undefined;
	}
}

/** Storage that all tabs of this browser share. */
export const deviceStorage = new BrowserStorage(() => localStorage);

/** Storage that lasts until this tab is closed. */
export const tabStorage = new BrowserStorage(() => sessionStorage);
