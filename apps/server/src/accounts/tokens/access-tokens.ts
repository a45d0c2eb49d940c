import { BoundedMap } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { Identity } from "../../policy/identity.ts";
import type { RecentCredentials, Verified } from "../recent-credentials.ts";
import { allowsCommands, type TokenStore } from "./token-store.ts";

/** Time for which a verification result is cached, in ms. A revocation takes up to this long to apply. */
const CACHE_MS = 2_000;

/** Maximum number of cached results. */
const MAX_CACHED = 10_000;

/**
 * Maximum token length in UTF-16 units. This server issues no longer tokens, so they are neither looked up nor cached.
 */
const MAX_TOKEN_LENGTH = 64;

/** Verifies access tokens and briefly caches the results. */
export class AccessTokens {
	readonly #store: Pick<TokenStore, "verify">;
	readonly #clock: Clock;
	readonly #recent: Pick<RecentCredentials, "verify">;
	readonly #cache = new BoundedMap<string, { holder: Identity | null; until: number }>(MAX_CACHED);

	constructor(store: Pick<TokenStore, "verify">, clock: Clock, recent: Pick<RecentCredentials, "verify">) {
		this.#store = store;
		this.#clock = clock;
		this.#recent = recent;
	}

	/** Clears the cache. Call it after revoking a token on this server. */
	clearCache(): void {
		this.#cache.clear();
	}

	/** Returns the identity of a token, or null if the token is invalid. @throws SensoctoError `storage_unavailable` */
	async verify(token: string): Promise<Identity | null> {
		if (token === "" || token.length > MAX_TOKEN_LENGTH) return null;
		const now = this.#clock.now();
		const known = this.#cache.get(token);
		if (known !== undefined && known.until > now) return known.holder;
		const holder = await this.#recent.verify(token, () => this.#read(token));
		this.#cache.set(token, { holder, until: now + CACHE_MS });
		return holder;
	}

	async #read(token: string): Promise<Verified | null> {
		const stored = await this.#store.verify(token, "api");
		if (stored === undefined) return null;
		const { claims, epoch, expiresAtMs, id, owner, subject } = stored;
		const holder: Identity = {
			kind: "token",
			name: subject,
			tokenId: id,
			...(owner && { person: owner }),
			...(epoch && { epoch }),
			...(allowsCommands(claims) && { mayCommand: true }),
		};
		return { who: holder, expiresAtMs };
	}
}
