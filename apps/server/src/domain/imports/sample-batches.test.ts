import { expect, it } from "vitest";
import { appendBatch, type SampleBatch, SampleBatcher } from "./sample-batches.ts";

/** Sends samples through batches. Returns the batches and what their series have received. */
async function carry(samples: [number, number, never][]) {
	const batches: SampleBatch[] = [];
	const batcher = new SampleBatcher((batch) => batches.push(batch));
	for (const sample of samples) batcher.append(...sample);
	batcher.flush();
	const received: unknown[] = [];
	const handles = [0, 1, 2].map((series) => ({
		append: (time, sample) => void received.push([series, time, sample]),
	}));
	for (const batch of batches) await appendBatch(batch, handles);
	return { batches, received };
}

it("carries numbers, vectors and structured values across batches, in order", async () => {
	const kinds = [-0, Number.NaN, 0.1, Float64Array.of(1, Number.NaN, 3), null, "7", { a: [1] }];
	const samples = Array.from({ length: 40_000 }, (_, n) => [n % 3, 1.7e12 + n / 1_024, kinds[n % 7]]);
	const { batches, received } = await carry(samples);
	expect(batches).toHaveLength(2);
	expect(received).toEqual(samples);
});

it("sends fewer samples per batch if they are large", async () => {
	for (const large of ["a".repeat(100_000), new Float64Array(12_000)]) {
		const { batches } = await carry(Array.from({ length: 7 }, (_, n) => [0, n, large]));
		expect(batches.map(({ times }) => times.length)).toEqual([3, 3, 1]);
	}
});
