import { Columns } from "./columns.ts";
import { stepsOf } from "./cost.ts";
import { indexOfInput } from "./formula-input.ts";
import type { Plan } from "./language/compile.ts";
import { BLOCK_ROWS, BLOCK_STEPS } from "./limits.ts";
import type { Block, Samples, TimeRange } from "./samples.ts";
import { Thinning } from "./thinning.ts";
import { Timeline } from "./timeline.ts";

/**
 * One pass of a formula over its inputs, in ascending time. All times are in ms, on one clock. The results do not depend
 * on how the samples are divided into calls. Its memory is that of the windows and of the samples that await `advance`.
 *
 * @example
 * const evaluation = formula.start(nowMs);
 * evaluation.push("x", history); // from nowMs - formula.lookBackMs("x")
 * evaluation.push("x", batch);
 * for (const { times, values } of evaluation.advance(batch.times.at(-1))) send(times, values);
 */
export class Evaluation {
	/** The cost of the latest block in steps, including the rows that gave no result. */
	blockSteps = 0;
	readonly #rowSteps: number;
	readonly #plan: Plan;
	readonly #fromMs: number;
	readonly #timeline: Timeline;
	readonly #columns: Columns;
	readonly #thinning: Thinning | null;
	#advancedMs = Number.NEGATIVE_INFINITY;

	constructor(plan: Plan, fromMs: number, everyMs: number | null) {
		this.#plan = plan;
		this.#fromMs = fromMs;
		this.#rowSteps = stepsOf(plan);
		this.#timeline = new Timeline(plan, Math.min(BLOCK_ROWS, Math.ceil(BLOCK_STEPS / this.#rowSteps)));
		this.#columns = new Columns(plan, this.#timeline);
		this.#thinning = everyMs === null ? null : new Thinning(everyMs);
	}

	/**
	 * Copies the next samples of an input.
	 *
	 * A sample is *late* if it is not later than the last result, or than an earlier sample of its input. A late sample
	 * gets no result and changes none, but it holds from now on if it is its input's newest.
	 *
	 * @returns the number of late samples. Unless it is 0, a later read may differ from these results.
	 * @throws RangeError if more than `FORMULA_LIMITS.pendingSamples` would await `advance`
	 */
	push(name: string, samples: Samples): number {
		return this.#timeline.push(this.#indexOf(name), samples);
	}

	/**
	 * Marks times at which the reader may not read an input. Its samples there are ignored, and no earlier sample holds
	 * into or across the range. Windows over the input are unknown in the range, and its filters restart after it.
	 *
	 * Call it before advancing into the range. Ranges may overlap and come in any order. To end a range early, or to hide
	 * samples that are already evaluated, start a new evaluation.
	 */
	hide(name: string, range: TimeRange): void {
		this.#timeline.hide(this.#indexOf(name), range);
	}

	/**
	 * Yields the results up to and including `throughMs`, up to which the caller has pushed all inputs. Each block is
	 * computed when it is requested, so the caller can pause or stop between two blocks. A block is empty if
	 * it belongs to the look-back, or if `everyMs` keeps none of its results.
	 *
	 * The next block overwrites the arrays of this one, because new arrays would cost as much as two filters. Use
	 * `slice()` to keep them.
	 *
	 * @throws FormulaError if the samples are so dense that a window exceeds its limit. The evaluation is then unusable.
	 */
	*advance(throughMs: number): Generator<Block, void, void> {
		if (Number.isNaN(throughMs)) throw new RangeError("expected a time, got NaN");
		const timeline = this.#timeline;
		for (let count = timeline.next(throughMs); count > 0; count = timeline.next(throughMs)) {
			this.#columns.compute(count);
			this.blockSteps = count * this.#rowSteps;
			yield this.#resultsOf(count);
		}
		this.#advancedMs = Math.max(this.#advancedMs, throughMs);
	}

	/** Returns the names of the inputs that the result needs, and that are unknown at the end of the last `advance`. */
	missingInputs(): string[] {
		const { inputs, lead, nodes } = this.#plan;
		const isNeeded = (index: number): boolean => index === lead?.index || nodes.at(-1)!.inputs.has(index);
		const isKnown = (index: number): boolean => this.#timeline.inputs[index]!.isKnownAt(this.#advancedMs);
		return inputs.filter((_, index) => isNeeded(index) && !isKnown(index)).map(({ name }) => name);
	}

	#resultsOf(count: number): Block {
		const rows = {
			times: this.#timeline.times.subarray(0, count),
			values: this.#columns.result.subarray(0, count),
		};
		const { times, values } = this.#thinning?.thin(rows) ?? rows;
		let first = 0;
		while (first < times.length && times[first]! < this.#fromMs) first++;
		return { times: times.subarray(first), values: values.subarray(first) };
	}

	#indexOf(name: string): number {
		return indexOfInput(this.#plan.inputs, name);
	}
}
