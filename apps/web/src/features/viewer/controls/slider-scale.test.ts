import { readCommandValue } from "@sensocto/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { type NumberControl, valueAt } from "./slider-scale.ts";

it("gives round values, and reaches a maximum that is not on a step", () => {
	expect(valueAt({ kind: "number", min: -0.3, max: 0.3, step: 0.1 }, 0.5)).toBe(0);
	expect(valueAt({ kind: "number", min: 0, max: 255 }, 0.501)).toBe(128);
	expect(
		[0.97, 0.995].map((share) => valueAt({ kind: "number", min: 0, max: 254, step: 10 }, share)),
	).toEqual([250, 254]);
});

it("gives only values that the server accepts, and both ends", async () => {
	const hundredths = (min: number) => fc.integer({ min, max: 1e7 }).map((count) => count / 100);
	const step = fc.option(hundredths(1), { nil: undefined });
	const share = fc.double({ min: -1, max: 2, noNaN: true });
	const property = fc.property(hundredths(-1e7), hundredths(1), step, share, (min, span, step, at) => {
		const control: NumberControl = {
			kind: "number",
			min,
			max: min + span + (step ?? 0),
			...(step && { step }),
		};
		expect(readCommandValue(control, valueAt(control, at))).toBeDefined();
		expect([valueAt(control, 0), valueAt(control, 1)]).toEqual([min, control.max]);
	});
	await fc.assert(property);
});
