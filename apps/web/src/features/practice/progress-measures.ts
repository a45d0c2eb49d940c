import type { PacedResults, Progress } from "@sensocto/protocol/schemas";
import { COHERENCE } from "@sensocto/signals";

/** One person's results in one paced session. */
export type ProgressEntry = Progress["sessions"][number];

/** A measure that progress is drawn for. */
export interface ProgressMeasure {
	readonly key: keyof PacedResults;
	readonly title: string;
	readonly unit: string;
	readonly digits: number;
	/** The smallest range of the vertical axis, or its fixed ticks. */
	readonly scale: number | readonly number[];
}

/** Number of sessions with a value from which their scatter is shown. */
export const MIN_FOR_RANGE = 5;

/** Returns the measures in the user's language, with coherence first. */
export const progressMeasures = (): ProgressMeasure[] => [
	{ key: "coherence", title: "Coherence", unit: "%", digits: 0, scale: [0, 50, 100] },
	{ key: "heart_swing", title: "Heart rate swing", unit: "bpm", digits: 1, scale: 6 },
	{ key: "breathing_rate", title: "Breathing rate", unit: "/min", digits: 1, scale: 4 },
	{ key: "heart_rate", title: "Heart rate", unit: "bpm", digits: 0, scale: 10 },
	{ key: "rmssd", title: "RMSSD", unit: "ms", digits: 0, scale: 20 },
];

/** Returns the values of a measure, without those that were withheld. */
export const valuesOf = (entries: readonly ProgressEntry[], key: keyof PacedResults): number[] =>
	entries.flatMap(({ results }) => results[key].value ?? []);

/** Returns the measures of which at least one session has a value. */
export const measuredIn = (entries: readonly ProgressEntry[]): ProgressMeasure[] =>
	progressMeasures().filter(({ key }) => valuesOf(entries, key).length > 0);

/**
 * Returns the usual range of a person's values: one standard deviation around their mean, within the values that have
 * occurred. Undefined if there are too few.
 */
export function usualRange(values: readonly number[]): readonly [low: number, high: number] | undefined {
	if (values.length < MIN_FOR_RANGE) return undefined;
	const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
	const squares = values.reduce((sum, value) => sum + (value - mean) ** 2, 0);
	const deviation = Math.sqrt(squares / (values.length - 1));
	return [Math.max(Math.min(...values), mean - deviation), Math.min(Math.max(...values), mean + deviation)];
}

/** Names the level of a coherence in percent, as the live ring does. */
export function coherenceLevel(percent: number): string {
	if (percent >= 100 * COHERENCE.high) return "High";
	return percent >= 100 * COHERENCE.medium ? "Medium" : "Low";
}
