import { HOUR_MS } from "@sensocto/protocol";
import { HISTORY } from "../history-limits.ts";
import type { StoredChunk } from "./chunk-query.ts";
import type { RangeSink } from "./range-sink.ts";
import type { SeriesChunks } from "./series-chunks.ts";
import type { TimeRange } from "./stored-hours.ts";

/** Ranges up to this duration are always read in full, regardless of their chunk count. In ms. */
const FULL_READ_MS = 24 * HOUR_MS;

/** Number of chunks that {@link readSampled} reads from one part of a range. */
const SLICES = 1_000;

/** Finds the parts of a range that have too many chunks for one response because maintenance has not processed them yet. */
export async function findTooLong(
	chunks: SeriesChunks,
	parts: readonly TimeRange[],
): Promise<ReadonlySet<TimeRange>> {
	const tooLong = new Set<TimeRange>();
	if (parts.reduce((ms, { from, to }) => ms + to - from, 0) <= FULL_READ_MS) return tooLong;
	let left: number = HISTORY.readChunks;
	for (const part of parts) {
		// Maintenance cannot reduce an hour to less than one chunk.
		const limit = left + chunks.hours.within(part).length;
		const count = await chunks.count(part, limit);
		if (count > limit) tooLong.add(part);
		else left = Math.min(left, limit - count);
	}
	return tooLong;
}

/**
 * Samples a part by reading one chunk from each of many slices. This gives a curve quickly, but peaks may be missing.
 *
 * Only full hours without samples are reported as gaps.
 */
export async function readSampled<V>(
	chunks: SeriesChunks,
	part: TimeRange,
	sink: RangeSink<V>,
	{ stride, valuesOf }: { stride: number; valuesOf: (chunk: StoredChunk) => V | undefined },
): Promise<void> {
	sink.isPartial = true;
	for (const { hour } of chunks.hours.within(part))
		sink.gaps.seeSummary(Math.max(part.from, hour), Math.min(part.to, hour + HOUR_MS));
	await chunks.some(part, SLICES, (chunk) => {
		const values = valuesOf(chunk);
		if (values === undefined) return;
		for (const [index, ms] of chunk.dt.entries()) {
			const t = chunk.t0 + ms;
			if (t > part.to) break;
			sink.samples += 1;
			sink.point(t, values, index * stride);
		}
	});
}
