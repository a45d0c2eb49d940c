import { DAY_MS, HOUR_MS, MINUTE_MS, type SensorSummary } from "@sensocto/protocol";

/** The steps of an aligned table that the dialog offers, in ms. */
export const STEPS_MS: readonly number[] = [
	...[1, 2, 4, 5, 10, 20, 40, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 30_000],
	...[1, 5, 15, 30].map((minutes) => minutes * MINUTE_MS),
	HOUR_MS,
	6 * HOUR_MS,
	DAY_MS,
];

/** Returns the shortest step in which at least half of the signals have a sample. */
export function proposeStepMs(
	attributes: readonly Pick<SensorSummary["attributes"][number], "interval_ms">[],
): number {
	const intervals = attributes.map(({ interval_ms }) => interval_ms).sort((a, b) => a - b);
	// A measured interval of 1 003 ms means 1 s.
	const typicalMs = 0.95 * (intervals[(intervals.length - 1) >> 1] ?? 1_000);
	return STEPS_MS.find((ms) => ms >= typicalMs) ?? DAY_MS;
}
