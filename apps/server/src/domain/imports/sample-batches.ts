import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import type { HistorySample, SeriesHandle } from "../../storage/history/write/series-handle.ts";

/** Number of samples, and of characters of structured values, after which a batch is sent. */
const BATCH_SAMPLES = 32_768;
const BATCH_TEXT_LENGTH = 262_144;

/** Number of samples that are appended without a pause. */
const STEP_SAMPLES = 1_024;

/** The widths of samples that are not vectors. */
const NUMBER = -1;
const TEXT = -2;

/** Samples of several series, in a form that is copied quickly between threads. */
export interface SampleBatch {
	/** For each sample: the index of its series, its time in ms, and its number of components, `NUMBER` or `TEXT`. */
	readonly series: Uint16Array;
	readonly times: Float64Array;
	readonly widths: Int16Array;
	/** The numbers and the components of the vectors, in the order of their samples. */
	readonly numbers: Float64Array;
	/** The structured values as JSON, in the order of their samples. */
	readonly texts: readonly string[];
}

/** A staged series whose samples go to a {@link SampleBatcher}. */
export interface BatchedSeries extends Pick<SeriesHandle, "append"> {
	readonly key: string;
}

/** Collects samples, and sends them in batches of bounded size. */
export class SampleBatcher {
	readonly #send: (batch: SampleBatch) => void;
	readonly #series = new Uint16Array(BATCH_SAMPLES);
	readonly #times = new Float64Array(BATCH_SAMPLES);
	readonly #widths = new Int16Array(BATCH_SAMPLES);
	/** Has room for a vector after `BATCH_SAMPLES` numbers. */
	readonly #numbers = new Float64Array(2 * BATCH_SAMPLES);
	readonly #texts: string[] = [];
	#samples = 0;
	#numberCount = 0;
	#textLength = 0;

	constructor(send: (batch: SampleBatch) => void) {
		this.#send = send;
	}

	/** Copies a sample into the batch. @param series the series' index in the list that {@link appendBatch} gets */
	append(series: number, timeMs: number, sample: HistorySample): void {
		const at = this.#samples++;
		this.#series[at] = series;
		this.#times[at] = timeMs;
		if (typeof sample === "number") {
			this.#widths[at] = NUMBER;
			this.#numbers[this.#numberCount++] = sample;
		} else if (sample instanceof Float64Array) {
			this.#widths[at] = sample.length;
			this.#numbers.set(sample, this.#numberCount);
			this.#numberCount += sample.length;
		} else {
			const text = JSON.stringify(sample);
			this.#widths[at] = TEXT;
			this.#texts.push(text);
			this.#textLength += text.length;
		}
		const isFull = Math.max(this.#samples, this.#numberCount) >= BATCH_SAMPLES;
		if (isFull || this.#textLength >= BATCH_TEXT_LENGTH) this.flush();
	}

	/** Sends the collected samples. */
	flush(): void {
		const batch = {
			series: this.#series.slice(0, this.#samples),
			times: this.#times.slice(0, this.#samples),
			widths: this.#widths.slice(0, this.#samples),
			numbers: this.#numbers.slice(0, this.#numberCount),
			texts: this.#texts.splice(0),
		};
		this.#samples = 0;
		this.#numberCount = 0;
		this.#textLength = 0;
		this.#send(batch);
	}
}

/** Appends the samples of a batch to their series, in time slices. */
export async function appendBatch(
	{ numbers, series, texts, times, widths }: SampleBatch,
	handles: readonly Pick<SeriesHandle, "append">[],
): Promise<void> {
	let number = 0;
	let text = 0;
	const sampleOf = (width: number): HistorySample => {
		if (width === NUMBER) return numbers[number++]!;
		if (width === TEXT) return JSON.parse(texts[text++]!);
		number += width;
		return numbers.subarray(number - width, number);
	};
	const appendRange = (from: number, to: number): void => {
		for (let at = from; at < to; at++) handles[series[at]!]!.append(times[at]!, sampleOf(widths[at]!));
	};
	for (let from = 0; from < times.length; from += STEP_SAMPLES) {
		await yieldIfBusy();
		appendRange(from, Math.min(from + STEP_SAMPLES, times.length));
	}
}
