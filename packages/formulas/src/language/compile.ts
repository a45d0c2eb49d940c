import { phrase } from "@sensocto/protocol";
import { FormulaError } from "../formula-error.ts";
import { checkInputs, type FormulaInput, type Lead, leadOf } from "../formula-input.ts";
import { checkWindowSizes } from "../window-sizes.ts";
import { Call, numberOf, type Term } from "./call.ts";
import { convertInput } from "./convert-input.ts";
import { FUNCTIONS } from "./functions.ts";
import { Graph, type Node, tickMsOf } from "./graph.ts";
import { parse, type Syntax } from "./parse.ts";

/** A checked formula, from which evaluations start. */
export interface Plan {
	readonly inputs: readonly FormulaInput[];
	readonly lead: Lead | null;
	/** Each node comes after its operands, and the last one is the result. */
	readonly nodes: readonly Node[];
	/** Age of the oldest row on which a result depends. */
	readonly lookBackMs: number;
	/** Interval of the additional results of a formula that has a window but no leading input. */
	readonly tickMs: number | null;
}

type Meaning = Omit<Term, "span">;

interface Scope {
	readonly graph: Graph;
	readonly inputs: readonly FormulaInput[];
	readonly names: Map<string, Meaning>;
}

/** An input or a step with one of these names takes precedence. */
export const CONSTANTS = new Map([
	["pi", Math.PI],
	["on", 1],
	["off", 0],
]);

/** The operations that accept durations, and whether their result is one. */
const DURATION_RESULTS = new Map([
	["duration + duration", true],
	["duration - duration", true],
	["duration * number", true],
	["number * duration", true],
	["duration / number", true],
	["duration / duration", false],
]);

/** @throws FormulaError at the first fault */
export function compile(expression: string, inputs: readonly FormulaInput[]): Plan {
	checkInputs(inputs);
	const { result, steps } = parse(expression);
	const lead = leadOf(inputs);
	const graph = new Graph(lead);
	const scope: Scope = { graph, inputs, names: new Map() };
	for (const [index, { name, unit }] of inputs.entries())
		scope.names.set(name, { node: graph.withUnit(graph.input(index), unit), isDuration: false });
	for (const { name, value } of steps) {
		if (scope.names.has(name.text))
			throw new FormulaError(phrase`The name "${name.text}" is already in use.`, name.span);
		scope.names.set(name.text, termOf(value, scope));
	}
	const last = numberOf(termOf(result, scope));
	const nodes = graph.nodesFor(last);
	const windows = nodes.filter((node) => node.kind === "window");
	const hasTicks = lead === null && windows.length > 0;
	const tickMs = hasTicks ? tickMsOf(Math.min(...windows.map(({ lengthMs }) => lengthMs))) : null;
	const minRowsHz = Math.max(
		tickMs === null ? 0 : 1_000 / tickMs,
		...inputs.map(({ rateHz }) => rateHz ?? 0),
	);
	checkWindowSizes(windows, ({ lengthMs }) => (lengthMs * minRowsHz) / 1_000);
	return { inputs, lead, nodes, lookBackMs: last.lookBackMs, tickMs };
}

function termOf(syntax: Syntax, scope: Scope): Term {
	const { span } = syntax;
	switch (syntax.kind) {
		case "number":
			return { node: scope.graph.constant(syntax.value), isDuration: syntax.isDuration, span };
		case "name":
			return { ...resolve(syntax, scope), span };
		case "conversion":
			return { node: convertInput(syntax, scope.inputs, scope.graph), isDuration: false, span };
		case "operation":
			return { ...operate(syntax, scope), span };
		case "call":
			return { node: call(syntax, scope), isDuration: false, span };
	}
}

function resolve({ name, span }: Syntax & { kind: "name" }, { graph, names }: Scope): Meaning {
	const meaning = names.get(name);
	if (meaning !== undefined) return meaning;
	const value = CONSTANTS.get(name);
	if (value !== undefined) return { node: graph.constant(value), isDuration: false };
	throw new FormulaError(phrase`"${name}" is neither an input nor an earlier step.`, span);
}

function operate({ operands, operator }: Syntax & { kind: "operation" }, scope: Scope): Meaning {
	const terms = operands.map((operand) => termOf(operand, scope));
	const form = terms.map((term) => (term.isDuration ? "duration" : "number")).join(` ${operator} `);
	const isDuration = DURATION_RESULTS.get(form);
	if (isDuration !== undefined && terms.every(({ node }) => node.kind === "constant"))
		return { node: scope.graph.pointwise(operator, ...terms.map(({ node }) => node)), isDuration };
	return { node: scope.graph.pointwise(operator, ...terms.map(numberOf)), isDuration: false };
}

function call({ args, callee, span }: Syntax & { kind: "call" }, scope: Scope): Node {
	const definition = FUNCTIONS.get(callee.text);
	if (definition === undefined)
		throw new FormulaError(phrase`"${callee.text}" is not a function.`, callee.span);
	const { parameters } = definition;
	const usage = `${callee.text}(${parameters.join(", ")})`;
	const [min, max] = definition.counts ?? [parameters.length, parameters.length];
	if (args.length < min) throw new FormulaError(phrase`An argument is missing. Write ${usage}.`, span);
	if (args.length > max)
		throw new FormulaError(phrase`There are too many arguments. Write ${usage}.`, args[max]!.value.span);
	for (const [index, { label }] of args.entries()) {
		if (label === null || label.text === parameters[index]) continue;
		throw new FormulaError(
			phrase`"${label.text}" is not the name of this argument of ${usage}. To compare, use ==.`,
			label.span,
		);
	}
	const terms = args.map(({ value }) => termOf(value, scope));
	return definition.build(new Call(scope.graph, span, terms));
}
