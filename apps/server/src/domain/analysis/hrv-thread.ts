import { phrase, SensoctoError } from "@sensocto/protocol";
import { analyseBeats, type BeatList, lengthOf, listBeats, readBeats } from "@sensocto/results";
import { type HrvAnalysis, type Waveform, WaveformIntervals } from "@sensocto/signals";
import { Threads } from "../../infrastructure/threads.ts";
import { type PageCalls, type SignalInfo, withPages } from "../exports/signal-pages.ts";

/** Maximum number of intervals per analysis: about three days. It bounds the memory of an analysis. */
const MAX_INTERVALS = 300_000;

/** Maximum number of intervals whose beats are listed: about four hours. */
export const MAX_LISTED = 20_000;

/** The options of an analysis. */
export interface HrvJob {
	readonly correct: boolean;
	readonly detrend: boolean;
	readonly listsBeats: boolean;
}

/** An analysis, with its beats if they were requested. They are null if there are too many. */
export type HrvResult = HrvAnalysis & { readonly beats?: BeatList | null };

/** Computes the heart rate variability of an ECG, a pulse wave or intervals. A job may throw `cannot_analyse`. */
export const hrvThreads = new Threads<HrvJob & { info: SignalInfo }, PageCalls, HrvResult>(
	import.meta.url,
	"analyses",
	async ({ info, listsBeats, ...options }, calls) => {
		const { intervals, recorded, tooSlowHz } = await readBeats(withPages(info, calls), MAX_INTERVALS);
		if (tooSlowHz !== undefined)
			throw new SensoctoError("cannot_analyse", {
				received: phrase`The signal has ${Math.round(tooSlowHz)} samples per second, but needs at least ${WaveformIntervals.minRateHz(info.attributeType as Waveform)}`,
			});
		if (intervals.length > MAX_INTERVALS)
			throw new SensoctoError("cannot_analyse", {
				received: phrase`The time range has more than ${MAX_INTERVALS} beats`,
			});
		const recordedS = info.attributeType === "rr" ? 0 : lengthOf(recorded) / 1_000;
		return {
			...analyseBeats(intervals, { ...options, recordedS }),
			...(listsBeats && { beats: intervals.length > MAX_LISTED ? null : listBeats(intervals, options) }),
		};
	},
);
