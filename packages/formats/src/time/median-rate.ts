/**
 * Returns the rate in Hz from the median interval of times in ms, in either order. Returns null if it is 0 or missing.
 */
export function medianRateHz(times: Float64Array): number | null {
	const steps = times.slice(1).map((time, index) => Math.abs(time - times[index]!));
	const median = steps.sort()[Math.floor(steps.length / 2)] ?? 0;
	return median > 0 ? 1_000 / median : null;
}
