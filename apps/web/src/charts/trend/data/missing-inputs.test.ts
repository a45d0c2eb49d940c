import { expect, it } from "vitest";
import { missingInputsAt } from "./missing-inputs.ts";

it("names the inputs that have no value at a time", () => {
	const missing_inputs = [
		{ input: "t", from: 10, to: 30 },
		{ input: "rh", from: 20, to: 50 },
	];
	const found = [5, 15, 25, 50.5, 51].map((timeMs) => missingInputsAt({ missing_inputs }, timeMs));
	expect(found).toEqual([[], ["t"], ["t", "rh"], ["rh"], []]);
});
