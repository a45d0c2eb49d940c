/** Samples a second by the median step between times in ms, oldest or newest first; null without such a step. */
export function usualRateHz(times: Float64Array): number | null {
	const steps = times.slice(1).map((time, index) => Math.abs(time - times[index]!));
	const usual = steps.sort()[Math.floor(steps.length / 2)] ?? 0;
	return usual > 0 ? 1_000 / usual : null;
}
