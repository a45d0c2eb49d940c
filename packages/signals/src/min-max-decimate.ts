import { walkBuckets } from "./bucket-walk.ts";
import { copySeries, type Series, type TimeRange } from "./series.ts";

/**
 * Keeps the smallest and the largest sample of each of `buckets` equal time intervals, so that no peak is lost.
 *
 * Times are in ms, in ascending order. A series that already fits is returned in full. Non-finite values are skipped,
 * but a bucket with no finite value keeps one, so that a plotted line breaks there. Without `range`, the buckets span
 * the series. Throws `RangeError` if `buckets` is below 1 or `t` and `v` differ in length.
 */
export function minMaxDecimate(
	t: ArrayLike<number>,
	v: ArrayLike<number>,
	buckets: number,
	range?: TimeRange,
): Series {
	if (range === undefined && Number.isInteger(buckets) && t.length <= 2 * buckets) return copySeries(t, v);
	const indices: number[] = [];
	walkBuckets(
		t,
		v,
		buckets,
		({ min, max, hole }) => {
			if (min < 0) indices.push(hole);
			else if (min === max) indices.push(min);
			else indices.push(Math.min(min, max), Math.max(min, max));
		},
		range,
	);
	return { t: Float64Array.from(indices, (i) => t[i]!), v: Float64Array.from(indices, (i) => v[i]!) };
}
