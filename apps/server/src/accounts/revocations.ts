import type { Release } from "@sensocto/supervision";

/** How often tokens in use are looked up, in ms: so long what one opened outlives it at most. */
export const CHECK_MS = 1_000;

/**
 * Closes sockets and other derived access when their credential becomes invalid. Tokens are named as by `credentialOf`.
 *
 * While nobody can say what holds (the database is away), everything stays open.
 */
export class Revocations {
	/** Says which of these tokens are valid at the moment. */
	readonly #validOf: (tokens: readonly string[]) => Promise<ReadonlySet<string>>;
	readonly #opened = new Map<string, Set<() => void>>();

	constructor(validOf: (tokens: readonly string[]) => Promise<ReadonlySet<string>>) {
		this.#validOf = validOf;
	}

	/** Number of tokens in use. */
	get size(): number {
		return this.#opened.size;
	}

	/** Calls `end` once the token is no longer valid; the answer ends the watch. */
	watch(token: string, end: () => void): Release {
		const ends = this.#opened.get(token) ?? new Set();
		this.#opened.set(token, ends);
		const entry = () => end();
		ends.add(entry);
		return () => {
			ends.delete(entry);
			if (ends.size === 0 && this.#opened.get(token) === ends) this.#opened.delete(token);
		};
	}

	/** Checks one credential now. @throws SensoctoError `storage_unavailable` */
	async isValid(token: string): Promise<boolean> {
		return (await this.#validOf([token])).has(token);
	}

	/** Looks up all tokens in use. */
	async check(): Promise<void> {
		const tokens = [...this.#opened.keys()];
		if (tokens.length === 0) return;
		let valid: ReadonlySet<string>;
		try {
			valid = await this.#validOf(tokens);
		} catch {
			return; // The database reports its own outage; the next check asks again.
		}
		for (const token of tokens) {
			if (valid.has(token)) continue;
			for (const end of [...(this.#opened.get(token) ?? [])]) end();
		}
	}
}
