import type { PacedResults } from "@sensocto/protocol/schemas";

/** Number of like sessions with a value from which there is a usual range. */
export const MIN_FOR_RANGE = 5;

/** A scale on which a measure's scatter between sessions is about normal. */
interface Scale {
	readonly to: (value: number) => number;
	readonly from: (scaled: number) => number;
}

const LINEAR: Scale = { to: (value) => value, from: (scaled) => scaled };
/** The offsets of both scales keep 0 and 100 finite. */
const LOGARITHMIC: Scale = { to: Math.log1p, from: Math.expm1 };
const LOGIT: Scale = {
	to: (percent) => Math.log((percent + 1) / (101 - percent)),
	from: (scaled) => 102 / (1 + Math.exp(-scaled)) - 1,
};

/** The scale of each measure, its upper limit, and the difference that its measurement alone can cause. */
const MEASURES: Record<keyof PacedResults, { scale: Scale; max: number; error: number }> = {
	coherence: { scale: LOGIT, max: 100, error: 3 },
	heart_swing: { scale: LOGARITHMIC, max: Number.POSITIVE_INFINITY, error: 0.5 },
	rmssd: { scale: LOGARITHMIC, max: Number.POSITIVE_INFINITY, error: 2 },
	heart_rate: { scale: LINEAR, max: Number.POSITIVE_INFINITY, error: 1 },
	breathing_rate: { scale: LOGARITHMIC, max: Number.POSITIVE_INFINITY, error: 0.5 },
};

/** The lowest and the highest usual value. */
export type UsualRange = readonly [low: number, high: number];

/**
 * Returns the range in which 95 % of an unchanged person's next values lie: the prediction interval of their earlier
 * values. It is never narrower than the error of the measurement. Undefined if there are too few values.
 */
export function usualRange(values: readonly number[], key: keyof PacedResults): UsualRange | undefined {
	const count = values.length;
	if (count < MIN_FOR_RANGE) return undefined;
	const { error, max, scale } = MEASURES[key];
	const scaled = values.map(scale.to);
	const mean = scaled.reduce((sum, value) => sum + value, 0) / count;
	const variance = scaled.reduce((sum, value) => sum + (value - mean) ** 2, 0) / (count - 1);
	const reach = studentQuantile(count - 1) * Math.sqrt(variance * (1 + 1 / count));
	const low = Math.min(scale.from(mean - reach), scale.from(mean) - error);
	const high = Math.max(scale.from(mean + reach), scale.from(mean) + error);
	return [Math.max(0, low), Math.min(max, high)];
}

/** Returns where a value lies. All three numbers are compared as they are displayed, with `digits` decimals. */
export function placeIn(range: UsualRange, value: number, digits: number): "below" | "within" | "above" {
	const shown = (number: number): number => Number(number.toFixed(digits));
	if (shown(value) > shown(range[1])) return "above";
	return shown(value) < shown(range[0]) ? "below" : "within";
}

/** Returns the 97.5 % quantile of Student's t by its Cornish-Fisher expansion. From 4 degrees, the error is below 0.01. */
function studentQuantile(degrees: number): number {
	return 1.96 + 2.3723 / degrees + 2.8225 / degrees ** 2 + 2.5558 / degrees ** 3 + 1.5895 / degrees ** 4;
}
