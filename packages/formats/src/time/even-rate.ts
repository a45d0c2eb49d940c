/** A longer interval, in mean intervals, lacks a sample. A lost sample gives 2, and the rest is left for jitter. */
export const MAX_STEP = 1.75;

/** With a larger share of long intervals, a signal has no rate from which gaps could deviate. This is a guess. */
const MAX_GAP_SHARE = 0.05;

/** Tolerated drift from an even grid, as a share of the duration. It is far above that of a quartz clock. */
const MAX_DRIFT = 0.001;

/** Samples that share a timestamp in whole ms are stored less than this after it, in ms. */
const MAX_TIE_MS = 0.25;

/** Returns the sampling rate in Hz of ascending times in ms that lie on an even grid, or the reason why they do not. */
export function evenRate(times: Float64Array, declaredHz: number | null): number | "gaps" | "irregular" {
	const steps = times.length - 1;
	const spanMs = times[steps]! - times[0]!;
	if (!(spanMs > 0)) return "irregular";
	const stepMs = spanMs / steps;
	const isInWholeMs = times.every((time) => time - Math.floor(time) < MAX_TIE_MS);
	const maxStepMs = Math.max(MAX_STEP * stepMs, isInWholeMs ? Math.ceil(stepMs) : 0);
	let longSteps = 0;
	let deviationMs = 0;
	for (let index = 1; index <= steps; index++) {
		const time = times[index]!;
		if (time - times[index - 1]! > maxStepMs) longSteps++;
		deviationMs = Math.max(deviationMs, Math.abs(time - times[0]! - index * stepMs));
	}
	if (longSteps > MAX_GAP_SHARE * steps) return "irregular";
	if (longSteps > 0) return "gaps";
	if (deviationMs > Math.max(1, stepMs, MAX_DRIFT * spanMs)) return "irregular";
	// Timestamps in whole milliseconds would turn 360 Hz into 360.07 Hz.
	if (declaredHz !== null && Math.abs((1_000 * steps) / declaredHz - spanMs) < Math.min(1, stepMs))
		return declaredHz;
	return rateOf(steps, spanMs, 1);
}

/**
 * Returns a rate in Hz. It is rounded to an integer if the difference is within the measurement error, which is about 1
 * ms per measured span.
 */
export function rateOf(intervals: number, spanMs: number, spans: number): number {
	const rate = (1_000 * intervals) / spanMs;
	const isInteger = Math.abs(Math.round(rate) / rate - 1) < Math.min(0.005, spans / spanMs);
	return isInteger ? Math.round(rate) : Number(rate.toPrecision(7));
}
