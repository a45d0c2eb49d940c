import type pg from "pg";
import { type HourChunk, inSlices } from "../hours/hour-chunks.ts";
import { storePieces } from "../hours/split-chunks.ts";
import type { EditableRange } from "./editable-range.ts";
import type { RemovalRange } from "./move-samples.ts";

/** A range of values, inclusive at both ends. */
export interface ValueRange {
	readonly min: number;
	readonly max: number;
}

/** The number of samples that were changed, and the times of the first and the last. */
export interface ChangedSamples extends RemovalRange {
	readonly samples: number;
}

/** Moves the samples whose numbers are all within a range of values to a hidden series. */
export async function moveValuesOut(
	client: pg.ClientBase,
	range: EditableRange,
	hiddenSeriesId: number,
	values: ValueRange,
): Promise<ChangedSamples> {
	const moved = { samples: 0, fromMs: Number.POSITIVE_INFINITY, toMs: Number.NEGATIVE_INFINITY };
	for await (const chunks of range.hours("oldest first")) {
		const hidden: HourChunk[] = [];
		const kept: HourChunk[] = [];
		await inSlices(chunks, (chunk) => {
			const matches = matcherOf(chunk, values);
			const matching = filtered(chunk, matches);
			if (matching.dt.length === 0) return void kept.push(chunk);
			hidden.push(matching);
			kept.push(filtered(chunk, (index) => !matches(index)));
		});
		if (hidden.length === 0) continue;
		await range.replace(chunks, kept);
		await storePieces(client, hiddenSeriesId, hidden);
		for (const { dt, t0 } of hidden) {
			moved.samples += dt.length;
			moved.fromMs = Math.min(moved.fromMs, t0 + Math.floor(dt[0]!));
			moved.toMs = Math.max(moved.toMs, t0 + Math.floor(dt.at(-1)!));
		}
	}
	return moved;
}

function matcherOf({ dt, kind, numbers }: HourChunk, values: ValueRange): (index: number) => boolean {
	if (numbers === undefined) return () => false;
	// A code such as -999.9 was rounded when it was stored, so the limits must be rounded in the same way.
	const min = kind === 32 ? Math.fround(values.min) : values.min;
	const max = kind === 32 ? Math.fround(values.max) : values.max;
	const stride = numbers.length / dt.length;
	return (index) => {
		for (let at = index * stride; at < (index + 1) * stride; at++)
			if (!(numbers[at]! >= min && numbers[at]! <= max)) return false;
		return true;
	};
}

function filtered(chunk: HourChunk, keeps: (index: number) => boolean): HourChunk {
	const stride = (chunk.numbers?.length ?? 0) / chunk.dt.length;
	return {
		...chunk,
		dt: chunk.dt.filter((_, index) => keeps(index)),
		numbers: chunk.numbers?.filter((_, at) => keeps(Math.floor(at / stride))),
	};
}
