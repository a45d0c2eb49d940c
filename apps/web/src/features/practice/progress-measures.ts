import type { PacedResults, Pacing, ProgressEntry } from "@sensocto/protocol/schemas";
import type { CoherenceLevel } from "@sensocto/signals";

/** A measure that progress is drawn for. By default, it is one of the heart or of breathing. */
export interface ProgressMeasure<Key extends keyof ProgressEntry["results"] = keyof PacedResults> {
	readonly key: Key;
	readonly title: string;
	readonly unit: string;
	readonly digits: number;
	/** The smallest range of the vertical axis, or its fixed ticks. */
	readonly scale: number | readonly number[];
}

/** A measure of any kind of session. */
export type AnyMeasure = ProgressMeasure<keyof ProgressEntry["results"]>;

/** Returns the measures in the user's language, with coherence first. */
export const progressMeasures = (): ProgressMeasure[] => [
	{ key: "coherence", title: "Coherence", unit: "%", digits: 0, scale: [0, 50, 100] },
	{ key: "heart_swing", title: "Heart rate swing", unit: "bpm", digits: 1, scale: 6 },
	{ key: "breathing_rate", title: "Breathing rate", unit: "/min", digits: 1, scale: 4 },
	{ key: "heart_rate", title: "Heart rate", unit: "bpm", digits: 0, scale: 10 },
	{ key: "rmssd", title: "RMSSD", unit: "ms", digits: 0, scale: 20 },
];

/** Returns the measures for one source. A pulse wave gives pulse rate variability, which differs from the heart's. */
export const measuresFor = (source: Pacing["source"]): ProgressMeasure[] =>
	progressMeasures().map((measure) =>
		measure.key === "rmssd" && source === "pulse"
			? { ...measure, title: "Pulse rate variability (RMSSD)" }
			: measure,
	);

/** Returns the measures of a resting reading. */
export const restingMeasures = (source: Pacing["source"]): ProgressMeasure[] =>
	measuresFor(source).filter(({ key }) => key === "heart_rate" || key === "rmssd");

/** Returns a session's value of a measure, or null. */
export const valueIn = ({ results }: ProgressEntry, key: AnyMeasure["key"]): number | null =>
	results[key]?.value ?? null;

/** Returns the values of a measure, without those that were withheld. */
export const valuesOf = (entries: readonly ProgressEntry[], key: AnyMeasure["key"]): number[] =>
	entries.flatMap((entry) => valueIn(entry, key) ?? []);

/** Names a level of coherence in the user's language. */
export const levelText = (level: CoherenceLevel): string =>
	({ low: "Low", medium: "Medium", high: "High" })[level];

/** Describes how a breathing rate differs from the pacer's. */
export function otherPaceTitle(rate: number, pacer: NonNullable<Pacing["pacer_rate"]>): string {
	if (rate > pacer.max) return "Faster than the pacer";
	return rate < pacer.min ? "Slower than the pacer" : "Not at the pacer's rate";
}
