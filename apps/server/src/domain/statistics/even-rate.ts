/** A longer interval, in mean intervals, lacks a sample. A lost sample gives 2, and the rest is left for jitter. */
export const MAX_STEP = 1.75;

/** With a larger share of long intervals, a signal has no rate from which gaps could deviate. This is a guess. */
const MAX_GAP_SHARE = 0.05;

/** Tolerated drift from an even grid, as a share of the duration. It is far above that of a quartz clock. */
const MAX_DRIFT = 0.001;

const RATE_DIGITS = 9;

/** Returns the sampling rate in Hz of at least two ascending times in ms, or the reason why they have none. */
export function evenRate(times: Float64Array, declaredHz: number | null): number | "gaps" | "irregular" {
	const steps = times.length - 1;
	const spanMs = times[steps]! - times[0]!;
	const stepMs = spanMs / steps;
	let longSteps = 0;
	let deviationMs = 0;
	for (let index = 1; index <= steps; index++) {
		const time = times[index]!;
		const roundedStepMs = Number.isInteger(time) ? Math.ceil(stepMs) : 0;
		if (time - times[index - 1]! > Math.max(MAX_STEP * stepMs, roundedStepMs)) longSteps++;
		deviationMs = Math.max(deviationMs, Math.abs(time - times[0]! - index * stepMs));
	}
	if (longSteps > MAX_GAP_SHARE * steps) return "irregular";
	if (longSteps > 0) return "gaps";
	if (deviationMs > Math.max(1, stepMs, MAX_DRIFT * spanMs)) return "irregular";
	// Timestamps in whole milliseconds would turn 360 Hz into 360.07 Hz.
	if (declaredHz !== null && Math.abs((1_000 * steps) / declaredHz - spanMs) < Math.min(1, stepMs))
		return declaredHz;
	return Number((1_000 / stepMs).toPrecision(RATE_DIGITS));
}
