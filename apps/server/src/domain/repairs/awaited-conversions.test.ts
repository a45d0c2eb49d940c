import * as fc from "fast-check";
import { expect, it } from "vitest";
import {
	type AwaitedConversion,
	afterChange,
	afterConversion,
	afterUndo,
	isEmpty,
} from "./awaited-conversions.ts";

it("awaits a conversion that gives its samples the present scale, after any changes and undos (property)", async () => {
	const step = fc.constantFrom("sample", "convert", "undo", 1, 2, 4);
	const property = fc.property(fc.array(step, { maxLength: 30, size: "max" }), (steps) => {
		// The device always sends 1, and a sample's index is its time.
		let values = [1];
		let factor = 1;
		let awaited: AwaitedConversion | undefined;
		const applied: AwaitedConversion[] = [];
		const converted = (offer: AwaitedConversion, by = offer.factor): number[] =>
			values.map((value, time) => (time >= (offer.fromMs ?? 0) && time <= offer.toMs ? value * by : value));
		for (const step of steps) {
			if (step === "sample") values.push(factor);
			else if (typeof step === "number") {
				awaited = afterChange(awaited, { factor: step / factor, offset: 0 }, values.length - 1);
				factor = step;
			} else if (step === "convert" && awaited !== undefined && !isEmpty(awaited)) {
				values = converted(awaited);
				applied.push(awaited);
				awaited = afterConversion(awaited);
			} else if (step === "undo" && applied.length > 0) {
				const offer = applied.pop()!;
				values = converted(offer, 1 / offer.factor);
				awaited = afterUndo(awaited, offer, offer.toMs);
			}
			const known = awaited === undefined ? values : converted(awaited).slice(awaited.fromMs ?? 0);
			expect(new Set(known)).toEqual(new Set([factor]));
		}
	});
	await fc.assert(property, { numRuns: 500 });
});
