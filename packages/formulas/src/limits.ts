/** The limits of one formula. */
export const FORMULA_LIMITS = {
	characters: 2_000,
	/** Nesting of parentheses, calls, signs and powers. A chain such as `a + b + c` is one level. */
	levels: 64,
	inputs: 64,
	/** Sum of nested windows and of the settling times of nested filters. */
	lookBackDays: 31,
	lookBackSamples: 2_000_000,
	medianSamples: 100_000,
	/** All windows together may contain as many samples as this number of windows at their limit. It bounds the memory. */
	fullWindows: 4,
	filterOrder: 32,
	/** Longest maximum gap of an input, as in the statistics. */
	gapDays: 40,
	/** Samples of one input that were pushed and are not yet evaluated. */
	pendingSamples: 4_000_000,
} as const;

/** Maximum number of rows that are evaluated together. The columns of a typical formula then fit in the CPU's cache. */
export const BLOCK_ROWS = 1_024;

/** Maximum cost of a block in steps, which takes about 10 ms. An expensive formula has fewer rows per block. */
export const BLOCK_STEPS = 1_000_000;
