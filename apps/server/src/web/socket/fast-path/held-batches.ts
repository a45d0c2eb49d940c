import type { Clock, Timer } from "@sensocto/supervision";
import { DELIVERY_WINDOWS_MS, WATCHED } from "../../../domain/delivery/topics/delivery-class.ts";

/** The longest time for which a batch is held, in ms. */
export const HOLD_MS: number = DELIVERY_WINDOWS_MS[WATCHED.view];

/** A smaller frame gains less than its copy costs, and a larger one warms the caches itself. */
const BYTES = { min: 1_024, max: 32_768 } as const;

/** This many batches are handled without further waiting, so that they do not block the focused streams. */
export const MAX_HELD = 20;

/** A batch that follows the previous one by more than this many ms would find too few others to wait for. */
const MAX_GAP_MS = HOLD_MS / 4;

/** The start of a V2 frame with samples. */
const BATCH_START = /^\["[^"]*",[^,]*,"[^"]*","measurements_(batch|columns)",/;
const START_BYTES = 200;

/** A connection that can hold one frame. */
export interface BatchHolder {
	/** How long its frames may wait, in ms. */
	readonly maxReadDelayMs: number;
	/** Handles the held frame, if there is one. */
	release(): void;
}

/**
 * Handles the batches of unfocused sensors together, just before the visible streams are flushed. Their samples would
 * wait for that flush anyway, and a batch that is handled alone finds the CPU's caches cold.
 */
export class HeldBatches {
	readonly #clock: Clock;
	readonly #holders: BatchHolder[] = [];
	#timer: Timer | undefined;
	#lastAt = Number.NEGATIVE_INFINITY;

	constructor(clock: Clock) {
		this.#clock = clock;
	}

	/** Returns whether a connection should hold a frame. If so, its `release` is called within {@link HOLD_MS}. */
	admit(holder: BatchHolder, frame: Buffer): boolean {
		if (frame.length < BYTES.min || frame.length > BYTES.max || holder.maxReadDelayMs < HOLD_MS) return false;
		if (!BATCH_START.test(frame.toString("latin1", 0, START_BYTES))) return false;
		const now = this.#clock.monotonic();
		const isAlone = now - this.#lastAt > MAX_GAP_MS;
		this.#lastAt = now;
		if (isAlone) return false;
		if (this.#holders.length === MAX_HELD) this.release();
		if (this.#holders.length === 0) this.#timer = this.#clock.setTimeout(() => this.release(), HOLD_MS);
		this.#holders.push(holder);
		return true;
	}

	/** Handles all held batches. */
	release(): void {
		this.#clock.clearTimeout(this.#timer);
		for (const holder of this.#holders.splice(0)) holder.release();
	}
}
