import { expect, it } from "vitest";
import { fieldValue } from "./field-values.ts";

it("splits a list only at commas, and drops empty and repeated items", () => {
	expect(fieldValue({ type: "array" }, "ecg, heart rate,, ecg ")).toEqual(["ecg", "heart rate"]);
});
