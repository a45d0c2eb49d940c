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
export const SESSION_MEASURES = {
	coherence: { scale: LOGIT, max: 100, error: 3 },
	heart_swing: { scale: LOGARITHMIC, max: Number.POSITIVE_INFINITY, error: 0.5 },
	rmssd: { scale: LOGARITHMIC, max: Number.POSITIVE_INFINITY, error: 2 },
	heart_rate: { scale: LINEAR, max: Number.POSITIVE_INFINITY, error: 1 },
	breathing_rate: { scale: LOGARITHMIC, max: Number.POSITIVE_INFINITY, error: 0.5 },
} as const;

/** Returns the 97.5 % quantile of Student's t by its Cornish-Fisher expansion. From 2 degrees, the error is below 1 %. */
export function studentQuantile(degrees: number): number {
	return 1.96 + 2.3723 / degrees + 2.8225 / degrees ** 2 + 2.5558 / degrees ** 3 + 1.5895 / degrees ** 4;
}
