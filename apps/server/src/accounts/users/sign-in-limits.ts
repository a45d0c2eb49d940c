import { SensoctoError } from "@sensocto/protocol";
import type { AttemptCounter, CreateAttemptCounter } from "../../infrastructure/attempt-counter.ts";
import { networkOf } from "../../policy/network.ts";

/** Requests per minute and IP address for each sign-in route. A class of 30 behind one router stays well below it. */
export const REQUESTS_PER_ADDRESS = 120;

/**
 * Rate limits per account. Attempts are counted per submitted email address, whether or not it has an account, so the
 * limits do not reveal which addresses are registered.
 */
export class SignInLimits {
	readonly #failuresHere: AttemptCounter;
	readonly #failures: AttemptCounter;
	readonly #mails: AttemptCounter;
	readonly #newCodes: AttemptCounter;
	readonly #wrongCodes: AttemptCounter;

	constructor(counter: CreateAttemptCounter) {
		this.#failuresHere = counter("passwords by address", 3, 10_000);
		this.#failures = counter("passwords", 30, 600_000);
		this.#mails = counter("mails", 10, 600_000);
		this.#newCodes = counter("new sign-in codes", 30, 60_000);
		this.#wrongCodes = counter("wrong sign-in codes", 10, 60_000);
	}

	/**
	 * Counts a password attempt as failed before it is checked, so that parallel guesses count too.
	 *
	 * @returns a function to call if the password was correct
	 * @throws SensoctoError `too_many_attempts`
	 */
	password(email: string, ip: string): () => void {
		const here = `${networkOf(ip)} ${email}`;
		reject(Math.max(this.#failuresHere.retryAfter(here), this.#failures.retryAfter(email)));
		const refunds = [this.#failuresHere.count(here), this.#failures.count(email)];
		return () => {
			for (const refund of refunds) refund();
		};
	}

	/** Counts a request that sends mail to an address. @throws SensoctoError `too_many_attempts` */
	mail(email: string): void {
		reject(this.#mails.retryAfter(email));
		this.#mails.count(email);
	}

	/** Counts the creation of a sign-in code. @throws SensoctoError `too_many_attempts` */
	newCode(personId: string): void {
		reject(this.#newCodes.retryAfter(personId));
		this.#newCodes.count(personId);
	}

	/** Like {@link password}, for a typed sign-in code. It names no account, so it counts for the IP address. */
	typedCode(ip: string): () => void {
		reject(this.#wrongCodes.retryAfter(networkOf(ip)));
		return this.#wrongCodes.count(networkOf(ip));
	}
}

function reject(retry_after: number): void {
	if (retry_after > 0) throw new SensoctoError("too_many_attempts", { retry_after });
}
