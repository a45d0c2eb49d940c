import { withSeed } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { Work } from "../../infrastructure/heavy-work.ts";
import type { Samples } from "./known-samples.ts";
import { spectrogramOf } from "./range-spectrogram.ts";

/** Returns a tone of 12.5 Hz and a power of 2, sampled at 100 Hz unless `timeOf` differs. */
function tone(count: number, timeOf = (index: number) => 10 * index): Samples {
	const times = Float64Array.from({ length: count }, (_, index) => timeOf(index));
	return { times, values: times.map((_, index) => 2 * Math.sin((Math.PI * index) / 4)) };
}

function inSlices({ times, values }: Samples, size: number, segment?: number) {
	const slices = Array.from({ length: Math.ceil(times.length / size) }, (_, index) => ({
		times: times.subarray(index * size, (index + 1) * size),
		values: values.subarray(index * size, (index + 1) * size),
	}));
	return Work.run("ann", undefined, (work) =>
		spectrogramOf({ slices, count: times.length, declaredHz: 100 }, segment, work),
	);
}

it("does not depend on where the slices end", () =>
	withSeed(async (rng) => {
		const gapAt = rng.int(2_000, 18_000);
		const samples = tone(20_000, (index) => 10 * index + (index < gapAt ? 0 : 5_000));
		samples.values.set(samples.values.map(() => rng.int(-99, 99)));
		const whole = await inSlices(samples, 20_000, 64);
		expect(whole.spectrogram!.columns.length).toBeGreaterThan(600);
		for (const size of [gapAt, 5_000]) {
			const sliced = await inSlices(samples, size, 64);
			expect(sliced.spectrogram!.columns.slice(0, 600)).toEqual(whole.spectrogram!.columns.slice(0, 600));
		}
	}));

it("averages a long range into a bounded number of columns, which leave an outage free", async () => {
	const outageMs = 3_600_000;
	const samples = tone(1_200_000, (index) => 10 * index + (index < 700_001 ? 0 : outageMs));
	const { averaged, columns, step_hz } = (await inSlices(samples, 240_000)).spectrogram!;
	expect(averaged).toBe(13);
	expect(columns).toHaveLength(362);
	expect(Math.max(...columns.map(({ from, to }) => to - from))).toBe(13 * 2_560);
	for (const { density } of columns) expect(density[12.5 / step_hz]! * step_hz).toBeCloseTo(4 / 3, 4);
});

it("leaves out the slices that have another rate", async () => {
	const samples = tone(15_000, (index) => 10 * index + 10 * Math.min(5_000, Math.max(0, index - 5_000)));
	const { columns } = (await inSlices(samples, 5_000, 64)).spectrogram!;
	expect(columns.filter(({ from }) => from > 50_000 && from < 150_000)).toEqual([]);
	expect(columns.at(-1)!.to).toBeGreaterThan(199_000);
});
