import type { JsonValue } from "@sensocto/protocol";

/** Storage backend for preferences. */
export interface PreferenceStore {
	read(): Promise<Readonly<Record<string, JsonValue>>>;
	/** Merges a change into the stored preferences. */
	write(change: Readonly<Record<string, JsonValue>>): Promise<unknown>;
}

/**
 * UI preferences, stored in the account so that they are the same in every browser.
 *
 * Invariants:
 * 1. A local change overrides the account's value, even while that value is still loading.
 * 2. Without an account or a reachable server, a change still applies in this browser.
 */
export class Preferences {
	readonly #store: PreferenceStore;
	readonly #takers = new Map<string, (value: JsonValue) => void>();
	readonly #changed = new Map<string, JsonValue>();
	#stored: Readonly<Record<string, JsonValue>> = {};
	#account: string | undefined;

	constructor(store: PreferenceStore) {
		this.#store = store;
	}

	/**
	 * Registers a preference.
	 *
	 * @param take applies a value: the one already set in this browser, or else the one stored in the account. It must
	 * validate the value, which another app version may have written.
	 * @returns a function to call whenever the user changes the value
	 */
	register(name: string, take: (value: JsonValue) => void): (value: JsonValue) => void {
		this.#takers.set(name, take);
		const value = this.#changed.get(name) ?? this.#stored[name];
		if (value !== undefined) take(value);
		return (value) => {
			this.#changed.set(name, value);
			if (this.#account !== undefined) void this.#write({ [name]: value });
		};
	}

	/** Loads and applies the preferences of a signed-in account, once per account. */
	async follow(account: string): Promise<void> {
		if (account === this.#account) return;
		this.#account = account;
		if (this.#changed.size > 0) void this.#write(Object.fromEntries(this.#changed));
		try {
			this.#stored = await this.#store.read();
		} catch {
			this.#account = undefined; // Keep this browser's values; the next call retries.
			return;
		}
		for (const [name, take] of this.#takers) {
			const value = this.#stored[name];
			if (value !== undefined && !this.#changed.has(name)) take(value);
		}
	}

	async #write(change: Readonly<Record<string, JsonValue>>): Promise<void> {
		try {
			await this.#store.write(change);
		} catch {
			// Saving failed, so the change applies only in this browser. Later changes are still sent to the account.
		}
	}
}
