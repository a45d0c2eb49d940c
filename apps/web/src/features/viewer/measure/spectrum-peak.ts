/** A peak rises by at least this factor above the lowest density between it and 0 Hz. This is a guess. */
const MIN_RISE = 3;

/** Returns the bin of the highest peak. Drift only falls from 0 Hz, so it is none. */
export function peakBin(density: readonly number[]): number | undefined {
	let lowest = Number.POSITIVE_INFINITY;
	let peak: number | undefined;
	for (let bin = 1; bin < density.length; bin++) {
		const value = density[bin]!;
		if (value > MIN_RISE * lowest && (peak === undefined || value > density[peak]!)) peak = bin;
		lowest = Math.min(lowest, value);
	}
	return peak;
}

/** Returns the power from `fromHz` to just below `toHz`, in the signal's unit squared. */
export function powerOfBand(
	density: readonly number[],
	stepHz: number,
	fromHz: number,
	toHz: number,
): number {
	return (
		stepHz *
		density.reduce(
			(sum, value, bin) => (bin * stepHz >= fromHz && bin * stepHz < toHz ? sum + value : sum),
			0,
		)
	);
}
