/**
 * Returns the first index that fails a test, or `end` if all pass, by binary search.
 *
 * @param passes Must not pass an index after one that it fails.
 * @example
 * const firstDue = partitionPoint(times.length, (index) => times[index] < now);
 */
export function partitionPoint(end: number, passes: (index: number) => boolean, start = 0): number {
	let low = start;
	let high = end;
	while (low < high) {
		const middle = (low + high) >>> 1;
		if (passes(middle)) low = middle + 1;
		else high = middle;
	}
	return low;
}
