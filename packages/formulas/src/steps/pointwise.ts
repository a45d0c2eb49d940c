import { finite, type Step } from "./step.ts";

type Scalar = (a: number, b: number, c: number) => number;

const isUnknown = Number.isNaN;
const isTrue = (value: number): boolean => value !== 0 && !isUnknown(value);
const truth = (holds: boolean, a: number, b: number): number =>
	isUnknown(a) || isUnknown(b) ? Number.NaN : Number(holds);

/** Rounds a half to the even neighbour, as IEEE 754 and NumPy do. */
function round(value: number): number {
	const up = Math.round(value);
	return up - value === 0.5 && up % 2 !== 0 ? up - 1 : up;
}

function choose(condition: number, then: number, otherwise: number): number {
	if (isUnknown(condition)) return Number.NaN;
	return condition === 0 ? otherwise : then;
}

const OPERATORS = {
	"+": (a, b) => a + b,
	"-": (a, b) => a - b,
	"*": (a, b) => a * b,
	"/": (a, b) => a / b,
	// In JavaScript, NaN ** 0 is 1.
	"^": (a, b) => (isUnknown(a) ? a : a ** b),
	"<": (a, b) => truth(a < b, a, b),
	"<=": (a, b) => truth(a <= b, a, b),
	">": (a, b) => truth(a > b, a, b),
	">=": (a, b) => truth(a >= b, a, b),
	"==": (a, b) => truth(a === b, a, b),
	"!=": (a, b) => truth(a !== b, a, b),
	and: (a, b) => (a === 0 || b === 0 ? 0 : truth(true, a, b)),
	or: (a, b) => (isTrue(a) || isTrue(b) ? 1 : truth(false, a, b)),
	not: (a) => truth(a === 0, a, a),
	negate: (a) => -a,
	if: choose,
	abs: Math.abs,
	sqrt: Math.sqrt,
	exp: Math.exp,
	ln: Math.log,
	log10: Math.log10,
	sin: Math.sin,
	cos: Math.cos,
	atan2: Math.atan2,
	min: (a, b) => Math.min(a, b),
	max: (a, b) => Math.max(a, b),
	round,
} satisfies Record<string, Scalar>;

/** An operation on the values of one row. */
export type Operator = keyof typeof OPERATORS;

/** Applies an operator to single values. */
export function applyOperator(operator: Operator, [a = 0, b = 0, c = 0]: readonly number[]): number {
	const scalar: Scalar = OPERATORS[operator];
	return finite(scalar(a, b, c));
}

/** Applies an operator to each row. */
export class Pointwise implements Step {
	readonly #operator: Operator;
	readonly #operands: readonly Float64Array[];

	constructor(operator: Operator, operands: readonly Float64Array[]) {
		this.#operator = operator;
		this.#operands = operands;
	}

	run(_times: Float64Array, count: number, out: Float64Array): void {
		const a = this.#operands[0]!;
		const b = this.#operands[1] ?? a;
		const c = this.#operands[2] ?? a;
		// Arithmetic has its own loops, because V8 cannot inline a call that has many targets.
		switch (this.#operator) {
			case "+":
				for (let row = 0; row < count; row++) out[row] = finite(a[row]! + b[row]!);
				return;
			case "-":
				for (let row = 0; row < count; row++) out[row] = finite(a[row]! - b[row]!);
				return;
			case "*":
				for (let row = 0; row < count; row++) out[row] = finite(a[row]! * b[row]!);
				return;
			case "/":
				for (let row = 0; row < count; row++) out[row] = finite(a[row]! / b[row]!);
				return;
			default: {
				const scalar: Scalar = OPERATORS[this.#operator];
				for (let row = 0; row < count; row++) out[row] = finite(scalar(a[row]!, b[row]!, c[row]!));
			}
		}
	}
}
