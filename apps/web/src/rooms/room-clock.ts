/** Questions of one measurement. */
const QUESTIONS = 5;

/** Estimates the server's clock by asking it: the quickest answer tells most. */
export class RoomClock {
	readonly #ask: () => Promise<number>;
	readonly #localTime: () => number;
	#offsetMs = 0;
	#wayMs = Number.POSITIVE_INFINITY;

	/** @param ask answers with the server's time in ms */
	constructor(ask: () => Promise<number>, localTime: () => number) {
		this.#ask = ask;
		this.#localTime = localTime;
	}

	/** Server time in ms. */
	now(): number {
		return this.#localTime() + this.#offsetMs;
	}

	/** Whether the server has answered yet; until then {@link now} is this device's time. */
	get isKnown(): boolean {
		return Number.isFinite(this.#wayMs);
	}

	/** The time is known to within this, in ms; infinite before it was asked. */
	get uncertaintyMs(): number {
		return this.#wayMs;
	}

	/** Asks a few times and takes the quickest answer. */
	async measure(): Promise<void> {
		let best = { offsetMs: this.#offsetMs, wayMs: Number.POSITIVE_INFINITY };
		for (let i = 0; i < QUESTIONS; i++) {
			const asked = this.#localTime();
			const server = await this.#ask();
			const answered = this.#localTime();
			const wayMs = (answered - asked) / 2;
			if (wayMs < best.wayMs) best = { wayMs, offsetMs: server - (asked + answered) / 2 };
		}
		this.#offsetMs = best.offsetMs;
		this.#wayMs = best.wayMs;
	}
}
