import { MIN_RESULTANT } from "@sensocto/protocol";
import { bandPass, bandStop, highPass, lowPass, type Section } from "../steps/butterworth.ts";
import type { Operator } from "../steps/pointwise.ts";
import { type Call, numberOf } from "./call.ts";
import type { Measure, Node } from "./graph.ts";

/** A function of the language. */
export interface Definition {
	readonly parameters: readonly string[];
	/** Range of the number of arguments. Default: one for each parameter. */
	readonly counts?: readonly [min: number, max: number];
	build(call: Call): Node;
}

const DEFAULT_ORDER = 2;
const DEFAULT_BAND_ORDER = 4;
const NOTCH = { order: 2, halfWidthHz: 2 } as const;

function pointwise(operator: Operator, parameters = ["x"]): Definition {
	return { parameters, build: ({ graph, terms }) => graph.pointwise(operator, ...terms.map(numberOf)) };
}

function variadic(operator: Operator): Definition {
	return {
		parameters: ["a", "b", "…"],
		counts: [2, Number.POSITIVE_INFINITY],
		build: ({ graph, terms }) => terms.map(numberOf).reduce((a, b) => graph.pointwise(operator, a, b)),
	};
}

/** Defines a function whose last argument is a window. */
const windowed = (build: (call: Call, x: Node) => Node): Definition => ({
	parameters: ["x", "window"],
	build: (call) => build(call, call.signal(0)),
});

const windowMsOf = (call: Call): number => call.windowMs(call.terms.length - 1);

const over = (call: Call, measure: Measure, x: Node): Node =>
	call.graph.window(measure, x, windowMsOf(call), call.span);

const measured = (measure: Measure): Definition => windowed((call, x) => over(call, measure, x));

const meanSquare = (call: Call, x: Node): Node => over(call, "mean", call.graph.pointwise("*", x, x));

const filtered = (call: Call, sections: readonly Section[]): Node =>
	call.graph.filter(call.signal(0), sections, call.span);

function cutoffFilter(design: typeof lowPass): Definition {
	return {
		parameters: ["x", "hz", "order"],
		counts: [2, 3],
		build: (call) => filtered(call, design(call.rateHz, call.frequency(1), call.order(2, DEFAULT_ORDER))),
	};
}

function round({ graph, terms }: Call): Node {
	const [x, digits] = terms.map(numberOf);
	if (digits === undefined) return graph.pointwise("round", x!);
	const scale = graph.pointwise("^", graph.constant(10), digits);
	return graph.pointwise("/", graph.pointwise("round", graph.pointwise("*", x!, scale)), scale);
}

function lowest(call: Call, x: Node): Node {
	const { graph } = call;
	return graph.pointwise("negate", over(call, "highest", graph.pointwise("negate", x)));
}

/** The mean of an input that is an angle is circular. It has the range of the values: from 0, around 0, or beyond one turn. */
function mean(call: Call, x: Node): Node {
	const { graph } = call;
	const turn = graph.turns.get(x);
	if (turn === undefined) return over(call, "mean", x);
	const apply = (operator: Operator, ...operands: (Node | number)[]): Node =>
		graph.pointwise(
			operator,
			...operands.map((each) => (typeof each === "number" ? graph.constant(each) : each)),
		);
	const perRadian = turn / (2 * Math.PI);
	const meanOf = (operator: Operator): Node => over(call, "mean", apply(operator, apply("/", x, perRadian)));
	const [sin, cos] = [meanOf("sin"), meanOf("cos")];
	const angle = apply("/", apply("round", apply("*", apply("atan2", sin, cos), perRadian * 1e12)), 1e12);
	const [min, max] = [lowest(call, x), over(call, "highest", x)];
	const turns = apply(
		"if",
		apply("and", apply(">=", min, -turn / 2), apply("<=", max, turn)),
		apply("and", apply("<", angle, 0), apply(">=", min, 0)),
		apply("round", apply("/", apply("-", apply("/", apply("+", min, max), 2), angle), turn)),
	);
	const cancels = apply("<", apply("+", apply("^", sin, 2), apply("^", cos, 2)), MIN_RESULTANT ** 2);
	return apply("if", cancels, Number.NaN, apply("+", angle, apply("*", turns, turn)));
}

function slope(call: Call, x: Node): Node {
	const { graph } = call;
	const change = graph.pointwise("-", x, over(call, "ago", x));
	return graph.pointwise("/", change, graph.constant(windowMsOf(call) / 1_000));
}

function bandpass(call: Call, order: number): Node {
	return filtered(call, bandPass(call.rateHz, ...call.band(1), order));
}

function notch(call: Call): Node {
	const { halfWidthHz, order } = NOTCH;
	const hz = call.frequency(1, halfWidthHz);
	return filtered(call, bandStop(call.rateHz, hz - halfWidthHz, hz + halfWidthHz, order));
}

/** The functions by name. */
export const FUNCTIONS: ReadonlyMap<string, Definition> = new Map(
	Object.entries<Definition>({
		if: pointwise("if", ["condition", "then", "else"]),
		abs: pointwise("abs"),
		sqrt: pointwise("sqrt"),
		exp: pointwise("exp"),
		ln: pointwise("ln"),
		log10: pointwise("log10"),
		sin: pointwise("sin"),
		cos: pointwise("cos"),
		atan2: pointwise("atan2", ["y", "x"]),
		min: variadic("min"),
		max: variadic("max"),
		round: { parameters: ["x", "digits"], counts: [1, 2], build: round },
		mean: windowed(mean),
		sd: measured("sd"),
		median: measured({ quantile: 0.5 }),
		quantile: {
			parameters: ["x", "q", "window"],
			build: (call) => over(call, { quantile: call.share(1) }, call.signal(0)),
		},
		highest: measured("highest"),
		lowest: windowed(lowest),
		rms: windowed((call, x) => call.graph.pointwise("sqrt", meanSquare(call, x))),
		ago: measured("ago"),
		slope: windowed(slope),
		lowpass: cutoffFilter(lowPass),
		highpass: cutoffFilter(highPass),
		bandpass: {
			parameters: ["x", "low", "high", "order"],
			counts: [3, 4],
			build: (call) => bandpass(call, call.order(3, DEFAULT_BAND_ORDER)),
		},
		fault: { parameters: ["x"], build: (call) => call.graph.fault(call.signal(0), call.rateHz, call.span) },
		notch: { parameters: ["x", "hz"], build: notch },
		bandpower: {
			parameters: ["x", "low", "high", "window"],
			build: (call) => meanSquare(call, bandpass(call, DEFAULT_BAND_ORDER)),
		},
	}),
);
