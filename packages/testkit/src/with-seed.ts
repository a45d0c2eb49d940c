import { SeededRng } from "./seeded-rng.ts";

/**
 * Runs a randomized test and adds its seed to the message of a failure. The original error becomes the `cause`.
 *
 * @param seed a fixed seed, such as that of a past failure. Default: the seed of the test run.
 */
export async function withSeed<T>(test: (rng: SeededRng) => T | Promise<T>, seed?: number): Promise<T> {
	const rng = new SeededRng(chosenSeed(seed));
	try {
		return await test(rng);
	} catch (error) {
		const reason = error instanceof Error ? error.message : String(error);
		throw new Error(`${reason}\n(repeat with TEST_SEED=${rng.seed})`, { cause: error });
	}
}

/** Returns `seed` if given, else `TEST_SEED` from the environment, else a random seed. */
export function chosenSeed(seed?: number): number {
	if (seed !== undefined) return seed;
	const given = process.env.TEST_SEED;
	if (given === undefined || given === "") return crypto.getRandomValues(new Uint32Array(1))[0] as number;
	const parsed = Number(given);
	if (!Number.isInteger(parsed)) throw new Error(`TEST_SEED must be an integer, got ${given}`);
	return parsed;
}
