import { inputSource } from "../reading/computed/input-source.ts";
import type { Minutes, Signal, TimeRange } from "../reading/signal.ts";
import type { Selection } from "./range-summary.ts";

/** Maximum number of samples of a slice. Finding its gaps takes one turn of the event loop. */
const SLICE_SAMPLES = 250_000;

/** Samples in time order. Times are in ms. */
export interface Samples {
	readonly times: Float64Array;
	readonly values: Float64Array;
}

/** The samples that have a value, and the places of the others. */
export interface KnownSamples extends Samples {
	/** The time of the first sample of each run of unknown values, by the index of the next known sample. */
	readonly unknownFrom: ReadonlyMap<number, number>;
}

/** Reads the samples of a selection that have a value. @param count their number, from the same snapshot */
export async function knownSamples(
	minutes: Minutes,
	selection: Selection,
	count: number,
): Promise<KnownSamples> {
	const times = new Float64Array(count);
	const values = new Float64Array(count);
	const unknownFrom = new Map<number, number>();
	let index = 0;
	for (const part of selection.parts)
		await minutes.readSamples(part, (time, value) => {
			if (time < selection.from || time > selection.to) return;
			if (!Number.isNaN(value)) {
				times[index] = time;
				values[index++] = value;
			} else if (!unknownFrom.has(index)) unknownFrom.set(index, time);
		});
	return { times, values, unknownFrom };
}

/**
 * Yields the samples of a selection that have a value, in slices of about equal size. It holds no connection between
 * two pages, so samples that arrive meanwhile can make them more than `count`.
 */
export async function* knownSlices(
	signal: Signal,
	field: string | undefined,
	{ from, to }: TimeRange,
	count: number,
): AsyncGenerator<Samples> {
	const size = Math.ceil(count / Math.ceil(count / SLICE_SAMPLES));
	const emptySlice = (): Samples => ({ times: new Float64Array(size), values: new Float64Array(size) });
	let [slice, length] = [emptySlice(), 0];
	for await (const { times, values } of inputSource({ signal, field }, { from, until: Math.floor(to) + 1 })
		.pages)
		for (let row = 0; row < times.length; row++) {
			if (times[row]! < from || times[row]! > to || Number.isNaN(values[row])) continue;
			slice.times[length] = times[row]!;
			slice.values[length++] = values[row]!;
			if (length < size) continue;
			yield slice;
			[slice, length] = [emptySlice(), 0];
		}
	if (length > 0) yield { times: slice.times.subarray(0, length), values: slice.values.subarray(0, length) };
}
