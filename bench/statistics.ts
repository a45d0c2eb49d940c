import { type Metric, Unavailable } from "./benchmark.ts";

/** Returns the median, ignoring NaN values. Returns NaN if there are no values. */
export function median(values: readonly number[]): number {
	const sorted = values.filter((x) => !Number.isNaN(x)).sort((a, b) => a - b);
	if (sorted.length === 0) return Number.NaN;
	const half = sorted.length >> 1;
	return sorted.length % 2 === 1 ? sorted[half]! : (sorted[half - 1]! + sorted[half]!) / 2;
}

/** Rounds to `digits` significant digits, for the result files. */
export function significant(x: number, digits = 4): number {
	return Number.isFinite(x) ? Number(x.toPrecision(digits)) : x;
}

/** Divides one subject's samples by those of another from the same turns. Returns the median quotient with its range. */
export function ratioOf<Sample>(
	dividends: readonly Sample[],
	divisors: readonly Sample[],
	measure: (sample: Sample) => number,
): Metric {
	return spreadOf(
		dividends.map((sample, turn) => measure(sample) / measure(divisors[turn]!)),
		"",
	);
}

/** Returns the median of the turns' values, with their range. */
export function spreadOf(values: readonly number[], unit: string): Metric {
	const range = { min: significant(Math.min(...values), 3), max: significant(Math.max(...values), 3) };
	return { value: significant(median(values), 3), unit, ...(values.length > 1 && { range }) };
}

/**
 * Runs every subject `repeats` times, alternating between forward and reverse order so that background load affects all
 * subjects equally. Returns each subject's samples in order.
 *
 * @param isValid If it rejects a sample, that turn is repeated for all subjects.
 * @throws Unavailable if more than twice as many turns as `repeats` are rejected
 */
export async function interleave<Name extends string, Sample>(
	subjects: Readonly<Record<Name, () => Promise<Sample>>>,
	repeats: number,
	isValid: (name: Name, sample: Sample) => boolean = () => true,
): Promise<Record<Name, Sample[]>> {
	const names = Object.keys(subjects) as Name[];
	const samples = Object.fromEntries(names.map((name) => [name, [] as Sample[]])) as Record<Name, Sample[]>;
	let rejected = 0;
	for (let turn = 0; turn < repeats;) {
		const measured = new Map<Name, Sample>();
		for (const name of turn % 2 === 0 ? names : names.toReversed())
			measured.set(name, await subjects[name]());
		if (names.every((name) => isValid(name, measured.get(name)!))) {
			for (const [name, sample] of measured) samples[name].push(sample);
			turn++;
		} else rejected++;
		if (rejected > 2 * repeats)
			throw new Unavailable(`the machine is too busy: ${rejected} turns were rejected`);
	}
	return samples;
}
