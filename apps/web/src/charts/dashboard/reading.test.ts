import * as fc from "fast-check";
import { expect, it } from "vitest";
import { readingText } from "../trend/value-scale.ts";
import { colorOf, crossedLine, decimalsOf, filledPart, scaleOf, shownNumber } from "./reading.ts";
import { trendPaths } from "./trend-paths.ts";

const reading = (value: number, decimals = 1) => ({ value, decimals, unit: "" });
const LINES = [
	{ side: "above", value: 30 },
	{ side: "above", value: 35 },
	{ side: "below", value: 5 },
] as const;

it.each([
	[30.04, undefined],
	[30.05, 30],
	[36, 35],
	[4.96, undefined],
	[4.9, 5],
	[Number.NaN, undefined],
])("judges %d as it is shown", (value, line) => {
	expect(crossedLine(reading(value), LINES)?.value).toBe(line);
});

it("rounds as the text does", async () => {
	await fc.assert(
		fc.property(fc.integer({ min: -999_000, max: 999_000 }), fc.nat(3), (thousandths, decimals) => {
			const value = thousandths / 1_000;
			const text = readingText(value, decimals).replaceAll(",", "");
			expect(shownNumber(reading(value, decimals)) + 0).toBe(Number(text));
		}),
	);
});

it("is grey when overdue, even beyond a line", () => {
	expect(colorOf(reading(40), LINES, "--s2")).toBe("var(--crit)");
	expect(colorOf({ ...reading(40), isOverdue: true }, LINES, "--s2")).toBe("var(--stale)");
});

it.each([
	[[417, 418], 0],
	[[21.4372, 25.1], 1],
	[[21, 21.5], 1],
	[[0.004213, 0.0051], 5],
	[[1013.25, 1013.75], 1],
	[[Number.NaN, null], 0],
])("gives %j %d decimals", (values, decimals) => {
	expect(decimalsOf(values)).toBe(decimals);
});

it("prefers the lane's limits, then the usual range, then round numbers", () => {
	expect(scaleOf(10, 20, [99], [0, 40])).toEqual([10, 20]);
	expect(scaleOf(null, null, [21], [0, 40])).toEqual([0, 40]);
	expect(scaleOf(null, null, [21, 73], [0, 40])).toEqual([0, 80]);
	expect(scaleOf(null, null, [228, 232])).toEqual([228, 232]);
	expect(scaleOf(10, null, [21], [0, 40])).toEqual([10, 40]);
});

it("always has a scale that keeps a given limit, and a fill within it", async () => {
	const number = fc.integer({ min: -1e6, max: 1e6 }).map((value) => value / 100);
	await fc.assert(
		fc.property(fc.option(number), fc.option(number), fc.array(number), (low, high, values) => {
			const scale = scaleOf(low, high, values);
			expect(scale[0]).toBeLessThan(scale[1]);
			if (low !== null) expect(scale[0]).toBe(low);
			else if (high !== null) expect(scale[1]).toBe(high);
			const [from, to] = filledPart(reading(values[0] ?? 0), scale)!;
			expect(from >= 0 && from <= to && to <= 1).toBe(true);
		}),
	);
});

it("breaks a trend and its area at a gap", () => {
	expect(trendPaths({ fromMs: 0, toMs: 10, x: [0, 2, 3, 10], y: [0, 4, null, 2] }, 1)).toEqual({
		line: "M0.0,80.0L200.0,6.0h0M1000.0,43.0h0",
		area: "M0.0,80.0L200.0,6.0h0V100H0.0ZM1000.0,43.0h0V100H1000.0Z",
	});
});
