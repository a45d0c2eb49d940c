import { splitAtGaps } from "@sensocto/formats";
import { COHERENCE, coherenceAcrossGaps, type TimedInterval } from "@sensocto/signals";
import type { StreamBuffer } from "../../stores/streams/stream-buffer.ts";

/** The span of intervals that coherence needs, in ms. */
export const COHERENCE_SPAN_MS = 90_000;

/** Age at which the intervals are stale, in ms. */
const STALE_MS = 15_000;

/** A person's coherence for display. */
export interface LiveCoherence {
	/** From 1 (low) to 3 (high); 0 if there is no result. */
	readonly level: number;
	/** The level, or why there is none. */
	readonly text: string;
}

function recentIntervals({ lastTime, ring }: StreamBuffer): TimedInterval[] {
	const beats: { time: number; interval: number }[] = [];
	for (let index = ring.indexAfter(lastTime - COHERENCE_SPAN_MS); index < ring.length; index++)
		if (ring.value(index) > 0) beats.push({ time: ring.time(index), interval: ring.value(index) });
	return splitAtGaps(beats).flatMap((run) =>
		run.map(({ interval, time }, index) => ({ to: time, value: interval, startsRun: index === 0 })),
	);
}

/**
 * Returns the coherence of a stream of beat-to-beat intervals at a server time.
 *
 * @param usesCamera whether the person measures with a fingertip, whose stream begins only with its first clear beats
 */
export function liveCoherence(
	beats: StreamBuffer | undefined,
	now: number,
	usesCamera: boolean,
): LiveCoherence {
	if (beats === undefined && !usesCamera)
		return { level: 0, text: "Needs beat-to-beat intervals, for example from a chest strap" };
	// A fingertip can give a heart rate while its beats are too unclear for intervals.
	if (beats === undefined || !(now - beats.offsetMs - beats.lastTime <= STALE_MS))
		return { level: 0, text: "Waiting for clear heartbeats" };
	const result = coherenceAcrossGaps(recentIntervals(beats));
	if (result === "too_short") return { level: 0, text: "Measuring. This takes about a minute." };
	if (result === "too_many_gaps")
		return { level: 0, text: "Too many beats are missing from the last minute" };
	if (typeof result === "string") return { level: 0, text: "The signal is too unsteady" };
	if (result.share >= COHERENCE.high) return { level: 3, text: "High" };
	return result.share >= COHERENCE.medium ? { level: 2, text: "Medium" } : { level: 1, text: "Low" };
}
