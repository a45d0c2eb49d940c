import type { PacedResults, Trend } from "@sensocto/protocol/schemas";
import { SESSION_MEASURES, studentQuantile } from "@sensocto/signals";
import type { AnyMeasure } from "./progress-measures.ts";
import { isChange } from "./trend-text.ts";

/** Number of like sessions with a value from which there is a usual range. */
export const MIN_FOR_RANGE = 5;
/** The range comes from at most this many of the latest values, so that it does not absorb a change. */
export const MAX_FOR_RANGE = 11;

/** The lowest and the highest usual value. */
export type UsualRange = readonly [low: number, high: number];

/**
 * Returns the range in which 95 % of an unchanged person's next values lie: the prediction interval of their recent
 * values. It is never narrower than the error of the measurement. Undefined if there are too few values.
 */
export function usualRange(all: readonly number[], key: keyof PacedResults): UsualRange | undefined {
	const values = all.slice(-MAX_FOR_RANGE);
	const count = values.length;
	if (count < MIN_FOR_RANGE) return undefined;
	const { error, max, scale } = SESSION_MEASURES[key];
	const scaled = values.map(scale.to);
	const mean = scaled.reduce((sum, value) => sum + value, 0) / count;
	const variance = scaled.reduce((sum, value) => sum + (value - mean) ** 2, 0) / (count - 1);
	const reach = studentQuantile(count - 1) * Math.sqrt(variance * (1 + 1 / count));
	const low = Math.min(scale.from(mean - reach), scale.from(mean) - error);
	const high = Math.max(scale.from(mean + reach), scale.from(mean) + error);
	return [Math.max(0, low), Math.min(max, high)];
}

/** Returns the usual range, unless it would present both ends of a change as usual. */
export function shownRange(
	values: readonly number[],
	key: AnyMeasure["key"],
	trend: Trend | undefined,
): UsualRange | undefined {
	// A feedback's level has no known scale.
	const range = key in SESSION_MEASURES ? usualRange(values, key as keyof PacedResults) : undefined;
	if (range === undefined || trend === undefined || !isChange(trend)) return range;
	return placeIn(range, trend.start!, 1) === "within" ? undefined : range;
}

/** Returns where a value lies. All three numbers are compared as they are displayed, with `digits` decimals. */
export function placeIn(range: UsualRange, value: number, digits: number): "below" | "within" | "above" {
	const shown = (number: number): number => Number(number.toFixed(digits));
	if (shown(value) > shown(range[1])) return "above";
	return shown(value) < shown(range[0]) ? "below" : "within";
}
