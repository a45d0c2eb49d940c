import { FAULT_CODES } from "@sensocto/formulas";
import { cleanEeg } from "@sensocto/protocol";
import { expect, it } from "vitest";
import type { TrendSegment } from "../../../charts/trend/data/trend-segment.ts";
import { faultMarks, removedCodes } from "./fault-marks.ts";

const { flat, hum50, hum60 } = FAULT_CODES;

/** Returns a segment with one result per second. */
const segmentOf = (codes: readonly number[], startMs = 0): TrendSegment => ({
	length: codes.length,
	samples: codes.length,
	stride: 1,
	breakMs: 3_000,
	gaps: [],
	decimated: false,
	time: (index) => startMs + 1_000 * index,
	value: (index) => codes[index]!,
});

it("marks the seconds that were judged, across segments and within the window", () => {
	const segments = [
		segmentOf([hum50, hum50, 0, Number.NaN, flat]),
		segmentOf([flat, 0, 0, flat, flat], 5_000),
	];
	expect(faultMarks(segments, { fromMs: 500, toMs: 7_500 }, 0, [])).toEqual({
		codes: new Set([hum50, flat]),
		ranges: [
			{ fromMs: 500, toMs: 1_000 },
			{ fromMs: 3_000, toMs: 5_000 },
			{ fromMs: 7_000, toMs: 7_500 },
		],
	});
});

it("joins the maxima of a decimated response, and gives removed hum no range", () => {
	const segments = [segmentOf([0, flat, 0, hum60, 0, flat, 0, hum50])];
	expect(faultMarks(segments, { fromMs: 0, toMs: 9_000 }, 1_000, [hum50])).toEqual({
		codes: new Set([flat, hum60, hum50]),
		ranges: [{ fromMs: 0, toMs: 5_000 }],
	});
});

it.each([
	[cleanEeg(250), [hum50, hum60]],
	["notch(x, 60)", [hum60]],
	["bandpass(x, 8, 13)", [hum50, hum60]],
	["lowpass(x, 40)", []],
	["notch(x, 500)", []],
	[null, []],
])("knows which hum %s removes", (filter, codes) => {
	expect(removedCodes(filter, 250)).toEqual(codes);
});
