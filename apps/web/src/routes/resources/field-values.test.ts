import { expect, it } from "vitest";
import { fieldValue, inputsOf } from "./field-values.ts";

it("splits a list only at commas, and drops empty and repeated items", () => {
	expect(fieldValue({ type: "array" }, "ecg, heart rate,, ecg ")).toEqual(["ecg", "heart rate"]);
});

it("converts a list of objects to inputs and back, with a decimal comma", () => {
	const properties = { id: { type: "string" }, max: { anyOf: [{ type: "number" }, { type: "null" }] } };
	const list = { type: "array", items: { type: "object", properties } };
	const stored = [
		{ id: "a", max: 0 },
		{ id: "b", max: null },
	];
	expect(fieldValue(list, inputsOf({ list }, { list: stored }).list!)).toEqual(stored);
	expect(fieldValue(list, [{ id: "a", max: "-1,5" }])).toEqual([{ id: "a", max: -1.5 }]);
	expect(fieldValue(list, [{ id: "a", max: "high" }])).toEqual([{ id: "a", max: "high" }]);
});
