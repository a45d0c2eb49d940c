import type { Controller, ControlState } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";

/** What a {@link ControlLease} works with. */
export interface ControlLeaseContext {
	readonly clock: Clock;
	/** Something has changed. */
	changed(): void;
}

/** The holder has this long to keep control once somebody asks for it, in ms. */
export const CONSENT_MS = 30_000;

/** Control outlasts the connection of its holder by this, in ms: a page that is loaded again goes on. */
export const RELEASE_MS = 20_000;

/**
 * Who may act on something that all in a room share.
 *
 * Invariants:
 * 1. There is one holder at most, and nobody waits while there is none.
 * 2. A request is answered in {@link CONSENT_MS}: by the holder, or by control passing on.
 * 3. A holder who is gone for {@link RELEASE_MS} holds nothing any more; who waits and leaves waits no longer.
 * 4. Nobody waits twice, and the holder never waits.
 * 5. A holder who has renewed once loses control {@link RELEASE_MS} after the last renewal.
 * 6. An answer that names a revision counts only for the request that was open in it.
 */
export class ControlLease {
	readonly #context: ControlLeaseContext;
	#revision = 0;
	#holder: Controller | null = null;
	#queue: Controller[] = [];
	#passesAt: number | null = null;
	#freeAt: number | null = null;
	/** Revision since which the same person has been first in the queue, or nobody. */
	#askedIn = 0;
	#consent: unknown;
	#release: unknown;
	/** When the last renewal runs out. */
	#expiresAt: number | null = null;

	constructor(context: ControlLeaseContext) {
		this.#context = context;
	}

	get state(): ControlState {
		return {
			revision: this.#revision,
			holder: this.#holder,
			queue: [...this.#queue],
			passes_at: this.#passesAt,
			free_at: this.#freeAt,
		};
	}

	/** Whether somebody may act: the holder, and anybody while nobody holds it, who then does. */
	acts(by: Controller): boolean {
		if (this.#holder === null) this.#handTo(by);
		return this.#holder?.id === by.id;
	}

	/** Asks for control: it is given at once when it is free, else the holder is asked. */
	request(by: Controller): void {
		if (this.#holder === null) return this.#handTo(by);
		if (this.#holder.id === by.id || this.#queue.some(({ id }) => id === by.id)) return;
		this.#queue.push(by);
		if (this.#queue.length === 1) this.#ask();
		this.#tell();
	}

	/** Takes a request back. */
	cancel(by: Controller): void {
		this.#leaveQueue(by.id);
	}

	/** The holder keeps control: whoever asked first is refused, and the next one is asked about. */
	keep(by: Controller, revision = this.#revision): boolean {
		if (!this.#mayAnswer(by, revision)) return false;
		const [first] = this.#queue;
		if (first !== undefined) this.#leaveQueue(first.id);
		return true;
	}

	/** The holder gives control to whoever waits first, or leaves it free. */
	release(by: Controller, revision = this.#revision): boolean {
		if (!this.#mayAnswer(by, revision)) return false;
		this.#pass();
		return true;
	}

	/** Somebody may steer no more: they neither hold control nor wait for it. */
	withdraw(id: string): void {
		this.#leaveQueue(id);
		if (this.#holder?.id === id) this.#pass();
	}

	/** Takes control at once, whoever holds it; who may do that is decided before. */
	force(by: Controller): void {
		if (this.#holder?.id !== by.id) this.#handTo(by);
	}

	/** The holder is still there. A phone that sleeps or is out of reach closes no connection: only its silence shows it. */
	renew(by: Controller): void {
		if (this.#holder?.id !== by.id || this.#freeAt !== null) return;
		const { clock } = this.#context;
		clock.clearTimeout(this.#release);
		this.#expiresAt = clock.now() + RELEASE_MS;
		this.#release = clock.setTimeout(() => this.#pass(), RELEASE_MS);
	}

	/** The last connection of somebody ended. */
	gone(id: string): void {
		this.#leaveQueue(id);
		if (this.#holder?.id !== id || this.#freeAt !== null) return;
		const { clock } = this.#context;
		this.#freeAt = this.#expiresAt ?? clock.now() + RELEASE_MS;
		if (this.#expiresAt === null) this.#release = clock.setTimeout(() => this.#pass(), RELEASE_MS);
		this.#tell();
	}

	/** Somebody is connected again. */
	back(id: string): void {
		if (this.#holder?.id !== id || this.#freeAt === null) return;
		this.#stay();
		this.#tell();
	}

	/** Ends all waiting. */
	close(): void {
		this.#stay();
		this.#stopAsking();
	}

	#mayAnswer(by: Controller, revision: number): boolean {
		return this.#holder?.id === by.id && revision >= this.#askedIn;
	}

	#leaveQueue(id: string): void {
		const place = this.#queue.findIndex((waiting) => waiting.id === id);
		if (place < 0) return;
		this.#queue.splice(place, 1);
		if (place === 0) this.#ask();
		this.#tell();
	}

	#pass(): void {
		const next = this.#queue[0] ?? null;
		if (next !== null) return this.#handTo(next);
		this.close();
		this.#holder = null;
		this.#tell();
	}

	#handTo(next: Controller): void {
		this.close();
		this.#holder = next;
		this.#queue = this.#queue.filter(({ id }) => id !== next.id);
		this.#ask();
		this.#tell();
	}

	/** Gives the holder time to answer whoever waits first. */
	#ask(): void {
		this.#stopAsking();
		this.#askedIn = this.#revision + 1;
		if (this.#queue.length === 0) return;
		const { clock } = this.#context;
		this.#passesAt = clock.now() + CONSENT_MS;
		this.#consent = clock.setTimeout(() => this.#pass(), CONSENT_MS);
	}

	#stopAsking(): void {
		this.#context.clock.clearTimeout(this.#consent);
		this.#passesAt = null;
	}

	#stay(): void {
		this.#context.clock.clearTimeout(this.#release);
		this.#freeAt = null;
		this.#expiresAt = null;
	}

	#tell(): void {
		this.#revision++;
		this.#context.changed();
	}
}
