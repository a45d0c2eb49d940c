/** Number of server timestamps used to estimate the offset: about 6 s at 10 frames per second. */
const STAMPS = 64;

/**
 * Estimates the server's clock from the timestamps of its frames.
 *
 * Each timestamp is delayed by its transit time, so it gives a lower bound of the offset. The largest recent offset is
 * the one with the least delay.
 */
export class ServerClock {
	readonly #localTime: () => number;
	readonly #offsets: number[] = [];
	#offset = 0;
	#holds = 0;
	/** Server time minus the device's wall clock at the last timestamp, in ms. */
	#wallOffset = 0;

	constructor(localTime: () => number) {
		this.#localTime = localTime;
	}

	/** Server time minus local time, in ms; 0 until the first timestamp. */
	get offsetMs(): number {
		return this.#offset;
	}

	/** Whether a timestamp has arrived, or the clock is held. Until then, {@link now} returns this device's time. */
	get isKnown(): boolean {
		return this.#offsets.length > 0 || this.#holds > 0;
	}

	/** The amount by which a held clock is behind the server's, in ms. Undefined until the first timestamp. */
	get correctionMs(): number | undefined {
		return this.#offsets.length === 0 ? undefined : Math.max(...this.#offsets) - this.#offset;
	}

	/** Returns the current server time in epoch ms. */
	now(): number {
		return this.#localTime() + this.#offset;
	}

	/** Returns the server time for dates, in epoch ms. It is less exact than {@link now}, which can stand still while a phone sleeps. */
	calendarNow(): number {
		return Date.now() + this.#wallOffset;
	}

	/** Records the timestamp of a frame that just arrived. */
	observe(serverTime: number): void {
		this.#wallOffset = serverTime - Date.now();
		this.#offsets.push(serverTime - this.#localTime());
		if (this.#offsets.length > STAMPS) this.#offsets.shift();
		this.#adjust();
	}

	/** Keeps the offset as it is, even if it is wrong, until the returned function is called. */
	hold(): () => void {
		this.#holds++;
		return () => {
			this.#holds--;
			this.#adjust();
		};
	}

	#adjust(): void {
		if (this.#holds > 0 || this.#offsets.length === 0) return;
		const best = Math.max(...this.#offsets);
		// Ignore small jitter, which would make plots shake.
		if (Math.abs(best - this.#offset) > 2) this.#offset = best;
	}
}
