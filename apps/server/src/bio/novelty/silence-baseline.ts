import { DAY_MS } from "@sensocto/protocol";

/** A silence is reported if it is more than this many times as long as the typical one. */
const LONGER = 2;

/** Minimum weight of a new silence in the running mean. */
const GAIN = 0.25;

/** Time without a silence after which the learned duration resets, in ms. */
const FORGET_MS = DAY_MS;

/**
 * Learns the typical duration of an attribute's silences, e.g. when glasses are taken off or a belt loses contact.
 *
 * The first silence is reported. After that, only silences twice as long as the typical one are, until a day passes
 * without any.
 */
export class SilenceBaseline {
	#currentMs = 0;
	#reported = false;
	#count = 0;
	#typicalMs = 0;
	#endedAt = Number.NEGATIVE_INFINITY;

	/**
	 * Records that the attribute has been silent for `silentMs`. Called repeatedly while the silence lasts.
	 *
	 * @param now server time in ms.
	 * @returns true when the silence becomes unusual, at most once per silence.
	 */
	lasts(silentMs: number, now: number): boolean {
		if (this.#currentMs === 0 && now - this.#endedAt > FORGET_MS) this.#count = 0;
		this.#currentMs = silentMs;
		if (this.#reported || (this.#count > 0 && silentMs <= LONGER * this.#typicalMs)) return false;
		this.#reported = true;
		return true;
	}

	/** Records that a value has arrived. Hot path. @param now server time in ms. */
	ends(now: number): void {
		if (this.#currentMs === 0) return;
		this.#endedAt = now;
		this.#count++;
		this.#typicalMs += Math.max(GAIN, 1 / this.#count) * (this.#currentMs - this.#typicalMs);
		this.#currentMs = 0;
		this.#reported = false;
	}
}
