import { walkBuckets } from "./bucket-walk.ts";
import { copySeries, type Series, type TimeRange } from "./series.ts";

/**
 * Keeps the first, smallest, largest and last sample of each of `width` pixel columns. A line through these points
 * fills the same pixels as the full series (Jugel et al. 2014, "M4: a visualization-oriented time series data
 * aggregation").
 *
 * Times are in ms, in ascending order. Non-finite values are skipped, but a column with no finite value keeps one, so
 * that the line breaks there. Pass the plotted `range` to align columns with pixels; by default the columns span the
 * series. Throws `RangeError` if `width` is below 1 or `t` and `v` differ in length.
 */
export function m4Decimate(
	t: ArrayLike<number>,
	v: ArrayLike<number>,
	width: number,
	range?: TimeRange,
): Series {
	if (range === undefined && Number.isInteger(width) && t.length <= 4 * width) return copySeries(t, v);
	const indices: number[] = [];
	const keep = (i: number): void => {
		if (indices[indices.length - 1] !== i) indices.push(i);
	};
	walkBuckets(
		t,
		v,
		width,
		({ first, last, min, max, hole }) => {
			if (first < 0) {
				keep(hole);
				return;
			}
			keep(first);
			keep(Math.min(min, max));
			keep(Math.max(min, max));
			keep(last);
		},
		range,
	);
	return { t: Float64Array.from(indices, (i) => t[i]!), v: Float64Array.from(indices, (i) => v[i]!) };
}
