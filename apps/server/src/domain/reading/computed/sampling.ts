import { proposeSampling, type Sampling } from "@sensocto/formats";
import { LIMITS, MINUTE_MS } from "@sensocto/protocol";
import { ALL_TIME, type Signal, typeOfSignal } from "../signal.ts";
import { lastSampleTime, timesOf } from "./last-sample.ts";

/** Number of samples from which the sampling is measured. */
const SAMPLES = 8_192;

/** Maximum number of reads, and the factor by which each one looks further back. */
const MAX_READS = 12;
const GROWTH = 32;

/** Returns a signal's maximum gap and rate. They come from its latest readable samples up to a time. */
export async function samplingOf(signal: Signal, untilMs = Number.POSITIVE_INFINITY): Promise<Sampling> {
	const description = await signal.describe();
	const { attributeType, rateHz } = description;
	const measure = async () => {
		const times = Float64Array.from(await latestTimes(signal, rateHz ?? 1, untilMs));
		// The stored rate may be only the default of the type, which no interval can contradict yet.
		const isDeclared = times.length > 1 || typeOfSignal(description).waveform;
		const from = times.length < SAMPLES ? ALL_TIME.from : Math.floor(times[0]!);
		return { from, result: proposeSampling(times, isDeclared ? rateHz : null) };
	};
	// An earlier end would make the cache check the hours of all later samples.
	if (signal.cached === undefined || Number.isFinite(untilMs)) return (await measure()).result;
	return signal.cached(`sampling ${attributeType} ${rateHz}`, measure);
}

/** Reads backwards in overviews, whose cost is bounded even where a range has far more samples than expected. */
async function latestTimes(signal: Signal, rateHz: number, untilMs: number): Promise<number[]> {
	const extent = await signal.extent();
	if (extent === null) return [];
	const maxPoints = LIMITS.historyPoints;
	let times: number[] = [];
	let to: number | undefined = Math.max(extent.from, Math.min(extent.to, Math.floor(untilMs)));
	let spanMs = Math.min(MINUTE_MS, Math.ceil((1_100 * SAMPLES) / rateHz));
	for (let reads = 0; reads < MAX_READS && to !== undefined && times.length < SAMPLES; reads++) {
		const from: number = Math.max(extent.from, to - spanMs);
		const overview = await signal.overview({ from, to }, { maxPoints });
		if (overview.decimated) {
			// Few samples are decimated only if they have expired.
			if (overview.samples <= maxPoints && !overview.partial) break;
			spanMs = Math.floor(((to - from) * SAMPLES) / Math.max(overview.samples, maxPoints));
			continue;
		}
		times = timesOf(overview).concat(times);
		if (from === extent.from) break;
		if (overview.samples === 0) {
			to = await lastSampleTime(signal, { from: extent.from, to: from - 1 });
			continue;
		}
		to = from - 1;
		spanMs = Math.ceil((spanMs + 1) * Math.min(GROWTH, SAMPLES / overview.samples));
	}
	return times.slice(-SAMPLES);
}
