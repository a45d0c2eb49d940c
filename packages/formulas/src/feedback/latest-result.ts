import type { Evaluation } from "../evaluation.ts";
import type { Formula } from "../formula.ts";
import type { Samples } from "../samples.ts";

/** Evaluates a formula in `x`, and keeps only its newest result. Its further inputs are constants. */
export class LatestResult {
	/** NaN while it is unknown. */
	value = Number.NaN;
	readonly #formula: Formula;
	readonly #evaluation: Evaluation;

	constructor(formula: Formula) {
		this.#formula = formula;
		this.#evaluation = formula.start();
	}

	/** @param constants the values of the inputs after `x`, which apply from the first of these samples */
	advance(samples: Samples, constants: readonly number[], throughMs: number): void {
		if (samples.times.length > 0) {
			this.#evaluation.push("x", samples);
			for (const [index, { name }] of this.#formula.inputs.slice(1).entries())
				this.#evaluation.push(name, { times: [samples.times[0]!], values: [constants[index]!] });
		}
		for (const { values } of this.#evaluation.advance(throughMs)) this.value = values.at(-1) ?? this.value;
	}
}
