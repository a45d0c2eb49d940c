import type { Clock } from "@sensocto/supervision";
import type { Identity } from "../../policy/identity.ts";
import type { TokenStore } from "./token-store.ts";

/** A verdict on a token is believed this long before the database is asked again, in ms: so long a revocation takes. */
const BELIEVED_MS = 2_000;

/** Verdicts remembered at the same time. */
const REMEMBERED = 10_000;

/** What is longer, in UTF-16 units, was never made here: it is neither asked for nor remembered. */
const LONGEST = 64;

type Holder = Extract<Identity, { kind: "token" }>;

/** Who holds an access token; verdicts are remembered for a moment. */
export class AccessTokens {
	readonly #store: Pick<TokenStore, "verify">;
	readonly #clock: Clock;
	readonly #verdicts = new Map<string, { holder: Holder | null; until: number }>();

	constructor(store: Pick<TokenStore, "verify">, clock: Clock) {
		this.#store = store;
		this.#clock = clock;
	}

	/** A token was revoked here: every verdict is asked for again. */
	forget(): void {
		this.#verdicts.clear();
	}

	/** Who holds a token, or null when it is not valid (any more). */
	async verify(token: string): Promise<Holder | null> {
		if (token === "" || token.length > LONGEST) return null;
		const now = this.#clock.now();
		const known = this.#verdicts.get(token);
		if (known !== undefined && known.until > now) return known.holder;
		const stored = await this.#store.verify(token, "api");
		const holder: Holder | null =
			stored === undefined
				? null
				: {
						kind: "token",
						name: stored.subject,
						tokenId: stored.id,
						...(stored.owner && { person: stored.owner }),
					};
		if (this.#verdicts.size >= REMEMBERED) this.#verdicts.clear();
		this.#verdicts.set(token, { holder, until: now + BELIEVED_MS });
		return holder;
	}
}
