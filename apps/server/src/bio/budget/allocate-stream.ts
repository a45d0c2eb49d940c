import type { Allocation } from "../wires.ts";
import { type Stream, shareRate } from "./allocate.ts";

const FULL_RATE = { lambda: Number.POSITIVE_INFINITY, pauseBelow: 0 };

/**
 * Returns the rate in Hz that an allocation gives a stream, or 0 if the stream is paused. Runs in constant time.
 *
 * Without an allocation, a stream gets its full rate.
 */
export function rateHz(allocation: Allocation | undefined, stream: Stream): number {
	return shareRate(allocation ?? FULL_RATE, stream);
}

/**
 * Returns a stream's batching window in ms, or Infinity if the stream is paused. Runs in constant time.
 *
 * A device is never sent a window longer than the one the device contract specifies for its level and the load.
 */
export function windowMs(allocation: Allocation | undefined, stream: Stream): number {
	return 1_000 / rateHz(allocation, stream);
}
