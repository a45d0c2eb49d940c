/** Thresholds of expected interest (0..1) for publishing a forecast. */
export const MATERIAL = {
	/** A forecast starts at or above this value. */
	begins: 0.15,
	/** A forecast ends below this value. It is lower than `begins`, so that noise does not cause flapping. */
	ends: 0.08,
	/** A forecast is republished when it has changed by this much. */
	change: 0.1,
} as const;

/**
 * Returns the forecast to publish, or 0 for none. Keeps the previous value, `published`, unless the change is significant.
 */
export function materialForecast(published: number, expected: number): number {
	if (published === 0) return expected >= MATERIAL.begins ? expected : 0;
	if (expected < MATERIAL.ends) return 0;
	return Math.abs(expected - published) >= MATERIAL.change ? expected : published;
}
