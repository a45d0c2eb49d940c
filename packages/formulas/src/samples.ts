/** Samples of an input, with ascending times in ms. A value that is not finite is unknown. */
export interface Samples {
	readonly times: ArrayLike<number>;
	readonly values: ArrayLike<number>;
}

/** Results, with ascending times in ms. NaN is an unknown value. */
export interface Block {
	readonly times: Float64Array;
	readonly values: Float64Array;
}

/** The times from `from` up to but excluding `until`, in ms. Either may be infinite. */
export interface TimeRange {
	readonly from: number;
	readonly until: number;
}
