/** Box sizes in beats for the short-term exponent. */
const SIZES = Array.from({ length: 13 }, (_, index) => 4 + index);
/** Minimum number of the largest boxes. */
const MIN_BOXES = 6;

/**
 * Returns the exponent α1 of detrended fluctuation analysis (Peng et al. 1995, Chaos 5:82), with boxes of 4 to 16 beats
 * that neither overlap nor span two runs. Returns null for too few beats or a constant rhythm.
 */
export function shortTermDfa(runs: readonly (readonly number[])[]): number | null {
	const boxCount = (size: number): number =>
		runs.reduce((sum, run) => sum + Math.floor(run.length / size), 0);
	if (boxCount(SIZES.at(-1)!) < MIN_BOXES) return null;
	const logFluctuations = SIZES.map((size) => {
		const [beats, profile] = [Array.from({ length: size }, (_, index) => index), Array<number>(size).fill(0)];
		let squares = 0;
		for (const run of runs)
			for (let from = 0; from + size <= run.length; from += size) {
				// Subtracting any constant from the intervals changes only the trend, which the fit removes.
				for (let i = 1; i < size; i++) profile[i] = profile[i - 1]! + run[from + i]! - run[from]!;
				squares += fitLine(beats, profile).residualSquares;
			}
		return Math.log(squares / (size * boxCount(size))) / 2;
	});
	const { slope } = fitLine(SIZES.map(Math.log), logFluctuations);
	return Number.isFinite(slope) ? slope : null;
}

function fitLine(x: readonly number[], y: readonly number[]): { slope: number; residualSquares: number } {
	let [sumX, sumY, xx, xy, yy] = [0, 0, 0, 0, 0];
	for (let i = 0; i < x.length; i++) {
		sumX += x[i]!;
		sumY += y[i]!;
		xx += x[i]! ** 2;
		xy += x[i]! * y[i]!;
		yy += y[i]! ** 2;
	}
	const covariance = xy - (sumX * sumY) / x.length;
	const slope = covariance / (xx - sumX ** 2 / x.length);
	return { slope, residualSquares: yy - sumY ** 2 / x.length - slope * covariance };
}
