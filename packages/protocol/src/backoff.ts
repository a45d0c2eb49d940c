/** The first and the maximum delay of an exponential backoff, in ms. */
export interface Backoff {
	readonly firstMs: number;
	readonly maxMs: number;
}

/** Returns the delay in ms after `retries` earlier retries. It starts at `firstMs`, and doubles up to `maxMs`. */
export function backoffMs({ firstMs, maxMs }: Backoff, retries: number): number {
	return Math.min(maxMs, firstMs * 2 ** retries);
}
