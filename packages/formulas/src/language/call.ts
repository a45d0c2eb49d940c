import { phrase } from "@sensocto/protocol";
import { FormulaError, type Span } from "../formula-error.ts";
import { MIN_LEAD_HZ } from "../formula-input.ts";
import { FORMULA_LIMITS } from "../limits.ts";
import type { Graph, Node } from "./graph.ts";

/** The meaning of a part of an expression. A duration is a constant in ms. */
export interface Term {
	readonly node: Node;
	readonly isDuration: boolean;
	readonly span: Span;
}

/** Returns the node of a term that is no duration. A duration has no number, because its unit would be a guess. */
export function numberOf({ isDuration, node, span }: Term): Node {
	if (!isDuration) return node;
	throw new FormulaError(
		phrase`Expected a number, but found a duration. Divide it by 1s to get its seconds.`,
		span,
	);
}

/** The call of a function. Each method returns an argument by its index, or throws a `FormulaError` that points at it. */
export class Call {
	readonly graph: Graph;
	readonly span: Span;
	readonly terms: readonly Term[];

	constructor(graph: Graph, span: Span, terms: readonly Term[]) {
		this.graph = graph;
		this.span = span;
		this.terms = terms;
	}

	/** The rate of the leading input, which every filter needs. */
	get rateHz(): number {
		if (this.graph.lead !== null) return this.graph.lead.rateHz;
		throw new FormulaError(
			phrase`A filter needs an input that is evenly sampled at ${MIN_LEAD_HZ} Hz or more. To smooth other signals, use mean.`,
			this.span,
		);
	}

	signal(index: number): Node {
		const term = this.terms[index]!;
		if (term.node.kind !== "constant") return term.node;
		throw new FormulaError(phrase`Expected a signal, but this value is constant.`, term.span);
	}

	windowMs(index: number): number {
		const { isDuration, node, span } = this.terms[index]!;
		if (!isDuration || node.kind !== "constant")
			throw new FormulaError(phrase`Expected a duration, such as 200ms, 2s, 5min, 3h or 7d.`, span);
		if (!(node.value >= 1)) throw new FormulaError(phrase`A window must last at least 1 ms.`, span);
		return node.value;
	}

	/** @param marginHz the distance that the frequency must keep from 0 and from half the rate */
	frequency(index: number, marginHz = 0): number {
		const { rateHz } = this;
		const maxHz = rateHz / 2 - marginHz;
		const hz = this.#constant(index);
		const { span } = this.terms[index]!;
		if (!(hz > marginHz)) throw new FormulaError(phrase`The frequency must be above ${marginHz} Hz.`, span);
		if (hz < maxHz) return hz;
		throw new FormulaError(
			phrase`The frequency must be below ${Number(maxHz.toPrecision(7))} Hz, because the sampling rate is ${rateHz} Hz.`,
			span,
		);
	}

	/** Returns the frequencies at `index` and after it. */
	band(index: number): [lowHz: number, highHz: number] {
		const lowHz = this.frequency(index);
		const highHz = this.frequency(index + 1);
		if (lowHz < highHz) return [lowHz, highHz];
		const { span } = this.terms[index + 1]!;
		throw new FormulaError(phrase`The upper frequency must be above the lower one, ${lowHz} Hz.`, span);
	}

	order(index: number, fallback: number): number {
		if (index >= this.terms.length) return fallback;
		const order = this.#constant(index);
		const { filterOrder } = FORMULA_LIMITS;
		if (Number.isInteger(order) && order >= 1 && order <= filterOrder) return order;
		throw new FormulaError(
			phrase`The order must be an integer from 1 to ${filterOrder}.`,
			this.terms[index]!.span,
		);
	}

	/** Returns a constant from 0 to 1. */
	share(index: number): number {
		const share = this.#constant(index);
		if (share >= 0 && share <= 1) return share;
		throw new FormulaError(phrase`Expected a number from 0 to 1.`, this.terms[index]!.span);
	}

	#constant(index: number): number {
		const term = this.terms[index]!;
		const node = numberOf(term);
		if (node.kind === "constant") return node.value;
		throw new FormulaError(phrase`Expected a constant, but this value depends on an input.`, term.span);
	}
}
