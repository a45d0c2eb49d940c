import { backoffMs, CALL_QUALITIES, type CallQuality } from "@sensocto/protocol";

/**
 * The link is congested if the lost packets exceed both the fraction `MAX_LOSS` and the count `MIN_LOST`.
 */
const MAX_LOSS = 0.1;
const MIN_LOST = 5;

/** Time for a lower quality to take effect, in ms. */
const SETTLE_MS = 5_000;

/** Time without congestion before a higher quality is tried. It doubles with each step down. */
const RETRY = { firstMs: 20_000, maxMs: 300_000 };

/** Limits the video quality by packet loss, because Janus does not estimate the downstream bandwidth. */
export class LossGovernor {
	#step = CALL_QUALITIES.length - 1;
	#stepsDown = 0;
	#changedAt = Number.NEGATIVE_INFINITY;
	#congestedAt = Number.NEGATIVE_INFINITY;

	get maxQuality(): CallQuality {
		return CALL_QUALITIES[this.#step]!;
	}

	/** Records the packet counts since the previous call. Returns whether {@link maxQuality} has changed. */
	observe(lost: number, received: number, now: number): boolean {
		const isCongested = lost > MIN_LOST && lost > MAX_LOSS * (lost + received);
		if (isCongested) this.#congestedAt = now;
		const isCalm =
			now - Math.max(this.#congestedAt, this.#changedAt) >= backoffMs(RETRY, this.#stepsDown - 1);
		if (isCongested && this.#step > 0 && now - this.#changedAt >= SETTLE_MS) {
			this.#step--;
			this.#stepsDown++;
		} else if (isCalm && this.#step < CALL_QUALITIES.length - 1) this.#step++;
		else return false;
		this.#changedAt = now;
		return true;
	}
}
