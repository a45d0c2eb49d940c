import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodePrecedence } from "../edit-layers.ts";
import { SampleMerger, type TimedValues } from "./sample-merger.ts";

const stream = (seq: number) => decodePrecedence(seq, false);

const chunks = fc.array(
	fc.record({
		t0: fc.integer({ min: 0, max: 300 }),
		dt: fc.array(fc.integer({ min: 0, max: 60 }), { minLength: 1, maxLength: 12 }),
	}),
	{ maxLength: 20 },
);

describe("SampleMerger", () => {
	it("emits each timestamp once, in order, with the last value written", async () => {
		await fc.assert(
			fc.property(chunks, (written) => {
				let value = 0;
				const stored: TimedValues<number[]>[] = written.map(({ t0, dt }, seq) => {
					// The first sample of a chunk is at t0, and no later sample is before it.
					const times = Int32Array.from([0, ...dt]);
					return { t0, dt: times, ...stream(seq), values: Array.from(times, () => value++) };
				});
				const expected = new Map<number, number>();
				for (const { t0, dt, values } of stored)
					dt.forEach((ms, index) => void expected.set(t0 + ms, values[index]!));
				const merged: [number, number][] = [];
				const merger = new SampleMerger<number[]>(1, (t, values, at) => merged.push([t, values[at]!]));
				for (const chunk of stored.toSorted((a, b) => a.t0 - b.t0)) merger.add(chunk);
				merger.finish();
				expect(merged).toEqual([...expected].sort(([a], [b]) => a - b));
			}),
		);
	});

	it("keeps an edited sample at its time, and each later value once at the next free fraction", () => {
		const merge = (...samples: [seq: number, fractions: number, value: number][]) => {
			const merged: number[][] = [];
			const merger = new SampleMerger<number[]>(1, (t, values, at) => merged.push([t * 1_024, values[at]!]));
			for (const [seq, fractions, value] of samples)
				merger.add({ t0: 0, dt: Float64Array.of(fractions / 1_024), ...stream(seq), values: [value] });
			merger.finish();
			return merged.join(" ");
		};
		expect(merge([9, 0, 3], [-7, 0, 2], [-5, 0, 1])).toBe("0,1 1,2 2,3");
		expect(merge([-5, 0, 1], [8, 0, 2], [9, 0, 3])).toBe("0,1 1,3");
		expect(merge([-5, 0, 1], [9, 0, 1])).toBe("0,1");
		// An earlier merge has displaced the sample with the value 2.
		expect(merge([-5, 0, 1], [8, 1, 2], [9, 0, 2])).toBe("0,1 1,2");
		expect(merge([-5, 0, 1], [8, 1, 2], [9, 0, 3])).toBe("0,1 1,2 2,3");
	});

	it("lets a point replace edited samples and those of another clock, and counts the changed values", () => {
		const merged: number[][] = [];
		const merger = new SampleMerger<number[]>(1, (t, values, at) => merged.push([t, values[at]!]));
		const dt = Int32Array.of(0, 1_000);
		merger.add({ t0: 0, dt, ...stream(-5), values: [1, 2] });
		merger.add({ t0: 0, dt, ...stream(8), offsetMs: -3_600_000, values: [3, 4] });
		merger.add({ t0: 0, dt, ...decodePrecedence(9, true), offsetMs: 0, values: [1, 5] });
		merger.finish();
		expect([merged.join(" "), merger.replaced]).toEqual(["0,1 1000,5", 3]);
	});

	it("merges a long run of overlapping chunks in parts", () => {
		const merged: [number, number][] = [];
		const merger = new SampleMerger<number[]>(1, (t, values, at) => merged.push([t, values[at]!]));
		const dt = Int32Array.from({ length: 1_000 }, (_, ms) => ms);
		// Every second chunk was written later, and replaces half of each neighbour.
		for (let n = 0; n <= 100; n++)
			merger.add({ t0: 500 * n, dt, ...stream(n % 2), values: Array(1_000).fill(n) });
		expect(merged.length).toBeGreaterThan(40_000);
		merger.finish();
		const winnerAt = (t: number) => (t < 500 ? 0 : t >= 50_500 ? 100 : 2 * Math.floor((t - 500) / 1_000) + 1);
		expect(merged).toEqual(Array.from({ length: 51_000 }, (_, t) => [t, winnerAt(t)]));
	});

	it("distinguishes vectors with the same timestamp by any component", () => {
		const merged: number[][] = [];
		const merger = new SampleMerger<number[]>(2, (t, values, at) =>
			merged.push([t, ...values.slice(at, at + 2)]),
		);
		const dt = Int32Array.of(0, 1_000);
		merger.add({ t0: 0, dt, ...stream(1), offsetMs: -3_600_000, values: [1, 2, 5, 6] });
		merger.add({ t0: 0, dt, ...stream(2), offsetMs: 4, values: [1, 3, 5, 6] });
		merger.finish();
		expect(merged).toEqual([
			[0, 1, 2],
			[1 / 1_024, 1, 3],
			[1_000, 5, 6],
		]);
	});

	it("keeps both samples if the device's clock repeats a timestamp, but drops resent samples", () => {
		const merged: [number, number][] = [];
		const merger = new SampleMerger<number[]>(1, (t, values, at) => merged.push([t, values[at]!]));
		const dt = Int32Array.of(0, 1_000, 2_000);
		merger.add({ t0: 0, dt, ...stream(1), offsetMs: -3_600_000, values: [1, 2, 3] });
		merger.add({ t0: 0, dt, ...stream(2), offsetMs: 4, values: [11, 2, 13] });
		merger.add({ t0: 0, dt, ...stream(3), offsetMs: 9, values: [11, 2, 14] });
		merger.finish();
		const hair = 1 / 1_024;
		expect(merged).toEqual([
			[0, 1],
			[hair, 11],
			[1_000, 2],
			[2_000, 3],
			[2_000 + hair, 14],
		]);
	});
});
