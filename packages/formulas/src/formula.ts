import { DAY_MS, phrase } from "@sensocto/protocol";
import { bytesOf, stepsOf } from "./cost.ts";
import { Evaluation } from "./evaluation.ts";
import { FormulaError } from "./formula-error.ts";
import { type FormulaInput, indexOfInput, maxGapMsOf } from "./formula-input.ts";
import { gainOf } from "./gain.ts";
import { compile, type Plan } from "./language/compile.ts";
import { FORMULA_LIMITS } from "./limits.ts";

/** Options of a {@link Formula}. */
export interface FormulaOptions {
	/** Keeps only the first result of each step of this length, counted from time 0. */
	readonly everyMs?: number | null | undefined;
}

/**
 * A checked expression over described inputs. It is immutable, and can start any number of evaluations.
 *
 * @example
 * const formula = new Formula("notch(highpass(x, 0.5), 50)", [{ name: "x", maxGapS: 2, rateHz: 250 }]);
 * const evaluation = formula.start();
 * evaluation.push("x", { times, values });
 * for (const block of evaluation.advance(Infinity)) draw(block.times, block.values);
 */
export class Formula {
	readonly inputs: readonly FormulaInput[];
	/** The input whose times the results have. Null if no input is evenly sampled at 1 Hz or more. */
	readonly lead: FormulaInput | null;
	/** See {@link FormulaOptions.everyMs}. */
	readonly everyMs: number | null;
	/** The cost of one result, in steps. A step is one arithmetic operation on one sample. */
	readonly steps: number;
	readonly #expression: string;
	readonly #plan: Plan;

	/**
	 * @param inputs Each one affects the results' times, even if the expression does not name it.
	 * @throws FormulaError with the cause, and with the position if the fault is in the expression
	 */
	constructor(expression: string, inputs: readonly FormulaInput[], { everyMs = null }: FormulaOptions = {}) {
		if (everyMs !== null) checkStep(everyMs);
		this.inputs = inputs.map((input) => ({ ...input }));
		this.#plan = compile(expression, this.inputs);
		this.steps = stepsOf(this.#plan);
		this.#expression = expression;
		this.everyMs = everyMs;
		this.lead = this.#plan.lead === null ? null : this.inputs[this.#plan.lead.index]!;
	}

	/** Returns the same expression over inputs with other gaps or rates. @throws FormulaError */
	withInputs(inputs: readonly FormulaInput[]): Formula {
		return new Formula(this.#expression, inputs, { everyMs: this.everyMs });
	}

	/** Returns how long before the first wanted result the samples of an input must start, in whole ms. */
	lookBackMs(name: string): number {
		const input = this.inputs[indexOfInput(this.inputs, name)]!;
		const holdMs = input === this.lead ? 0 : maxGapMsOf(input);
		return Math.ceil(this.#plan.lookBackMs + holdMs + (this.everyMs ?? 0));
	}

	/** Returns the approximate memory of an evaluation in bytes, at the inputs' stated rates or at a higher one in Hz. */
	bytesAt(rateHz: number): number {
		return bytesOf(this.#plan, rateHz);
	}

	/** Returns the share of an input's amplitude at a frequency that passes the expression's filters. */
	gainAt(hz: number): number {
		return gainOf(this.#plan, hz);
	}

	/** Starts an evaluation that omits the results before `fromMs`, which belong to the look-back. */
	start(fromMs = Number.NEGATIVE_INFINITY): Evaluation {
		return new Evaluation(this.#plan, fromMs, this.everyMs);
	}
}

function checkStep(everyMs: number): void {
	const { lookBackDays } = FORMULA_LIMITS;
	if (everyMs >= 1 && everyMs <= lookBackDays * DAY_MS) return;
	throw new FormulaError(phrase`The interval of the results must be between 1 ms and ${lookBackDays} days.`);
}
