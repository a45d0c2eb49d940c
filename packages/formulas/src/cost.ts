import type { Plan } from "./language/compile.ts";
import type { Node } from "./language/graph.ts";
import { BLOCK_ROWS, FORMULA_LIMITS } from "./limits.ts";

/** The cost of reading one sample of an input, in steps. A step takes about 10 ns. */
export const INPUT_STEPS = 4;

/** The cost of judging one sample: three filters and a summary. */
const FAULT_STEPS = 6;

/** The cost of one row of a window, and its memory with the spare capacity. A quantile keeps its rows in a tree. */
const WINDOW = { steps: 3, bytes: 64, maxRows: FORMULA_LIMITS.lookBackSamples } as const;
const QUANTILE = { steps: 100, bytes: 160, maxRows: FORMULA_LIMITS.medianSamples } as const;

const costOf = ({ measure }: Node & { readonly kind: "window" }) =>
	typeof measure === "object" ? QUANTILE : WINDOW;

/** Returns the cost of one row of a plan, in steps. */
export function stepsOf({ inputs, nodes }: Plan): number {
	let steps = INPUT_STEPS * inputs.length;
	for (const node of nodes)
		if (node.kind === "pointwise") steps += 1;
		else if (node.kind === "fault") steps += FAULT_STEPS;
		else if (node.kind === "filter") steps += node.sections.length;
		else if (node.kind === "window") steps += costOf(node).steps;
	return steps;
}

/** Returns the memory of a plan's columns and windows in bytes, at the stated rates or at a higher one. */
export function bytesOf({ inputs, nodes, tickMs }: Plan, rateHz: number): number {
	const rowsHz = Math.max(
		rateHz,
		tickMs === null ? 0 : 1_000 / tickMs,
		...inputs.map((each) => each.rateHz ?? 0),
	);
	let bytes = nodes.length * BLOCK_ROWS * Float64Array.BYTES_PER_ELEMENT;
	for (const node of nodes) {
		if (node.kind !== "window") continue;
		const cost = costOf(node);
		bytes += cost.bytes * (BLOCK_ROWS + Math.min(cost.maxRows, Math.ceil((node.lengthMs * rowsHz) / 1_000)));
	}
	return bytes;
}
