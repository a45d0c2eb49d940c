import { expect, it } from "vitest";
import { Formula } from "../formula.ts";
import { evaluate, waveform } from "../testing/evaluate.ts";
import { inputNamesOf } from "./input-names.ts";

/** Returns the result for a = 20 and b = 68. */
function resultOf(expression: string, unitOfA: string | null, unitOfB: string | null): number {
	const evaluation = new Formula(expression, [
		{ name: "a", maxGapS: 60, unit: unitOfA },
		{ name: "b", maxGapS: 60, unit: unitOfB },
	]).start();
	evaluation.push("a", { times: Float64Array.of(0), values: Float64Array.of(20) });
	evaluation.push("b", { times: Float64Array.of(0), values: Float64Array.of(68) });
	const [block] = evaluation.advance(1);
	return block!.values[0]!;
}

it.each([
	["b[°C]", null, "°F", 20],
	["b [ celsius ] + a[K]", "degC", "fahrenheit", 313.15],
	["a[m/s]^2", "km/h", null, (20 / 3.6) ** 2],
	["a[kWh] + a", "Wh", null, 20.02],
	["a[furlong]", "furlong", null, 20],
	["a - b[unit of a]", "°C", "°F", 0],
	["a - b[unit of a]", null, null, -48],
])("converts the inputs of %s from %s and %s", (expression, unitOfA, unitOfB, result) => {
	expect(resultOf(expression, unitOfA, unitOfB)).toBeCloseTo(result, 9);
});

it.each([
	["a[°C]", null, null, '"a" has no unit'],
	["a[°C]", "hPa", null, '"a" is in hPa, which cannot be converted to °C'],
	["a[mW]", "furlong", null, "cannot be converted"],
	["b[unit of a]", null, "V", '"a" has no unit'],
	["b[unit of a]", "V", null, '"b" has no unit'],
	["b[unit of c]", "V", "V", '"c" is not an input'],
	["s = a; s[V]", "V", null, '"s" is not an input'],
	["a[ ]", "V", null, "A unit is missing"],
	["(a + b)[V]", "V", "V", "Expected an operator"],
	["a[V", "V", null, 'The character "[" is not allowed'],
])("rejects %s for %s and %s", (expression, unitOfA, unitOfB, message) => {
	expect(() => resultOf(expression, unitOfA, unitOfB)).toThrow(message);
});

it("requires nothing of a deleted input", () => {
	const inputs = [
		{ name: "a", maxGapS: 60, isDeleted: true },
		{ name: "b", maxGapS: 60, unit: "V" },
	];
	expect(() => new Formula("a[°C] + b[unit of a]", inputs)).not.toThrow();
});

it("takes no word of a unit for an input", () => {
	expect(inputNamesOf("a[km/h] - b[unit of a]")).toEqual(["a", "b"]);
});

it.each([
	["mean(x, 2s)", "°", [350, 20], 5],
	["mean(x, 2s)", "°", [-170, 160], 175],
	["mean(x, 2s)", "°", [1_000, 1_030], 1_015],
	["mean(x[°], 2s)", "rad", [(350 * Math.PI) / 180, (20 * Math.PI) / 180], 5],
])("takes the circular %s in %s of %j", (expression, unit, values, mean) => {
	expect(evaluate(expression, [{ ...waveform(values, 1), unit }]).at(-1)![1]).toBeCloseTo(mean, 6);
});
