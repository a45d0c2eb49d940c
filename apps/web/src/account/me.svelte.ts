import { ApiError } from "../api/api-error.ts";
import { lastKnown } from "../stores/last-known.ts";
import { accountApi, type Me } from "./account-api.ts";

/** The person at this page. */
class Person {
	#me = $state.raw<Me | undefined>(undefined);
	/** Who it was when this tab last had an answer: pages are built before the next one comes. */
	readonly #before = lastKnown.read<Me>("me");
	#isUnknown = $state(false);
	#questions = 0;

	constructor() {
		void this.refresh();
	}

	/** Who is signed in; undefined until the server has answered, and while nobody is. */
	get me(): Me | undefined {
		return this.#me;
	}

	/** Whether this person runs the platform: others may look at simulations, and see nothing of how it runs. */
	get isOperator(): boolean {
		const role = (this.#me ?? this.#before)?.role;
		return role !== "user" && role !== "guest";
	}

	/** Whether the server wants somebody to sign in first. */
	get isUnknown(): boolean {
		return this.#isUnknown;
	}

	/** Asks the server anew. */
	async refresh(): Promise<void> {
		const question = ++this.#questions;
		try {
			this.#me = await accountApi.me();
			this.#isUnknown = false;
			lastKnown.keep("me", this.#me);
		} catch (error) {
			// Somebody may have come in since it was asked.
			if (question !== this.#questions) return;
			// Anything else than a refusal is the connection banner's business.
			this.#isUnknown = error instanceof ApiError && error.status === 401;
			if (this.#isUnknown) lastKnown.forget();
			else this.#me ??= lastKnown.read<Me>("me");
		}
	}
}

/** The one person of the page. */
export const person = new Person();
