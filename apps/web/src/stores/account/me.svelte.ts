import type { SensorSummary } from "@sensocto/protocol";
import { storeAccessToken } from "../../api/access-token.ts";
import { accountApi, type Me } from "../../api/account-api.ts";
import { ApiError } from "../../api/api-error.ts";
import { deviceStorage } from "../../api/browser-storage.ts";
import { lastKnown } from "../last-known.ts";
import { ownCache } from "./own-cache.ts";

/** A new tab needs the user too, to practise without a connection. */
const KEY = "sensocto:me";

/** Time after which the last known user stands in for a server that does not respond, in ms. */
const PATIENCE_MS = 3_000;

/** The current user. */
class Person {
	#me = $state.raw<Me | undefined>(undefined);
	/** The user that this browser last saw. Used for rendering until the server responds. */
	readonly #before = deviceStorage.getJson<Me>(KEY);
	#isUnknown = $state(false);
	#requestCount = 0;

	constructor() {
		const timer = setTimeout(() => this.#recall(), PATIENCE_MS);
		void this.refresh().finally(() => clearTimeout(timer));
	}

	/** The signed-in user; undefined until the server responds, and when signed out. */
	get me(): Me | undefined {
		return this.#me;
	}

	/** Whether the user is a platform operator. Other users can view simulations but not the operations pages. */
	get isOperator(): boolean {
		const role = (this.#me ?? this.#before)?.role;
		return role !== "user" && role !== "guest";
	}

	/** Whether the user looks after a sensor, and so has a use for its rates and delays. */
	maintains({ owner_id }: Pick<SensorSummary, "owner_id">): boolean {
		return this.isOperator || (this.#me !== undefined && owner_id === this.#me.id);
	}

	/** Whether the user is a guest or has an email address, unlike the local user and an operator token. */
	get hasSignedIn(): boolean {
		return this.#me !== undefined && (this.#me.is_guest || this.#me.email !== null);
	}

	/** Whether the server requires sign-in first. */
	get isUnknown(): boolean {
		return this.#isUnknown;
	}

	/** Reloads the user from the server. */
	async refresh(): Promise<void> {
		const request = ++this.#requestCount;
		try {
			this.#me = await accountApi.me();
			this.#isUnknown = false;
			// A host's link may read less than the same person's earlier sign-in.
			if (this.#me.restricted_to !== deviceStorage.getJson<Me>(KEY)?.restricted_to)
				ownCache.setOwner(undefined);
			deviceStorage.setJson(KEY, this.#me);
			ownCache.setOwner(this.#me.id);
		} catch (error) {
			// Ignore a stale response: a user may have signed in since the request was sent.
			if (request !== this.#requestCount) return;
			// The connection banner reports errors other than 401.
			this.#isUnknown = error instanceof ApiError && error.status === 401;
			if (!this.#isUnknown) return this.#recall();
			this.forget();
			// A rejected token would take precedence over the next sign-in.
			storeAccessToken(null);
		}
	}

	/** Removes what this browser remembers of the user and of the server's responses. */
	forget(): void {
		deviceStorage.setJson(KEY, undefined);
		lastKnown.forget();
		ownCache.setOwner(undefined);
	}

	#recall(): void {
		this.#me ??= deviceStorage.getJson<Me>(KEY);
	}
}

export const person = new Person();
