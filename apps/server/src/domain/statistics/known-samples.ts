import type { Minutes } from "../reading/signal.ts";
import type { Selection } from "./range-summary.ts";

/** Samples in time order. Times are in ms. */
export interface Samples {
	readonly times: Float64Array;
	readonly values: Float64Array;
}

/** Reads the samples of a selection that have a value. @param count their number, from the same snapshot */
export async function knownSamples(minutes: Minutes, selection: Selection, count: number): Promise<Samples> {
	const times = new Float64Array(count);
	const values = new Float64Array(count);
	let index = 0;
	for (const part of selection.parts)
		await minutes.readSamples(part, (time, value) => {
			if (time < selection.from || time > selection.to || Number.isNaN(value)) return;
			times[index] = time;
			values[index++] = value;
		});
	return { times, values };
}
