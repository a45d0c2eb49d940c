import { SensoctoError } from "@sensocto/protocol";
import { compile, type Definition } from "./saved-formula.ts";

/** The limits of one user. The last two bound the CPU time and the memory if all of the user's formulas run live. */
export const FORMULA_QUOTA = {
	formulas: 200,
	samplesPerSecond: 250_000,
	lookBackSamples: 20_000_000,
} as const;

/** Checks the live work of all of a user's formulas. @throws SensoctoError `too_many_formulas` */
export function checkLiveWork(definitions: readonly Definition[]): void {
	let samplesPerSecond = 0;
	let lookBackSamples = 0;
	for (const definition of definitions)
		for (const { measuredHz, name, rateHz } of definition.inputs) {
			const hz = Math.max(rateHz ?? 0, measuredHz ?? 0);
			samplesPerSecond += hz;
			lookBackSamples += (hz * compile(definition).lookBackMs(name)) / 1_000;
		}
	check(samplesPerSecond, FORMULA_QUOTA.samplesPerSecond, "samples per second in all inputs");
	check(lookBackSamples, FORMULA_QUOTA.lookBackSamples, "samples in all windows and filters");
}

function check(used: number, limit: number, of: string): void {
	if (used > limit) throw new SensoctoError("too_many_formulas", { limit, of });
}
