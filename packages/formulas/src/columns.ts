import type { Plan } from "./language/compile.ts";
import type { Node } from "./language/graph.ts";
import { BLOCK_ROWS } from "./limits.ts";
import { Ago } from "./steps/ago.ts";
import { Fault } from "./steps/fault.ts";
import { Filter } from "./steps/filter.ts";
import { Highest } from "./steps/highest.ts";
import { Moments } from "./steps/moments.ts";
import { Pointwise } from "./steps/pointwise.ts";
import { Quantile } from "./steps/quantile.ts";
import type { RowBuffer } from "./steps/row-buffer.ts";
import type { Step } from "./steps/step.ts";
import { WindowRows } from "./steps/window-rows.ts";
import type { Timeline } from "./timeline.ts";
import { checkWindowSizes, type WindowNode } from "./window-sizes.ts";

/** The factor by which a window may exceed its size at the stated rate, because packets arrive in bursts. */
const BURST_FACTOR = 1.25;

/** The rows that a window keeps beyond its length: the one that holds into it. */
const EDGE_ROWS = 1;

/** The columns of a formula's nodes for one block, and the steps that compute them. */
export class Columns {
	/** The result of each row of the current block. */
	readonly result: Float64Array;
	readonly #plan: Plan;
	readonly #timeline: Timeline;
	readonly #columns = new Map<Node, Float64Array>();
	readonly #steps: { readonly node: Node; readonly step: Step; readonly out: Float64Array }[] = [];
	readonly #windows = new Map<WindowNode, RowBuffer>();

	constructor(plan: Plan, timeline: Timeline) {
		this.#plan = plan;
		this.#timeline = timeline;
		for (const node of plan.nodes) this.#columns.set(node, this.#columnOf(node));
		this.result = this.#columns.get(plan.nodes.at(-1)!)!;
	}

	/**
	 * Computes the timeline's current block.
	 *
	 * @throws FormulaError if a window has grown beyond its limit
	 */
	compute(count: number): void {
		const { times } = this.#timeline;
		for (const { node, out, step } of this.#steps) {
			step.run(times, count, out);
			if (node.kind !== "window") continue;
			// A window would otherwise carry earlier values into a hidden range.
			const hiddenUntil = this.#timeline.hiddenUntil(node.inputs);
			for (let row = 0; row < count && times[row]! < hiddenUntil; row++) out[row] = Number.NaN;
		}
		const allowance = this.#plan.lead === null ? 1 : BURST_FACTOR;
		checkWindowSizes(this.#windows.keys(), (node) => (this.#windows.get(node)!.size - EDGE_ROWS) / allowance);
	}

	#columnOf(node: Node): Float64Array {
		if (node.kind === "input") return this.#timeline.inputs[node.index]!.column;
		const out = new Float64Array(BLOCK_ROWS);
		if (node.kind === "constant") return out.fill(node.value);
		this.#steps.push({ node, out, step: this.#stepOf(node) });
		return out;
	}

	#stepOf(node: Node & { readonly kind: "pointwise" | "fault" | "filter" | "window" }): Step {
		const operands = node.operands.map((operand) => this.#columns.get(operand)!);
		if (node.kind === "pointwise") return new Pointwise(node.operator, operands);
		if (node.kind === "fault") return new Fault(operands[0]!, node.rateHz);
		if (node.kind === "filter") return new Filter(operands[0]!, node.sections, this.#plan.lead!.maxGapMs);
		const step = this.#windowOf(node, operands[0]!);
		this.#windows.set(node, step.rows);
		return step;
	}

	#windowOf({ lengthMs, measure }: WindowNode, operand: Float64Array): Step & { readonly rows: RowBuffer } {
		const { lead } = this.#plan;
		if (measure === "ago") return new Ago(operand, lengthMs, lead?.maxGapMs ?? Number.POSITIVE_INFINITY);
		const rows = new WindowRows(lengthMs, lead?.rateHz ?? null);
		if (typeof measure === "object") return new Quantile(operand, rows, measure.quantile);
		if (measure === "highest") return new Highest(operand, rows);
		return new Moments(operand, rows, measure);
	}
}
