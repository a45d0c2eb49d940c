/**
 * Returns a quantile of each value's neighbourhood: the value itself and up to `reach` values on each side. NaN is
 * ignored, and is the result for a neighbourhood without other values.
 *
 * @param fraction From 0 to 1. Between two values, the lower one is returned.
 */
export function slidingQuantile(values: readonly number[], reach: number, fraction: number): number[] {
	const sorted = new Float64Array(2 * reach + 1);
	const quantiles: number[] = [];
	let count = 0;
	for (let j = -reach; j < values.length; j++) {
		if (j > reach) count = remove(sorted, count, values[j - reach - 1]!);
		if (j + reach < values.length) count = insert(sorted, count, values[j + reach]!);
		if (j >= 0) quantiles.push(count === 0 ? Number.NaN : sorted[Math.floor(fraction * (count - 1))]!);
	}
	return quantiles;
}

/** Inserts a value into the first `count` values of a sorted array, and returns their new number. */
function insert(sorted: Float64Array, count: number, value: number): number {
	if (Number.isNaN(value)) return count;
	let at = count;
	for (; at > 0 && sorted[at - 1]! > value; at--) sorted[at] = sorted[at - 1]!;
	sorted[at] = value;
	return count + 1;
}

/** Reverses {@link insert}. */
function remove(sorted: Float64Array, count: number, value: number): number {
	if (Number.isNaN(value)) return count;
	let at = 0;
	while (sorted[at]! < value) at++;
	for (; at < count - 1; at++) sorted[at] = sorted[at + 1]!;
	return count - 1;
}
