import * as fc from "fast-check";
import { expect, it } from "vitest";
import { partitionPoint } from "./partition-point.ts";

it("finds the first index that fails, and tests none outside the range", async () => {
	await fc.assert(
		fc.property(fc.nat(20), fc.nat(20), fc.nat(20), (start, passing, failing) => {
			const end = start + passing + failing;
			const passes = (index) => {
				expect(index >= start && index < end).toBe(true);
				return index < start + passing;
			};
			expect(partitionPoint(end, passes, start)).toBe(start + passing);
		}),
	);
});
