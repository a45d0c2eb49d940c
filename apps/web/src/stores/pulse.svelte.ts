/** Minimum interval between updates of displayed numbers, in ms. Faster changes are unreadable. */
const PULSE_MS = 250;

/** A reactive 4 Hz timer. Text that shows ages or latest values reads `tick` to be recomputed. */
class Pulse {
	#tick = $state(0);

	constructor() {
		setInterval(() => {
			if (!document.hidden) this.#tick++;
		}, PULSE_MS);
		document.addEventListener("visibilitychange", () => {
			if (!document.hidden) this.#tick++;
		});
	}

	/** Number of ticks so far. */
	get tick(): number {
		return this.#tick;
	}

	/** Returns a value that is not reactive, such as the time, and makes the caller depend on the ticks. */
	poll<T>(read: () => T): T {
		this.#tick;
		return read();
	}
}

export const pulse = new Pulse();
