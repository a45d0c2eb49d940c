import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { Formula } from "../formula.ts";
import { FormulaError } from "../formula-error.ts";
import type { FormulaInput } from "../formula-input.ts";
import { evaluate, waveform } from "../testing/evaluate.ts";
import { FUNCTIONS } from "./functions.ts";

const X = { name: "x", maxGapS: 2, rateHz: 250 };
const SLOW = { name: "x", maxGapS: 7_200 };

/** Returns the result for one sample of each input. */
function resultOf(
	expression: string,
	values: [string, number][] = [
		["x", 3],
		["u", Number.NaN],
	],
) {
	const inputs = values.map(([name, value]) => ({ ...waveform([value], 1), name }));
	return evaluate(expression, inputs)[0]![1];
}

function errorOf(expression: string, inputs: FormulaInput[] = [X], everyMs?: number): FormulaError | null {
	try {
		new Formula(expression, inputs, { everyMs });
		return null;
	} catch (error) {
		if (error instanceof FormulaError) return error;
		throw error;
	}
}

describe("an expression", () => {
	it.each([
		["1 + 2 * x - 4 / 2", 5],
		["10 - x - 2", 5],
		["-2^2", -4],
		["-x^2", -9],
		["2^x^2", 512],
		["2^-1 + +x", 3.5],
		[".5 + 5. + 1e2 + 25E-2", 105.75],
		["(x < 3) + 2 * (x <= 3) + 4 * (x > 3) + 8 * (x >= 3) + 16 * (x == 3) + 32 * (x != 3)", 26],
		["not x > 5 and x", 1],
		["x or x and 0", 1],
		["g = x + 1;\n h = g * g; h / g;", 4],
		["min(5, x, 4) + max(x, 7)", 10],
		["abs(-x) + sqrt(x + 1) + log10(1000) + ln(exp(x))", 11],
		["sin(pi / 2) + cos(x - 3) + atan2(x, 0) / pi", 2.5],
		["round(x - 0.5) + 10 * round(x + 0.5) + 100 * round(0.4 - x)", -258],
		["round(x / 7, 2)", 0.43],
		["(x > 1) == on and (x < 1) == off", 1],
		["(1h + 2 * 15min - 1d / 24) / 1s + 1.1h / 66min + 200ms / 1ms", 2_001],
		["lowpass(x, hz = 0.25, order = 1)", 3],
		["u or x", 1],
		["u and x - 3", 0],
		["if(x, 1, u) + if(x - 3, u, 2)", 3],
	])("%s is %d", (expression, value) => {
		expect(resultOf(expression)).toBeCloseTo(value, 12);
	});

	it.each([
		...["unknown", "u * 0", "u ^ 0", "1 ^ u", "u == u", "u != 1", "not u", "min(u, 1)", "if(u, 1, 1)"],
		...["u and x", "u or x - 3", "sqrt(-x)", "ln(x - 3)", "1 / (1 / (x - 3))", "exp(1000 * x) > 0", "1 / 0"],
	])("%s is unknown", (expression) => {
		expect(resultOf(expression)).toBeNaN();
	});

	it.each(["constructor", "__proto__", "toString", "Küche", "pi", "min"])("can use the name %s", (name) => {
		expect(resultOf(`min(${name} * 2, 9)`, [[name, 4]])).toBe(8);
		expect(resultOf(`${name} = x + 1; ${name}`)).toBe(4);
	});

	it("computes a step once, however often it is used", () => {
		const steps = Array.from({ length: 100 }, (_, at) => `s${at + 1}=s${at}+s${at};`);
		expect(resultOf(`s0=x;${steps.join("")}s100`)).toBe(3 * 2 ** 100);
	});

	it("can reach each limit", () => {
		expect(resultOf(`${"x+".repeat(999)}x `)).toBe(3_000);
		expect(resultOf(`${"abs(".repeat(64)}x${")".repeat(64)}`)).toBe(3);
		const many = Array.from({ length: 64 }, (_, at): [string, number] => [`x${at}`, 1]);
		expect(resultOf(many.map(([name]) => name).join("+"), many)).toBe(64);
		expect(errorOf("mean(ago(x, 1d), 30d)", [SLOW])).toBeNull();
		expect(errorOf("mean(x, 8000s) + sd(x, 8000s) + median(x, 400s)")).toBeNull();
	});
});

describe("an invalid expression", () => {
	// The brackets mark the error's span.
	it.each([
		["[]", "A value is missing"],
		["x +[]", "A value is missing"],
		["x * [*] 2", 'Expected a value, but found "*"'],
		["(x + 1[]", '")" is missing'],
		["abs(x [2])", 'Expected ")", but found "2"'],
		["x [x]", "Expected an operator"],
		["x[.]constructor", 'The character "."'],
		["x + [😀]", 'The character "😀"'],
		["[2x]", '"x" is not a unit of time'],
		["[1e999]", "too large"],
		["x + 1 [=] 2", "To compare, use =="],
		["if([x] = 1, 2, 3)", "To compare, use =="],
		["a = x[]", "A result must follow"],
		["[x + 1]; x", "Give this step a name"],
		["1 < x [<] 3", "Join two comparisons"],
		["[y] * 2", '"y" is neither an input nor an earlier step'],
		["a = [a]; a", '"a" is neither'],
		["[__proto__]", "is neither"],
		["[x] = 1; x", "already in use"],
		["[constructor](x)", '"constructor" is not a function'],
		["[mean(x)]", "An argument is missing. Write mean(x, window)"],
		["abs(x, [1])", "too many arguments"],
		["mean(x, [5])", "Expected a duration"],
		["mean(x, [0s])", "at least 1 ms"],
		["mean([x or 1], 1s)", "Expected a signal"],
		["x * [5min]", "found a duration"],
		["lowpass(x, [x])", "Expected a constant"],
		["lowpass(x, [125])", "below 125 Hz, because the sampling rate is 250 Hz"],
		["highpass(x, [0])", "above 0 Hz"],
		["notch(x, [123])", "below 123 Hz"],
		["notch(x, [2])", "above 2 Hz"],
		["bandpass(x, 12, [8])", "above the lower one"],
		["lowpass(x, 9, [2.5])", "an integer from 1 to 32"],
		["lowpass(x, 9, [33])", "an integer from 1 to 32"],
		["[mean(x, 400d)]", "more than 31 days"],
		["[highpass(x, 1e-30)]", "more than 31 days"],
		["1 + [mean(ago(x, 4000s), 4001s)]", "more than 2000000 samples"],
		["[median(x, 401s)]", "more than 100000 samples"],
		["[quantile(x, 0.9, 401s)]", "more than 100000 samples"],
		["quantile(x, [40], 1s)", "from 0 to 1"],
		["mean(x, 2h) + sd(x, 2h) + rms(x, 2h) + ago(x, 2h) + [lowest(x, 2h)]", "too many samples together"],
		[`${"(".repeat(64)}[(]x${")".repeat(65)}`, "at most 64 levels"],
		[`${"-".repeat(64)}[-]x`, "at most 64 levels"],
		[`x${" ".repeat(1_999)}[+1]`, "at most 2000 characters"],
	])("%# is rejected with its position and cause", (marked, cause) => {
		const error = errorOf(marked.replace(/[[\]]/g, ""));
		const position = marked.indexOf("[");
		expect(error?.message).toContain(cause);
		expect(error?.span).toEqual({ position, length: marked.indexOf("]") - position - 1 });
	});

	it("is rejected if it filters without a leading input", () => {
		expect(errorOf("lowpass(x, 0.1)", [{ ...SLOW, rateHz: 0.9 }])?.message).toContain(
			"evenly sampled at 1 Hz",
		);
	});

	it("is rejected if its ticks alone overfill a window", () => {
		expect(errorOf("median(x, 2d) - mean(x, 1min)", [SLOW])?.message).toContain("more than 100000 samples");
	});

	it("fails only with a FormulaError inside the text, and otherwise gives finite or unknown results", async () => {
		const word = fc.constantFrom(..."x x u 0 2 .5 1e308 1s 40ms 9d pi unknown g".split(" "));
		const symbol = fc.constantFrom(..."+ - * / ^ < == != and or not ( ) , ; = . constructor".split(" "));
		const { tree } = fc.letrec<{ tree: string }>((tie) => ({
			tree: fc.oneof(
				{ depthSize: "small" },
				word,
				fc.tuple(tie("tree"), symbol, tie("tree")).map((parts) => parts.join(" ")),
				fc
					.tuple(fc.constantFrom(...FUNCTIONS.keys()), tie("tree"), fc.array(word, { maxLength: 3 }))
					.map(([name, first, rest]) => `${name}(${[first, ...rest].join(",")})`),
			),
		}));
		const soup = fc.array(fc.oneof(word, symbol, tree)).map((parts) => parts.join(" "));
		const inputs = [waveform([1, -2, 0, 1e308, 5], 50), { ...waveform([Number.NaN], 50), name: "u" }];
		const property = fc.property(fc.oneof(tree, soup, fc.string({ unit: "binary" })), (text) => {
			const error = errorOf(text, inputs);
			if (error === null) return evaluate(text, inputs).every(([, value]) => Math.abs(value) !== Infinity);
			const { length, position } = error.span!;
			return position >= 0 && length >= 0 && position + length <= text.length;
		});
		await fc.assert(property, { numRuns: Number(process.env.PROPERTY_RUNS ?? 500) });
	});
});

it.each([
	[[], "1 to 64 inputs"],
	[Array.from({ length: 65 }, (_, at) => ({ ...X, name: `x${at}` })), "1 to 64 inputs"],
	[[X, X], "already in use"],
	[[{ ...X, name: "a b" }], "not a valid name"],
	[[{ ...X, name: "unknown" }], "not a valid name"],
	[[{ ...X, maxGapS: 0 }], "maximum gap"],
	[[{ ...X, maxGapS: Number.NaN }], "maximum gap"],
	[[{ ...X, rateHz: Number.POSITIVE_INFINITY }], "sampling rate"],
])("rejects invalid inputs (%#)", (inputs, cause) => {
	expect(errorOf("1", inputs)).toMatchObject({ message: expect.stringContaining(cause), span: null });
});

it.each([0, Number.NaN, 1e12])("rejects results every %d ms", (everyMs) => {
	expect(errorOf("x", [X], everyMs)?.message).toContain("interval of the results");
});
