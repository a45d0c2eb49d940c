import { chosenSeed } from "./with-seed.ts";

/** Global setup for Vitest: chooses one seed for all workers and prints it, unless `TEST_SEED` is already set. */
export default function chooseRunSeed(): void {
	if (process.env.TEST_SEED) return;
	process.env.TEST_SEED = String(chosenSeed());
	process.stdout.write(`TEST_SEED=${process.env.TEST_SEED}\n`);
}
