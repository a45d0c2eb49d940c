import { describe, expect, it } from "vitest";
import type { TrendSegment } from "./data/trend-segment.ts";
import { nearestSample, stepSample } from "./nearest-sample.ts";

function segment(times: number[], gaps = [] as TrendSegment["gaps"]): TrendSegment {
	return {
		length: times.length,
		stride: 1,
		breakMs: 30,
		gaps,
		decimated: false,
		samples: times.length,
		time: (index) => times[index] ?? Number.NaN,
		value: (index) => (times[index] ?? Number.NaN) * 2,
	};
}

describe("nearestSample", () => {
	it("returns undefined far from any sample", () => {
		expect(nearestSample([segment([0, 10, 200])], 100)).toBeUndefined();
	});

	it("returns undefined inside a known gap", () => {
		expect(nearestSample([segment([0, 10, 20], [{ from: 10, to: 20 }])], 15)).toBeUndefined();
	});

	it("returns the nearest sample across segments", () => {
		const segments = [segment([0, 10]), segment([20, 30])];
		expect(nearestSample(segments, 14)).toEqual({ timeMs: 10, values: [20], isExact: true });
		expect(nearestSample(segments, 16)).toEqual({ timeMs: 20, values: [40], isExact: true });
	});
});

describe("stepSample", () => {
	it("steps through samples across segments and stops at the ends", () => {
		const segments = [segment([0, 10]), segment([20, 30])];
		expect(stepSample(segments, 10, 1)).toBe(20);
		expect(stepSample(segments, 20, -1)).toBe(10);
		expect(stepSample(segments, 30, 1)).toBeUndefined();
		expect(stepSample(segments, 0, -1)).toBeUndefined();
	});
});
