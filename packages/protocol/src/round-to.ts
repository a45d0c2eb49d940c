/** Rounds to a number of decimal places. As with `Math.round`, halves round up and the result can be -0. */
export function roundTo(value: number, digits: number): number {
	const scale = 10 ** digits;
	return Math.round(value * scale) / scale;
}

/** Rounds a value whose scale is unknown, such as a feedback's level, to five significant digits. */
export const roundSignificant = (value: number): number => Number(value.toPrecision(5));
