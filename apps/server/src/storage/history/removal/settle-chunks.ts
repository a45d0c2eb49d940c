import { getOrInsert } from "../../../infrastructure/get-or-insert.ts";
import { type HourChunk, inSlices } from "../hours/hour-chunks.ts";
import { isResolved, strideOf } from "../hours/merge-chunks.ts";
import { SampleMerger, type SampleVisitor } from "../read/sample-merger.ts";

/** The samples of a chunk that remain: their times in ms, and their start indexes in its values. */
interface Remaining {
	readonly times: number[];
	readonly starts: number[];
}

/** The result of {@link settled}. */
export interface Settled {
	/** The given array itself if nothing has changed. */
	readonly chunks: readonly HourChunk[];
	/** Number of samples that later ones have replaced with other values. */
	readonly replaced: number;
}

/**
 * Returns chunks with the samples that a reader gets, at the times at which it gets them: replaced samples are left out,
 * and displaced ones have their own time. Each sample stays in its chunk.
 *
 * @param chunks in order of `t0`
 * @param others chunks that can replace or displace those samples, and are not returned
 */
export async function settled(
	chunks: readonly HourChunk[],
	others: readonly HourChunk[] = [],
): Promise<Settled> {
	const all = [...chunks, ...others];
	all.sort((a, b) => a.t0 - b.t0);
	if (isResolved(all)) return { chunks, replaced: 0 };
	let replaced = 0;
	const remaining = new Map<unknown, Remaining>();
	const keep: SampleVisitor<ArrayLike<unknown>> = (t, values, at) => {
		const { starts, times } = getOrInsert(remaining, values, () => ({ times: [], starts: [] }));
		times.push(t);
		starts.push(at);
	};
	for (const alike of Map.groupBy(all, (chunk) => (chunk.numbers ? strideOf(chunk) : "json")).values()) {
		const merger = new SampleMerger(strideOf(alike[0]!), keep);
		merger.onRepeat = keep;
		await inSlices(alike, (chunk) => merger.add({ ...chunk, values: valuesOf(chunk) }));
		merger.finish();
		replaced += merger.replaced;
	}
	const result: HourChunk[] = [];
	await inSlices(chunks, (chunk) => {
		const own = remaining.get(valuesOf(chunk));
		if (own !== undefined) result.push(reduced(chunk, own));
	});
	const isSame = result.length === chunks.length && result.every((chunk, index) => chunk === chunks[index]);
	return { chunks: isSame ? chunks : result, replaced };
}

function valuesOf({ numbers, values }: HourChunk): ArrayLike<unknown> {
	return numbers ?? values!;
}

/** Returns a chunk with only the remaining samples. It has the `t0` with which `storePieces` stores it. */
function reduced(chunk: HourChunk, { starts, times }: Remaining): HourChunk {
	const { dt, numbers, values } = chunk;
	const stride = strideOf(chunk);
	const isKept = (t: number, index: number): boolean =>
		t === chunk.t0 + dt[index]! && starts[index] === index * stride;
	if (times.length === dt.length && times.every(isKept)) return chunk;
	const t0 = Math.floor(times[0]!);
	const offsets = times.map((t) => t - t0);
	return {
		...chunk,
		t0,
		dt: offsets.every(Number.isInteger) ? Int32Array.from(offsets) : Float64Array.from(offsets),
		numbers: numbers && Float64Array.from(starts.flatMap((at) => [...numbers.subarray(at, at + stride)])),
		values: values && starts.map((at) => values[at]),
	};
}
