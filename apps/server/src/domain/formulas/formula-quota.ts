import { type Phrase, phrase, SensoctoError } from "@sensocto/protocol";
import { compile, type Definition } from "./saved-formula.ts";

/** The limits of one user. All but the first apply as if all of the user's formulas ran live. */
export const FORMULA_QUOTA = {
	formulas: 200,
	/** Bounds the results that are buffered and sent. */
	samplesPerSecond: 250_000,
	/** About a fifth of a CPU core. */
	stepsPerSecond: 20_000_000,
	memoryMib: 512,
} as const;

/** Checks the live work of all of a user's formulas. @throws SensoctoError `too_many_formulas` */
export function checkLiveWork(definitions: readonly Definition[]): void {
	let [samples, steps, bytes] = [0, 0, 0];
	for (const definition of definitions) {
		const formula = compile(definition);
		const rates = definition.inputs.map(({ measuredHz, rateHz }) => Math.max(rateHz ?? 0, measuredHz ?? 0));
		const inputsHz = rates.reduce((sum, hz) => sum + hz, 0);
		// Without a leading input, each sample of each input has a result.
		const resultsHz = formula.lead === null ? inputsHz : Math.max(...rates);
		samples += inputsHz;
		steps += resultsHz * formula.steps;
		bytes += formula.bytesAt(resultsHz);
	}
	check(samples, FORMULA_QUOTA.samplesPerSecond, phrase`samples per second in all inputs`);
	check(steps, FORMULA_QUOTA.stepsPerSecond, phrase`steps per second in all expressions`);
	check(bytes / 2 ** 20, FORMULA_QUOTA.memoryMib, phrase`MiB of memory in all windows`);
}

function check(used: number, limit: number, of: Phrase): void {
	if (used > limit) throw new SensoctoError("too_many_formulas", { limit, of });
}
