/** A linear change of values: each is multiplied by `factor`, and then `offset` is added. */
export interface Scale {
	readonly factor: number;
	readonly offset: number;
}

/** Returns a value after a change of scale, with 15 significant digits. Further digits are rounding noise, as in 235 × 0.1. */
export function scaled(value: number, { factor, offset }: Scale): number {
	return Number((value * factor + offset).toPrecision(15));
}

/** Returns the scale that applies `first` and then `second`. */
export function combineScales(first: Scale, second: Scale): Scale {
	const offset = first.offset * second.factor + second.offset;
	// An offset and its inverse cancel only up to rounding.
	const isCancelled = Math.abs(offset) < 1e-11 * Math.abs(second.offset);
	return { factor: rounded(first.factor * second.factor), offset: isCancelled ? 0 : rounded(offset) };
}

/** Returns the scale that reverses another, whose factor must not be 0. */
export function invertScale({ factor, offset }: Scale): Scale {
	return { factor: 1 / factor, offset: -offset / factor };
}

/** Returns whether a scale leaves every value as it is. */
export function isIdentityScale({ factor, offset }: Scale): boolean {
	return factor === 1 && offset === 0;
}

function rounded(value: number): number {
	return Number(value.toPrecision(14));
}
