/** The powers of ten that are exact in a double. */
export const POWERS: readonly number[] = Array.from({ length: 23 }, (_, k) => Number(`1e${k}`));

const DOT = 0x2e;
const ZERO = 0x30;

/** An upper bound for the relative error of a quotient with its correction. */
const MAX_ERROR = 1e-25;

/**
 * Returns the double that is nearest to an unsigned decimal with more digits than a double holds exactly. Python and
 * Swift print up to 17. It divides with twice the precision, and creates a string only if that does not decide.
 */
export function longDecimal(bytes: Buffer, from: number, to: number, decimals: number): number {
	let high = 0;
	let low = 0;
	let scale = 1;
	for (let at = from; at < to; at++) {
		if (bytes[at] === DOT) continue;
		const digit = bytes[at]! - ZERO;
		if (high < 1e14) high = high * 10 + digit;
		else {
			low = low * 10 + digit;
			scale *= 10;
		}
	}
	if (scale <= 1e5 && decimals < POWERS.length) {
		const power = POWERS[decimals]!;
		const quotient = (high * scale) / power;
		const remainder = high * scale - quotient * power - productError(quotient, power);
		const correction = (remainder + productError(high, scale) + low) / power;
		const lowest = quotient + (correction - quotient * MAX_ERROR);
		if (lowest === quotient + (correction + quotient * MAX_ERROR)) return lowest;
	}
	return Number(bytes.toString("latin1", from, to));
}

/** Returns the exact product minus the rounded one, by Dekker's method. */
function productError(a: number, b: number): number {
	const aHigh = upperHalf(a);
	const bHigh = upperHalf(b);
	return aHigh * bHigh - a * b + aHigh * (b - bHigh) + (a - aHigh) * bHigh + (a - aHigh) * (b - bHigh);
}

function upperHalf(value: number): number {
	const scaled = value * (2 ** 27 + 1);
	return scaled - (scaled - value);
}
