import { DAY_MS, MINUTE_MS, phrase, turnOf } from "@sensocto/protocol";
import { ChannelJudge } from "@sensocto/signals";
import { FormulaError, type Span } from "../formula-error.ts";
import type { Lead } from "../formula-input.ts";
import { FORMULA_LIMITS } from "../limits.ts";
import { type Section, settlingSamples } from "../steps/butterworth.ts";
import { applyOperator, type Operator } from "../steps/pointwise.ts";

/** The functions over a window, to which the others are reduced. */
export type Measure = "mean" | "sd" | "highest" | "ago" | { readonly quantile: number };

type Operation =
	| { readonly kind: "constant"; readonly value: number }
	| { readonly kind: "input"; readonly index: number }
	| { readonly kind: "pointwise"; readonly operator: Operator }
	| { readonly kind: "fault"; readonly rateHz: number }
	| { readonly kind: "filter"; readonly sections: readonly Section[] }
	| { readonly kind: "window"; readonly measure: Measure; readonly lengthMs: number };

/** One column of an evaluation. */
export type Node = Operation & {
	/** A node's operands have lower IDs. */
	readonly id: number;
	readonly operands: readonly Node[];
	/** Indexes of the inputs on which the node depends. */
	readonly inputs: ReadonlySet<number>;
	/** Longest sum of nested windows and settling times. The limits apply to it. */
	readonly reachMs: number;
	/** Age of the oldest row on which the node depends: `reachMs` plus the distances between rows. */
	readonly lookBackMs: number;
	/** The call of a window or a filter. */
	readonly span: Span | null;
};

/** How far a window or a filter looks back by itself. */
interface Reach {
	readonly ms: number;
	readonly marginMs: number;
	readonly span: Span | null;
}

/**
 * A filter of a filter with at most this many sections becomes one node, which looks for gaps only once. If another
 * node also uses the inner filter, these sections are computed twice.
 */
const MAX_MERGED_SECTIONS = 4;

const NO_REACH: Reach = { ms: 0, marginMs: 0, span: null };

/** Returns the interval of the results that a window needs without a leading input: a sixtieth, in whole seconds. */
export const tickMsOf = (windowMs: number): number => 1_000 * Math.ceil(windowMs / MINUTE_MS);

/**
 * Builds the nodes of a formula. Invariants:
 *
 * 1. Equal computations are one node, so a named step is computed once however often it is used.
 * 2. A node that is known while all inputs are unknown is a constant. Times without samples therefore need no rows.
 * 3. No node looks back further than the limits allow.
 */
export class Graph {
	readonly lead: Lead | null;
	/** A full turn, for each node that is an angle. */
	readonly turns = new Map<Node, number>();
	readonly #nodes = new Map<string, Node>();

	constructor(lead: Lead | null) {
		this.lead = lead;
	}

	constant(value: number): Node {
		return this.#add({ kind: "constant", value }, []);
	}

	input(index: number): Node {
		return this.#add({ kind: "input", index }, []);
	}

	/** Records the unit of an input's values, and returns their node. */
	withUnit(node: Node, unit: string | null | undefined): Node {
		const turn = turnOf(unit);
		if (turn !== undefined) this.turns.set(node, turn);
		return node;
	}

	pointwise(operator: Operator, ...operands: Node[]): Node {
		const values = operands.map((node) => (node.kind === "constant" ? node.value : Number.NaN));
		const value = applyOperator(operator, values);
		if (!Number.isNaN(value) || operands.every((node) => node.kind === "constant"))
			return this.constant(value);
		// A product is many times faster than a power.
		if (operator === "^" && values[1] === 2) return this.pointwise("*", operands[0]!, operands[0]!);
		return this.#add({ kind: "pointwise", operator }, operands);
	}

	fault(operand: Node, rateHz: number, span: Span): Node {
		return this.#add({ kind: "fault", rateHz }, [operand], {
			ms: ChannelJudge.SETTLING_MS,
			marginMs: 0,
			span,
		});
	}

	filter(operand: Node, sections: readonly Section[], span: Span): Node {
		const { maxGapMs, rateHz } = this.lead!;
		const ms = (1_000 * settlingSamples(sections)) / rateHz;
		// A filter bridges lost samples, and does not settle meanwhile.
		const reach = { ms, marginMs: maxGapMs, span };
		if (operand.kind !== "filter" || operand.sections.length > MAX_MERGED_SECTIONS)
			return this.#add({ kind: "filter", sections }, [operand], reach);
		const source = operand.operands[0]!;
		const merged = { ...reach, ms: ms + operand.reachMs - source.reachMs };
		return this.#add({ kind: "filter", sections: [...operand.sections, ...sections] }, [source], merged);
	}

	window(measure: Measure, operand: Node, lengthMs: number, span: Span): Node {
		const reach = { ms: lengthMs, marginMs: this.#windowMarginMs(measure, lengthMs), span };
		return this.#add({ kind: "window", measure, lengthMs }, [operand], reach);
	}

	/** Returns the nodes that a result needs, each after its operands. */
	nodesFor(result: Node): Node[] {
		const needed = new Set([result]);
		for (const node of needed) for (const operand of node.operands) needed.add(operand);
		return [...needed].sort((a, b) => a.id - b.id);
	}

	/** Returns how long before the start of a window the row can be whose value holds there. */
	#windowMarginMs(measure: Measure, lengthMs: number): number {
		if (this.lead === null) return tickMsOf(lengthMs);
		return measure === "ago" ? this.lead.maxGapMs : 0;
	}

	#add(operation: Operation, operands: readonly Node[], reach = NO_REACH): Node {
		const key = JSON.stringify([operation, operands.map(({ id }) => id)]);
		const existing = this.#nodes.get(key);
		if (existing !== undefined) return existing;
		const inputs =
			operation.kind === "input" ? [operation.index] : operands.flatMap((each) => [...each.inputs]);
		const node: Node = {
			...operation,
			id: this.#nodes.size,
			operands,
			inputs: new Set(inputs),
			reachMs: reach.ms + Math.max(0, ...operands.map((each) => each.reachMs)),
			lookBackMs: reach.ms + reach.marginMs + Math.max(0, ...operands.map((each) => each.lookBackMs)),
			span: reach.span,
		};
		this.#checkReach(node);
		this.#nodes.set(key, node);
		return node;
	}

	#checkReach({ reachMs, span }: Node): void {
		const { lookBackDays, lookBackSamples } = FORMULA_LIMITS;
		if (!(reachMs <= lookBackDays * DAY_MS))
			throw new FormulaError(
				phrase`This looks back more than ${lookBackDays} days. Use a shorter window or a higher frequency.`,
				span,
			);
		if (this.lead !== null && (reachMs * this.lead.rateHz) / 1_000 > lookBackSamples)
			throw new FormulaError(
				phrase`This looks back more than ${lookBackSamples} samples. Use a shorter window or a higher frequency.`,
				span,
			);
	}
}
