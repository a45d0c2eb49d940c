import type { Release } from "@sensocto/supervision";
import type { CredentialCheck } from "./credentials.ts";

/** Interval for checking the tokens in use, in ms. A connection outlives its token by at most this long. */
export const CHECK_MS = 1_000;

/**
 * Closes sockets and other derived access when their credential becomes invalid. A `token` in this class is a
 * credential name, as returned by `credentialOf`.
 *
 * During a database outage, validity cannot be checked and everything stays open.
 */
export class Revocations {
	readonly #validOf: CredentialCheck;
	readonly #opened = new Map<string, Set<() => void>>();

	constructor(validOf: CredentialCheck) {
		this.#validOf = validOf;
	}

	/** Number of tokens in use. */
	get size(): number {
		return this.#opened.size;
	}

	/** Calls `end` once the token is no longer valid. Returns a function that stops watching. */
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

	/** Checks all tokens in use. @throws SensoctoError `storage_unavailable` */
	async check(): Promise<void> {
		const tokens = [...this.#opened.keys()];
		if (tokens.length === 0) return;
		const valid = await this.#validOf(tokens);
		for (const token of tokens) {
			if (valid.has(token)) continue;
			for (const end of [...(this.#opened.get(token) ?? [])]) end();
		}
	}
}
