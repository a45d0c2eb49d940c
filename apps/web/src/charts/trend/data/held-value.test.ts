import * as fc from "fast-check";
import { expect, it } from "vitest";
import { nearestSample, stepSample } from "../nearest-sample.ts";
import { outagesOf } from "./held-value.ts";
import { shifted } from "./live-segment.ts";
import { trendData } from "./trend-data.ts";
import type { TrendSegment } from "./trend-segment.ts";

function held(times: number[], more: Partial<TrendSegment> = {}): TrendSegment {
	const { length } = times;
	const samples = {
		length,
		samples: length,
		time: (index: number) => times[index]!,
		value: (index: number) => index,
	};
	return { ...samples, stride: 1, breakMs: 300, gaps: [], decimated: false, heldUntilMs: 1_000, ...more };
}
const draw = (segment: TrendSegment, fromMs: number, toMs: number) =>
	trendData([segment], { fromMs, toMs, pixelMs: 1, stride: 1 });

it("draws corners, and a value in a window without samples", () => {
	expect(draw(held([0, 100]), 0, 150)).toMatchObject({ x: [0, 100, 100, 150], ys: [[0, 0, 1, 1]] });
	expect(draw(shifted(held([900]), 5_000), 5_950, 7_000)).toMatchObject({ x: [5_900, 6_000], ys: [[0, 0]] });
});

it("draws the value that the cursor reads, also around outages", async () => {
	const tens = fc.integer({ min: 0, max: 99 }).map((ten) => 10 * ten);
	await fc.assert(
		fc.property(fc.uniqueArray(tens, { minLength: 1 }), tens, (times, from) => {
			times.sort((a, b) => a - b);
			const to = Math.min(from + 50, ...times.filter((time) => time > from));
			const segment = held(times, { gaps: [{ from, to }] });
			const {
				x,
				ys: [y],
			} = draw(segment, 0, 1_200);
			expect(x).toEqual(x.toSorted((a, b) => a - b));
			for (let time = 3; time < 1_200; time += 10) {
				const index = x.findLastIndex((each) => each <= time);
				const drawn = y![index] === y![index + 1] ? y![index] : null;
				expect(nearestSample([segment], time)?.values[0] ?? null).toBe(drawn ?? null);
			}
		}),
	);
});

it("steps through samples at 48 kHz", () => {
	const times = [0, 1, 2].map((index) => 1.8e12 + index / 48);
	expect([-1, 1].map((direction) => stepSample([held(times)], times[1]!, direction))).toEqual([
		times[0],
		times[2],
	]);
});

it.each([
	["sensor offline", "Hub", [0, 90_000], [{ from: 10_000, to: 60_000 }]],
	["sensor offline", "MQTT", [0, 90_000], []],
	["server not running", "Hub", [0, 30_000, 58_000], []],
	["not shared", "MQTT", [0, 90_000], [{ from: 10_000, to: 90_000 }]],
])(
	"applies the outage %s of a device named %s with the samples %j",
	(reason, connector_name, dt, expected) => {
		const response = { t0: 0, dt, to: 99_000, outages: [{ from: 10_000, to: 60_000, reason }] };
		expect(outagesOf(response, { status: "online", connector_name })).toMatchObject(expected);
	},
);
