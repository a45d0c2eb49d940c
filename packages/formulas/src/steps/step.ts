/** Computes one column from the columns of its operands, block by block. */
export interface Step {
	/** Writes the results of the next `count` rows to `out`. Every value is finite or NaN, in operands and results. */
	run(times: Float64Array, count: number, out: Float64Array): void;
}

/** Returns NaN for an infinite value, and 0 for −0. */
export const finite = (value: number): number => value + (value - value);
