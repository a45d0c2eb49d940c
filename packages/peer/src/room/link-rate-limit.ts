import type { Clock } from "@sensocto/supervision";

const WINDOW_MS = 10_000;

/** Maximum number of frames per ten seconds. A client that sends every touch movement sends 60 frames per second. */
const MAX_FRAMES = 2_000;

/** Maximum number of bytes per ten seconds. It is large because offline edits arrive in one burst. */
const MAX_BYTES = 32_000_000;

/** Limits what one peer may send to a document per ten seconds, because every change goes to the whole room. */
export class LinkRateLimit {
	readonly #clock: Pick<Clock, "monotonic">;
	#since = Number.NEGATIVE_INFINITY;
	#frames = 0;
	#bytes = 0;

	constructor(clock: Pick<Clock, "monotonic">) {
		this.#clock = clock;
	}

	/** Counts a frame. Returns false if it exceeds the limit. */
	allows(bytes: number): boolean {
		const now = this.#clock.monotonic();
		if (now - this.#since >= WINDOW_MS) {
			this.#since = now;
			this.#frames = 0;
			this.#bytes = 0;
		}
		this.#frames += 1;
		this.#bytes += bytes;
		return this.#frames <= MAX_FRAMES && this.#bytes <= MAX_BYTES;
	}
}
