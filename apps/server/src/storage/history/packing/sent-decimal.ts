/** The digits of a decimal that survive being stored with 32 bits, and the digits that identify any such number. */
const DECIMAL_DIGITS = { safe: 6, max: 9 } as const;

/** Returns the shortest decimal that rounds to a 32-bit float. */
export function sentDecimal(value: number): number {
	if (Number.isInteger(value)) return value;
	for (let digits = DECIMAL_DIGITS.safe; digits < DECIMAL_DIGITS.max; digits++) {
		const decimal = Number(value.toPrecision(digits));
		if (Math.fround(decimal) === value) return decimal;
	}
	return value;
}
