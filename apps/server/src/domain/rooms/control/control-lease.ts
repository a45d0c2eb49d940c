import type { Controller, ControlState } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";

/** Dependencies of {@link ControlLease}. */
export interface ControlLeaseContext {
	readonly clock: Clock;
	/** Called after every state change. */
	changed(): void;
}

/** Time that the holder has to respond to a control request, in ms. */
export const CONSENT_MS = 30_000;

/** Time that the holder keeps control after disconnecting, in ms, so that control survives a page reload. */
export const RELEASE_MS = 20_000;

/**
 * Tracks who controls a shared surface of a room.
 *
 * Invariants:
 * 1. There is at most one holder, and the queue is empty while there is none.
 * 2. A request is resolved within {@link CONSENT_MS}: the holder responds, or control passes on.
 * 3. A holder who is disconnected for {@link RELEASE_MS} loses control. A requester who leaves is dequeued.
 * 4. The queue contains no duplicates and never contains the holder.
 * 5. A holder who has renewed once loses control {@link RELEASE_MS} after the last renewal.
 * 6. A response that includes a revision applies only to the request that was pending in that revision.
 */
export class ControlLease {
	readonly #context: ControlLeaseContext;
	#revision = 0;
	#holder: Controller | null = null;
	#queue: Controller[] = [];
	#passesAt: number | null = null;
	#freeAt: number | null = null;
	/** Revision in which the head of the queue last changed. */
	#requestRevision = 0;
	#consent: unknown;
	#release: unknown;
	/**
	 * Server time in ms at which the holder's lease expires unless it is renewed. Null if the holder has never renewed
	 * it.
	 */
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

	/** Requests control. Grants it immediately if it is free; otherwise queues the request. */
	request(by: Controller): void {
		if (this.#holder === null) return this.#handTo(by);
		if (this.#holder.id === by.id || this.#queue.some(({ id }) => id === by.id)) return;
		this.#queue.push(by);
		if (this.#queue.length === 1) this.#startConsentTimer();
		this.#notify();
	}

	/** Cancels a request. */
	cancel(by: Controller): void {
		this.#leaveQueue(by.id);
	}

	/** Denies the first request in the queue, so that the holder keeps control. The next request becomes pending. */
	keep(by: Controller, revision = this.#revision): boolean {
		if (!this.#mayAnswer(by, revision)) return false;
		const [first] = this.#queue;
		if (first !== undefined) this.#leaveQueue(first.id);
		return true;
	}

	/** Passes control to the first person in the queue, or frees it. */
	release(by: Controller, revision = this.#revision): boolean {
		if (!this.#mayAnswer(by, revision)) return false;
		this.#pass();
		return true;
	}

	/** Removes a person who lost permission from both control and the queue. */
	withdraw(id: string): void {
		this.#leaveQueue(id);
		if (this.#holder?.id === id) this.#pass();
	}

	/** Changes the name of the holder, or of a person in the queue. */
	rename({ id, name }: Controller): void {
		const follow = (each: Controller): Controller => (each.id === id ? { ...each, name } : each);
		if (this.#holder?.id !== id && !this.#queue.some((each) => each.id === id)) return;
		this.#holder &&= follow(this.#holder);
		this.#queue = this.#queue.map(follow);
		this.#notify();
	}

	/** Takes control immediately. The caller must check permission. */
	force(by: Controller): void {
		if (this.#holder?.id !== by.id) this.#handTo(by);
	}

	/**
	 * Renews the holder's lease. A sleeping or unreachable phone does not close its connection; it only stops renewing.
	 */
	renew(by: Controller): void {
		if (this.#holder?.id !== by.id || this.#freeAt !== null) return;
		const { clock } = this.#context;
		clock.clearTimeout(this.#release);
		this.#expiresAt = clock.now() + RELEASE_MS;
		this.#release = clock.setTimeout(() => this.#pass(), RELEASE_MS);
	}

	/** Handles the end of a person's last connection. */
	disconnected(id: string): void {
		this.#leaveQueue(id);
		if (this.#holder?.id !== id || this.#freeAt !== null) return;
		const { clock } = this.#context;
		this.#freeAt = this.#expiresAt ?? clock.now() + RELEASE_MS;
		if (this.#expiresAt === null) this.#release = clock.setTimeout(() => this.#pass(), RELEASE_MS);
		this.#notify();
	}

	/** Handles a person's reconnection. */
	reconnected(id: string): void {
		if (this.#holder?.id !== id || this.#freeAt === null) return;
		this.#cancelRelease();
		this.#notify();
	}

	/** Continues from another node's state. The holder counts as disconnected until they enter the room again. */
	resume({ holder, queue, revision }: ControlState): void {
		this.#revision = revision;
		if (holder === null) return;
		this.#queue = [...queue];
		this.#handTo(holder);
		this.disconnected(holder.id);
	}

	/** Cancels all timers. */
	close(): void {
		this.#cancelRelease();
		this.#cancelConsentTimer();
	}

	#mayAnswer(by: Controller, revision: number): boolean {
		return this.#holder?.id === by.id && revision >= this.#requestRevision;
	}

	#leaveQueue(id: string): void {
		const place = this.#queue.findIndex((waiting) => waiting.id === id);
		if (place < 0) return;
		this.#queue.splice(place, 1);
		if (place === 0) this.#startConsentTimer();
		this.#notify();
	}

	#pass(): void {
		const next = this.#queue[0] ?? null;
		if (next !== null) return this.#handTo(next);
		this.close();
		this.#holder = null;
		this.#notify();
	}

	#handTo(next: Controller): void {
		this.close();
		this.#holder = next;
		this.#queue = this.#queue.filter(({ id }) => id !== next.id);
		this.#startConsentTimer();
		this.#notify();
	}

	/** Starts the holder's response timeout for the first request in the queue. */
	#startConsentTimer(): void {
		this.#cancelConsentTimer();
		this.#requestRevision = this.#revision + 1;
		if (this.#queue.length === 0) return;
		const { clock } = this.#context;
		this.#passesAt = clock.now() + CONSENT_MS;
		this.#consent = clock.setTimeout(() => this.#pass(), CONSENT_MS);
	}

	#cancelConsentTimer(): void {
		this.#context.clock.clearTimeout(this.#consent);
		this.#passesAt = null;
	}

	#cancelRelease(): void {
		this.#context.clock.clearTimeout(this.#release);
		this.#freeAt = null;
		this.#expiresAt = null;
	}

	#notify(): void {
		this.#revision++;
		this.#context.changed();
	}
}
