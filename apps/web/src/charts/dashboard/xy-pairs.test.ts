import { expect, it } from "vitest";
import type { TrendSegment } from "../trend/data/trend-segment.ts";
import { type PairSource, xyPairs } from "./xy-pairs.ts";

/** Returns a signal whose value is its time multiplied by `factor`. */
function source(
	times: number[],
	intervalMs: number,
	factor: number,
	more: Partial<TrendSegment> = {},
): PairSource {
	const segment: TrendSegment = {
		length: times.length,
		samples: times.length,
		stride: 1,
		breakMs: 3 * intervalMs,
		gaps: [],
		decimated: false,
		time: (index) => times[index]!,
		value: (index) => factor * times[index]!,
		...more,
	};
	return { segments: [segment], component: 0, intervalMs };
}

const WINDOW = { fromMs: 0, toMs: 100 };

it("pairs each sample of the faster signal in the window with the nearest of the other", () => {
	expect(xyPairs([source([1, 11], 10, 1), source([-4, 0, 4, 8, 104], 4, 10)], WINDOW)).toEqual([
		[1, 0],
		[1, 40],
		[11, 80],
	]);
});

it("has no pair in a gap, or with an extreme of another time", () => {
	const x = source([0, 50, 100], 1, 1);
	expect(xyPairs([x, source([0, 100], 10, 1, { gaps: [{ from: 0, to: 100 }] })], WINDOW)).toHaveLength(2);
	expect(xyPairs([x, source([30, 100], 2, 1, { decimated: true, breakMs: 99 })], WINDOW)).toEqual([
		[100, 100],
	]);
});

it("does not pair a sample with the extreme of the next one", () => {
	const [x, y] = [
		[10, 50],
		[20, 50],
	].map((times) => source(times, 10, 1, { decimated: true }));
	expect(xyPairs([x!, y!], WINDOW)).toEqual([[50, 50]]);
});
