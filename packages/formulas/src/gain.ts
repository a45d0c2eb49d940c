import type { Plan } from "./language/compile.ts";
import type { Node } from "./language/graph.ts";
import type { Section } from "./steps/butterworth.ts";

/**
 * Returns the share of an input's amplitude at a frequency that passes a plan's filters, on its least filtered path.
 * A filter after arithmetic does not count: squaring turns a tone into a level, which smoothing keeps.
 */
export function gainOf({ lead, nodes }: Plan, hz: number): number {
	if (lead === null) return 1;
	const paths = new Map<Node, { readonly gain: number; readonly isLinear: boolean }>();
	for (const node of nodes) {
		const operands = node.operands.map((operand) => paths.get(operand)!);
		const gain = node.kind === "input" ? 1 : Math.max(0, ...operands.map((each) => each.gain));
		const own = operands.every(({ isLinear }) => isLinear) ? linearGain(node, hz, lead.rateHz) : undefined;
		paths.set(node, { gain: gain * (own ?? 1), isLinear: own !== undefined });
	}
	return paths.get(nodes.at(-1)!)!.gain;
}

/** Returns undefined if the node is not linear. A change of scale counts as 1, because it also scales the signal. */
function linearGain(node: Node, hz: number, rateHz: number): number | undefined {
	if (node.kind === "input" || node.kind === "constant") return 1;
	if (node.kind === "filter") {
		const angle = (2 * Math.PI * hz) / rateHz;
		return node.sections.reduce((gain, { a, b }) => (gain * magnitude(b, angle)) / magnitude(a, angle), 1);
	}
	if (node.kind === "window" && node.measure === "mean")
		return Math.min(1, 1_000 / (Math.PI * hz * node.lengthMs));
	if (node.kind !== "pointwise") return undefined;
	const scales = ["*", "/"].includes(node.operator) && node.operands.some(({ kind }) => kind === "constant");
	return scales || ["+", "-", "negate"].includes(node.operator) ? 1 : undefined;
}

const magnitude = ([c0, c1, c2]: Section["a"], angle: number): number =>
	Math.hypot(
		c0 + c1 * Math.cos(angle) + c2 * Math.cos(2 * angle),
		c1 * Math.sin(angle) + c2 * Math.sin(2 * angle),
	);
