import { withEvenTimes } from "@sensocto/formats";
import { SPECTRUM_LIMITS } from "@sensocto/protocol";
import type { RangeSpectrum, RangeSummary } from "@sensocto/protocol/schemas";
import { powerSpectrum } from "@sensocto/signals";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import type { Minutes } from "../reading/signal.ts";
import { evenRate } from "./even-rate.ts";
import type { Selection } from "./range-summary.ts";

/** Without a choice, a longer selection gets more segments to average instead of longer ones. */
const MAX_DEFAULT_SEGMENT = 8_192;

interface Samples {
	readonly times: Float64Array;
	readonly values: Float64Array;
}

/**
 * Computes the spectrum of a selection's raw samples by Welch's method, or returns the reason why it has none.
 *
 * @param summary The selection's summary, from the same snapshot.
 * @param requestedSegment Samples per segment, a power of two.
 */
export async function spectrumOfRange(
	minutes: Minutes,
	selection: Selection,
	summary: RangeSummary,
	requestedSegment: number | undefined,
): Promise<RangeSpectrum> {
	const { count } = summary;
	const withheld = (problem: RangeSpectrum["problem"]): RangeSpectrum => ({ count, problem, spectrum: null });
	if (!summary.exact) return withheld("expired");
	if (count > SPECTRUM_LIMITS.maxSamples) return withheld("too_many_samples");
	if (count < Math.max(SPECTRUM_LIMITS.minSamples, requestedSegment ?? 0)) return withheld("too_few_samples");
	if (summary.min === summary.max) return withheld("constant");
	const { times, values } = await evenSamples(minutes, selection, count);
	const rate = evenRate(times, minutes.field.rateHz);
	if (typeof rate === "string") return withheld(rate);
	const segment = requestedSegment ?? Math.min(MAX_DEFAULT_SEGMENT, 2 ** Math.floor(Math.log2(count / 2)));
	const density = await welch(values, rate, segment);
	let peak = 1;
	for (let bin = 2; bin < density.length; bin++) if (density[bin]! > density[peak]!) peak = bin;
	const stepHz = rate / segment;
	const spectrum = { rate_hz: rate, segment, step_hz: stepHz, peak_hz: peak * stepHz, density };
	return { count, problem: null, spectrum };
}

/** Returns the known samples. A waveform that was stamped in packets gets even times, as in other analyses. */
async function evenSamples(minutes: Minutes, selection: Selection, count: number): Promise<Samples> {
	async function* pages(): AsyncGenerator<Samples> {
		const times = new Float64Array(count);
		const values = new Float64Array(count);
		let index = 0;
		for (const part of selection.parts)
			await minutes.readSamples(part, (time, value) => {
				if (time < selection.from || time > selection.to || Number.isNaN(value)) return;
				times[index] = time;
				values[index++] = value;
			});
		yield { times, values };
	}
	const { rateHz, type } = minutes.field;
	const even = type.waveform ? withEvenTimes(pages(), rateHz) : pages();
	return (await even.next()).value;
}

/** Averages the segments one by one, so that other work can run between them. */
async function welch(values: Float64Array, rateHz: number, segment: number): Promise<number[]> {
	const sums = new Float64Array(segment / 2 + 1);
	let segments = 0;
	for (let from = 0; from + segment <= values.length; from += segment / 2) {
		await yieldIfBusy();
		const { density } = powerSpectrum(values.subarray(from, from + segment), rateHz, segment)!;
		for (let bin = 0; bin < sums.length; bin++) sums[bin]! += density[bin]!;
		segments++;
	}
	return Array.from(sums, (sum) => sum / segments);
}
