/** The unsent samples of one stream. */
export interface Pending {
	readonly samples: number;
	/** Expected bytes per sample on the wire. */
	readonly sampleBytes: number;
	/** The number of samples below which the stream must not be shortened. */
	readonly minSamples: number;
}

/**
 * Divides the bytes of a turn among streams by max-min fairness: small streams are sent whole, and the others are
 * shortened to the same size.
 *
 * @returns the number of samples to send of each stream. If not even the minimums fit, the list covers only the first
 * streams, and at least one.
 */
export function planTurn(streams: readonly Pending[], bytes: number): number[] {
	const served: Pending[] = [];
	let spare = bytes;
	for (const stream of streams) {
		if (spare <= 0 && served.length > 0) break;
		served.push(stream);
		spare -= stream.minSamples * stream.sampleBytes;
	}
	const extras = served.map(({ minSamples, sampleBytes, samples }) => (samples - minSamples) * sampleBytes);
	const level = waterLevel(extras, Math.max(0, spare));
	return served.map(({ minSamples, sampleBytes, samples }) =>
		Math.min(samples, minSamples + Math.floor(level / sampleBytes)),
	);
}

/** Returns the size to which the largest demands must be cut to fit into `total`, or Infinity if all of them fit. */
function waterLevel(demands: readonly number[], total: number): number {
	let left = total;
	let count = demands.length;
	for (const demand of Float64Array.from(demands).sort()) {
		if (demand * count > left) return left / count;
		left -= demand;
		count--;
	}
	return Number.POSITIVE_INFINITY;
}
