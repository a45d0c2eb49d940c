import { BoundedMap, HOUR_MS } from "@sensocto/protocol";
import type { Clock, Release } from "@sensocto/supervision";
import type { Identity } from "../../policy/identity.ts";
import type { TokenStore } from "./token-store.ts";

/** Time for which a verification result is cached, in ms. A revocation takes up to this long to apply. */
const CACHE_MS = 2_000;

/** Maximum number of cached results, and of recent tokens. */
const MAX_CACHED = 10_000;

/** Time after its last use for which a token is recent, and time for which it waits for the database, in ms. */
const RECENT_MS = 2 * HOUR_MS;
const WAIT_MS = 1_000;

/**
 * Maximum token length in UTF-16 units. This server issues no longer tokens, so they are neither looked up nor cached.
 */
const MAX_TOKEN_LENGTH = 64;

type Holder = Extract<Identity, { kind: "token" }>;

interface Recent {
	readonly holder: Holder;
	readonly expiresAtMs: number;
	/** End of the time in which the token is recent. Each use extends it. */
	until: number;
	readonly release: Release;
}

/**
 * Verifies access tokens and briefly caches the results.
 *
 * A recent token is watched like an open connection, and like one stays valid during a database outage. Devices that
 * send HTTP requests or reconnect can therefore still raise alarms.
 */
export class AccessTokens {
	readonly #store: Pick<TokenStore, "verify">;
	readonly #clock: Clock;
	readonly #whileValid: (who: Identity, end: () => void) => Release;
	readonly #cache = new BoundedMap<string, { holder: Holder | null; until: number }>(MAX_CACHED);
	readonly #recent = new Map<string, Recent>();

	constructor(
		store: Pick<TokenStore, "verify">,
		clock: Clock,
		whileValid: (who: Identity, end: () => void) => Release,
	) {
		this.#store = store;
		this.#clock = clock;
		this.#whileValid = whileValid;
	}

	/** Clears the cache. Call it after revoking a token on this server. */
	clearCache(): void {
		this.#cache.clear();
	}

	/** Stops watching the tokens that are no longer recent. */
	sweep(): void {
		for (const [token, { until }] of this.#recent) if (until <= this.#clock.now()) this.#forget(token);
	}

	/** Returns the identity of a token, or null if the token is invalid. @throws SensoctoError `storage_unavailable` */
	async verify(token: string): Promise<Holder | null> {
		if (token === "" || token.length > MAX_TOKEN_LENGTH) return null;
		const now = this.#clock.now();
		const known = this.#cache.get(token);
		if (known !== undefined && known.until > now) return known.holder;
		const holder = await this.#orRecent(token, this.#read(token));
		this.#cache.set(token, { holder, until: now + CACHE_MS });
		return holder;
	}

	async #orRecent(token: string, reading: Promise<Holder | null>): Promise<Holder | null> {
		if (!this.#recent.has(token)) return reading;
		const { promise, resolve } = Promise.withResolvers<undefined>();
		const timer = this.#clock.setTimeout(() => resolve(undefined), WAIT_MS);
		const holder = await Promise.race([reading.catch(() => undefined), promise]);
		this.#clock.clearTimeout(timer);
		const recent = this.#recent.get(token);
		if (holder !== undefined || recent === undefined) return reading;
		recent.until = this.#clock.now() + RECENT_MS;
		return recent.expiresAtMs > this.#clock.now() ? recent.holder : null;
	}

	async #read(token: string): Promise<Holder | null> {
		const stored = await this.#store.verify(token, "api");
		this.#forget(token);
		if (stored === undefined) return null;
		const { epoch, expiresAtMs, id, owner, subject } = stored;
		const holder: Holder = {
			kind: "token",
			name: subject,
			tokenId: id,
			...(owner && { person: owner }),
			...(epoch && { epoch }),
		};
		if (this.#recent.size < MAX_CACHED) {
			const release = this.#whileValid(holder, () => this.#forget(token));
			this.#recent.set(token, { holder, release, expiresAtMs, until: this.#clock.now() + RECENT_MS });
		}
		return holder;
	}

	#forget(token: string): void {
		this.#recent.get(token)?.release();
		this.#recent.delete(token);
	}
}
