/** Time for which a threshold is polled after an event, in ms. Some facts follow their event with a delay. */
const LINGER_MS = 10_000;

/** Time in which every threshold is evaluated once, even if it rests, in ms. */
export const ROUND_MS = 60_000;

/**
 * Selects the thresholds that a poll evaluates.
 *
 * Most sensors of an old server are offline, and their thresholds rest until an event wakes them. A slow round over all
 * thresholds finds the deadlines that come near, and the changes that have no event.
 */
export class PollSchedule {
	readonly #all: ReadonlyMap<string, unknown>;
	/** The server time in ms from which each awake threshold may rest, by id. */
	readonly #awake = new Map<string, number>();
	#round: Iterator<string>;
	/** Number of thresholds by which the round is behind. It has a fraction. */
	#owed = 0;

	/** @param all Has the id of every threshold as a key. */
	constructor(all: ReadonlyMap<string, unknown>) {
		this.#all = all;
		this.#round = all.keys();
	}

	get hasAwake(): boolean {
		return this.#awake.size > 0;
	}

	wake(id: string, now: number): void {
		this.#awake.set(id, now + LINGER_MS);
	}

	/** Records the result of an evaluation: whether only an event can change the threshold before the next round. */
	evaluated(id: string, isSettled: boolean, now: number): void {
		const restsAt = this.#awake.get(id) ?? now;
		if (isSettled && now >= restsAt) this.#awake.delete(id);
		else this.#awake.set(id, restsAt);
	}

	delete(id: string): void {
		this.#awake.delete(id);
	}

	/** Returns the thresholds to evaluate in a poll that comes `elapsedMs` after the last one. */
	due(elapsedMs: number): Set<string> {
		const due = new Set(this.#awake.keys());
		this.#owed += (this.#all.size * elapsedMs) / ROUND_MS;
		while (this.#owed >= 1 && this.#all.size > 0) {
			const { done, value } = this.#round.next();
			if (done) {
				this.#round = this.#all.keys();
				continue;
			}
			due.add(value);
			this.#owed--;
		}
		return due;
	}
}
