import { phrase, relateUnits } from "@sensocto/protocol";
import { FormulaError } from "../formula-error.ts";
import type { FormulaInput } from "../formula-input.ts";
import type { Graph, Node } from "./graph.ts";
import type { Syntax } from "./parse.ts";

type Conversion = Syntax & { kind: "conversion" };

const UNIT_OF = /^unit\s+of\s+(.+)$/s;

/**
 * Returns the values of an input in the unit that the expression requires, as in `x[°C]` or `b[unit of a]`.
 *
 * @throws FormulaError if they cannot be converted. A missing unit is never assumed.
 */
export function convertInput(conversion: Conversion, inputs: readonly FormulaInput[], graph: Graph): Node {
	const { name, span } = conversion;
	const find = (wanted: string): FormulaInput => {
		const found = inputs.find((each) => each.name === wanted);
		if (found !== undefined) return found;
		throw new FormulaError(phrase`Only an input has a unit, and "${wanted}" is not an input.`, span);
	};
	const input = find(name);
	const otherName = UNIT_OF.exec(conversion.unit)?.[1];
	const other = otherName === undefined ? undefined : find(otherName);
	const [from, to] = [input.unit || null, other === undefined ? conversion.unit : other.unit || null];
	if (to === "") throw new FormulaError(phrase`A unit is missing. Write it as in x[mV].`, span);
	const node = graph.input(inputs.indexOf(input));
	if (from === to || input.isDeleted || other?.isDeleted) return node;
	if (from === null || to === null)
		throw new FormulaError(
			phrase`"${from === null ? name : otherName!}" has no unit. Choose one on its sensor's page, or remove [${conversion.unit}] to use the numbers as they are.`,
			span,
		);
	const relation = relateUnits(from, to);
	if (typeof relation !== "object")
		throw new FormulaError(phrase`"${name}" is in ${from}, which cannot be converted to ${to}.`, span);
	const scaled = relation.scale === 1 ? node : graph.pointwise("*", node, graph.constant(relation.scale));
	const shifted =
		relation.offset === 0 ? scaled : graph.pointwise("+", scaled, graph.constant(relation.offset));
	return graph.withUnit(shifted, to);
}
