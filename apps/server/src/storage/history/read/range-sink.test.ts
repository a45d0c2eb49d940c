import * as fc from "fast-check";
import { expect, it } from "vitest";
import { LastCollector, MinMaxCollector, type PointRange } from "./point-collector.ts";
import { RangeSink } from "./range-sink.ts";

const START = 1_700_000_000_000;
const GAP_MS = 12;

const step = fc.constantFrom(1 / 1_024, 1, 4, 4, 4, GAP_MS, GAP_MS + 0.5, 200);
const value = fc.constantFrom(0, -0, 1, 2, -1, Number.NaN, Number.NaN, Number.POSITIVE_INFINITY);
const chunk = fc.array(fc.tuple(step, value, value), { minLength: 1, maxLength: 40, size: "max" });

it("returns the same result for whole chunks as for their single samples", async () => {
	const kinds = fc.constantFrom("scalar", "decimated", "vector");
	const maxPoints = fc.integer({ min: 2, max: 60 });
	await fc.assert(
		fc.property(fc.array(chunk, { minLength: 1 }), kinds, maxPoints, (given, kind, maxPoints) => {
			const stride = kind === "vector" ? 2 : 1;
			let time = START;
			const chunks = given.map((samples) => {
				const times = samples.map(([stepMs]) => (time += stepMs));
				const t0 = Math.floor(times[0]!);
				const values = samples.flatMap(([, ...fields]) => fields.slice(0, stride));
				return { t0, values, dt: Float64Array.from(times, (t) => t - t0) };
			});
			const range: PointRange = { from: START, to: Math.floor(time), maxPoints };
			const createSink = (): RangeSink<number[]> =>
				new RangeSink<number[]>(
					GAP_MS,
					stride === 1 ? new MinMaxCollector(range, kind === "decimated") : new LastCollector(range, stride),
				);
			const byChunk = createSink();
			const bySample = createSink();
			for (const { dt, t0, values } of chunks) {
				byChunk.chunk(t0, dt, values);
				for (const [index, ms] of dt.entries()) bySample.sample(t0 + ms, values, index * stride);
			}
			expect(byChunk.result()).toEqual(bySample.result());
		}),
	);
});
