import { partitionPoint } from "@sensocto/protocol";
import { mergeRanges } from "../../../policy/grants.ts";
import { type HourChunk, inSlices } from "../hours/hour-chunks.ts";
import { storePieces } from "../hours/split-chunks.ts";
import { SHORT_REACH_MS } from "./affected-series.ts";
import type { EditTransaction } from "./edit-list.ts";
import { discardRollups, EditableRange } from "./editable-range.ts";
import { type RemovalRange, restoreNewestDay } from "./move-samples.ts";

/** A range of values, inclusive at both ends. */
export interface ValueRange {
	readonly min: number;
	readonly max: number;
}

/** The number of samples that were changed, and the times of the first and the last. */
export interface ChangedSamples extends RemovalRange {
	readonly samples: number;
}

/** Moved samples, and the time ranges of their clusters. */
interface MovedSamples extends ChangedSamples {
	readonly parts: readonly RemovalRange[];
}

/** A series, and the hidden one that receives its samples. */
interface Move {
	readonly from: number;
	readonly to: number;
}

/** Returns a test for the indices of a chunk's samples. */
type Matcher = (chunk: HourChunk) => (index: number) => boolean;

/** Moves the samples whose numbers are all within a range of values to a hidden series. */
export function moveValuesOut(
	transaction: EditTransaction,
	move: Move,
	times: RemovalRange,
	values: ValueRange,
): Promise<MovedSamples> {
	return moveMatching(transaction, move, times, (chunk) => matcherOf(chunk, values));
}

/** Moves the samples of many time ranges to a hidden series. Unlike `moveOut`, it needs no queries per range. */
export async function moveTimesOut(
	transaction: EditTransaction,
	move: Move,
	times: readonly RemovalRange[],
): Promise<void> {
	const ranges = mergeRanges(times.map(({ fromMs, toMs }) => ({ from: fromMs, to: toMs })));
	if (ranges.length === 0) return;
	const whole = { fromMs: ranges[0]!.from, toMs: ranges.at(-1)!.to };
	await moveMatching(transaction, move, whole, ({ dt, t0 }) => (index) => {
		const ms = t0 + Math.floor(dt[index]!);
		const range = ranges[partitionPoint(ranges.length, (at) => ranges[at]!.to < ms)];
		return range !== undefined && range.from <= ms;
	});
}

async function moveMatching(
	{ client, now, obtain }: EditTransaction,
	{ from, to }: Move,
	times: RemovalRange,
	matcher: Matcher,
): Promise<MovedSamples> {
	const range = await EditableRange.open(client, from, times, obtain);
	const parts: { fromMs: number; toMs: number }[] = [];
	const moved = { parts, samples: 0, fromMs: Number.POSITIVE_INFINITY, toMs: Number.NEGATIVE_INFINITY };
	for await (const chunks of range.hours("oldest first")) {
		const hidden: HourChunk[] = [];
		const kept: HourChunk[] = [];
		await inSlices(chunks, (chunk) => {
			const matches = matcher(chunk);
			const matching = filtered(chunk, matches);
			if (matching.dt.length === 0) return void kept.push(chunk);
			hidden.push(matching);
			kept.push(filtered(chunk, (index) => !matches(index)));
		});
		if (hidden.length === 0) continue;
		await range.replace(chunks, kept);
		await storePieces(client, to, hidden);
		for (const { dt, t0 } of hidden) {
			moved.samples += dt.length;
			moved.fromMs = Math.min(moved.fromMs, t0 + Math.floor(dt[0]!));
			moved.toMs = Math.max(moved.toMs, t0 + Math.floor(dt.at(-1)!));
			for (const offset of dt) {
				const [ms, last] = [t0 + Math.floor(offset), parts.at(-1)];
				// The values that are computed between two such samples depend on the first one.
				if (last !== undefined && ms >= last.toMs && ms - last.toMs <= SHORT_REACH_MS) last.toMs = ms;
				else parts.push({ fromMs: ms, toMs: ms });
			}
		}
	}
	if (moved.samples > 0) await discardRollups(client, from, moved, now);
	await restoreNewestDay(client, from, obtain);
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
