import { describe, expect, it } from "vitest";
import { joinSegments } from "./join-segments.ts";
import { trendData } from "./trend-data.ts";
import type { TrendSegment } from "./trend-segment.ts";

function segment(times: number[]): TrendSegment {
	return {
		length: times.length,
		stride: 1,
		breakMs: 30,
		gaps: [],
		decimated: false,
		samples: times.length,
		time: (index) => times[index] ?? Number.NaN,
		value: (index) => times[index] ?? Number.NaN,
	};
}

const loaded = (times: number[], fromMs: number, toMs: number) => ({ segment: segment(times), fromMs, toMs });
const live = loaded([100, 110, 120], 100, Number.POSITIVE_INFINITY);
const draw = (...all: ReturnType<typeof loaded>[]) =>
	trendData(joinSegments(all), { fromMs: 0, toMs: 120, pixelMs: 1, stride: 1 });

describe("joinSegments", () => {
	it("draws an unloaded range neither as a line nor as a gap", () => {
		expect(draw(live, loaded([20, 30], 0, 35))).toMatchObject({
			ys: [[20, 30, null, 100, 110, 120]],
			gaps: [],
		});
	});

	it("shows a real gap once history is loaded up to the live samples", () => {
		expect(draw(live, loaded([20, 30], 0, 100)).gaps).toEqual([{ from: 30, to: 100 }]);
	});

	it("draws no sample twice where history and live samples overlap", () => {
		expect(draw(live, loaded([80, 90, 99.9995, 110], 0, 130)).x).toEqual([80, 90, 100, 110, 120]);
	});

	it("draws coarse points on both sides of fine ones", () => {
		const coarse = loaded([0, 25, 50, 75, 100], 0, 120);
		expect(draw(loaded([39, 45, 55, 61], 40, 60), coarse)).toMatchObject({
			x: [0, 25, 45, 55, 75, 100],
			gaps: [],
		});
	});
});
