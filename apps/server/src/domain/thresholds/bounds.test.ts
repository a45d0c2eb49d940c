import { crossedSide } from "@sensocto/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { defaultMargin, isPossible } from "./bounds.ts";

const bounds = { above: 120, below: 50, margin: 2 };
const UPPER = { side: "above", value: 120 } as const;

it("starts an alarm at the limit and ends it one margin inside the limit", () => {
	expect(crossedSide(bounds, 120)).toBeNull();
	expect(crossedSide(bounds, 120.1)).toBe("above");
	expect(crossedSide(bounds, 118.5, UPPER)).toBe("above");
	expect(crossedSide(bounds, 118, UPPER)).toBeNull();
	expect(crossedSide(bounds, 51.9, UPPER)).toBeNull();
	expect(crossedSide(bounds, 51.9, { side: "below", value: 50 })).toBe("below");
});

it("raises only one alarm for noise smaller than the margin", async () => {
	await fc.assert(
		fc.property(fc.array(fc.double({ min: -1, max: 1, noNaN: true }), { maxLength: 200 }), (noise) => {
			let beyond = false;
			let begins = 0;
			for (const step of noise) {
				const next: boolean = crossedSide(bounds, 120 + step * 0.99, beyond ? UPPER : null) !== null;
				if (next && !beyond) begins++;
				beyond = next;
			}
			expect(begins).toBeLessThanOrEqual(1);
		}),
	);
});

it("detects limits that are too close together", () => {
	expect(isPossible(bounds)).toBe(true);
	expect(isPossible({ above: 50, below: 50, margin: 0 })).toBe(false);
	expect(isPossible({ above: 53, below: 50, margin: 2 })).toBe(false);
	expect(defaultMargin({ above: 100, below: null })).toBe(2);
});

it.each([
	[36.5, 37.5, 0.1],
	[1000, 1030, 3],
	[50, 120, 1],
])("leaves room between %d and %d", (below, above, margin) => {
	expect(defaultMargin({ above, below })).toBeCloseTo(margin);
	expect(isPossible({ above, below, margin })).toBe(true);
});
