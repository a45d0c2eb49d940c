import { expect, it } from "vitest";
import { inputNamesOf } from "./input-names.ts";

it.each([
	["", []],
	["b - a + b", ["b", "a"]],
	["d = inside - outside; mean(d, 1h)", ["inside", "outside"]],
	["lowpass(x, 2, order = 4) * order", ["x", "order"]],
	["if(door == on and not tür, pi, unknown)", ["door", "tür"]],
	["mean(mean, 5min", ["mean"]],
	["x $ 3weeks + 1e3 * y", ["x", "y"]],
])("finds the inputs of %j", (expression, names) => {
	expect(inputNamesOf(expression)).toEqual(names);
});
