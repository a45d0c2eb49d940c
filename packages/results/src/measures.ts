import { MINUTE_MS, partitionPoint, roundTo } from "@sensocto/protocol";
import type { Measurement, Measures, ReportProblem } from "@sensocto/protocol/schemas";
import type { Hrv, HrvOptions, TimeRange } from "@sensocto/signals";
import { analyseBeats, lengthOf } from "./read-beats.ts";
import type { Span, Track } from "./tracks.ts";

/** Usable signal that a result needs, in ms. */
export const MIN_USABLE_MS = 30_000;
/** Share of the recorded signal that must be usable. */
const MIN_USABLE_SHARE = 0.5;
/** Gaps are the cause of a missing result if less than this share of a signal's extent was recorded. */
const MIN_RECORDED_SHARE = 0.75;
/** RMSSD is withheld if a phone was too slow for more than this share of its beats' extent. */
const MAX_SLOW_SHARE = 0.25;

/** The part of a track within a time range. */
interface Excerpt {
	readonly track: Track | undefined;
	readonly spans: readonly Span[];
	/** Time from the first to the last sample. */
	readonly extentMs: number;
	readonly recordedMs: number;
	readonly usableMs: number;
}

/** Returns a result with a value. */
export const found = (value: number, digits = 1): Measurement => ({
	value: roundTo(value, digits),
	problem: null,
});
/** Returns a result without a value. */
export const withheld = (problem: ReportProblem): Measurement => ({ value: null, problem });

/** The result of {@link measure}. */
export interface Measured {
	readonly measures: Measures;
	readonly hrv: Hrv | null;
	/** Share of the beats that were left out, from 0 to 1. Null without beats. */
	readonly correctedShare: number | null;
	readonly beats: readonly Span[];
	/** The breaths per minute. Empty if the breathing rate is withheld. */
	readonly breaths: readonly Span[];
	/** The time from which the heart rate comes, in ms. */
	readonly heartRateMs: number;
	readonly sources: string[];
	readonly isPulse: boolean;
}

/** Computes one person's measures for a time range, and names the sensors that they come from. */
export function measure(tracks: readonly Track[], range: TimeRange, options: HrvOptions = {}): Measured {
	const usesWave = tracks.every(({ attributeType, kind }) => kind !== "beats" || attributeType === "ppg");
	const beats = excerpt(
		tracks.filter(({ attributeType }) => usesWave || attributeType !== "ppg"),
		"beats",
		range,
	);
	const pulse = excerpt(tracks, "heart_rate", range);
	const breaths = excerpt(tracks, "breathing_rate", range);

	const analysis = analyseBeats(beats.spans, options);
	// A noisy ECG leaves no intervals, but its heart rate is still stored, as unknown.
	const isSameSensor = pulse.track?.sensorName === beats.track?.sensorName;
	const heart = { ...beats, recordedMs: Math.max(beats.recordedMs, isSameSensor ? pulse.recordedMs : 0) };
	const pulseProblem = problemOf(pulse);
	const heartProblem = problemOf(heart);
	const isImplausible = beats.track?.isImplausible === true || analysis.problem === "implausible_intervals";
	const hrv = heartProblem === null && !isImplausible ? analysis.hrv : null;
	const whyNoBeats = (): ReportProblem => {
		if (beats.track === undefined) return pulseProblem ?? "no_beats";
		if (heartProblem !== null) return heartProblem;
		if (isImplausible) return "implausible_intervals";
		// The recording is long enough, so too few intervals mean gaps.
		return analysis.problem === "too_short" ? "too_many_gaps" : "too_noisy";
	};
	const beatsProblem = contactProblem(excerpt(tracks, "contact", range), beats) ?? whyNoBeats();
	// Implausible intervals still have the right mean.
	const hasRateOfBeats = beatsProblem === "implausible_intervals" && pulseProblem !== null;
	const heartRate = (): Measurement => {
		if (hrv) return found(hrv.mean_hr);
		if (hasRateOfBeats) return found((MINUTE_MS * beats.spans.length) / totalOf(beats.spans));
		return pulseProblem === null ? found(meanOverTime(pulse.spans)) : withheld(beatsProblem);
	};
	const rmssdOf = ({ rmssd }: Hrv): Measurement =>
		hasInexactBeats(tracks, beats, range) ? withheld("too_many_gaps") : found(rmssd);
	const breathsProblem = problemOf(breaths);

	const quality = ({ track, usableMs }: Excerpt, share = 1): Measurement =>
		track === undefined
			? withheld("no_data")
			: found(Math.min(100, (100 * share * usableMs) / (range.to - range.from)));
	return {
		measures: {
			heart_rate: heartRate(),
			rmssd: hrv ? rmssdOf(hrv) : withheld(beatsProblem),
			sdnn: hrv ? found(hrv.sdnn) : withheld(beatsProblem),
			breathing_rate:
				breathsProblem === null ? found(medianOverTime(breaths.spans)) : withheld(breathsProblem),
			heart_quality: beats.track ? quality(beats, 1 - (analysis.corrected_share ?? 0)) : quality(pulse),
			breathing_quality: quality(breaths),
		},
		hrv,
		correctedShare: analysis.intervals > 0 ? analysis.corrected_share : null,
		beats: beats.spans,
		breaths: breathsProblem === null ? breaths.spans : [],
		heartRateMs: hrv || hasRateOfBeats ? beats.usableMs : pulse.usableMs,
		isPulse: beats.track?.isPulse === true,
		sources: [beats, ...(hrv ? [] : [pulse]), breaths].flatMap(({ track }) => track?.sensorName ?? []),
	};
}

/** Uses the track with the most usable time in the range. Tracks are never mixed. */
function excerpt(tracks: readonly Track[], kind: Track["kind"], range: TimeRange): Excerpt {
	let best: Excerpt = { track: undefined, spans: [], extentMs: 0, recordedMs: 0, usableMs: 0 };
	for (const track of tracks) {
		if (track.kind !== kind) continue;
		const spans = clip(track.spans, range);
		const recorded = clip(track.recorded, range);
		const recordedMs = lengthOf(recorded);
		// A breath can span a gap.
		const usableMs = Math.min(recordedMs, lengthOf(spans));
		if (recordedMs > 0 && (best.track === undefined || usableMs > best.usableMs))
			best = { track, spans, extentMs: recorded.at(-1)!.to - recorded[0]!.from, recordedMs, usableMs };
	}
	return best;
}

/** Returns the parts of `ranges` within a range. They are ordered by their end. */
export function clip<Range extends TimeRange>(ranges: readonly Range[], { from, to }: TimeRange): Range[] {
	let first = partitionPoint(ranges.length, (index) => ranges[index]!.to <= from);
	const parts: Range[] = [];
	for (let each = ranges[first]; each !== undefined && each.from < to; each = ranges[++first])
		parts.push(
			each.from >= from && each.to <= to
				? each
				: { ...each, from: Math.max(from, each.from), to: Math.min(to, each.to) },
		);
	return parts;
}

function problemOf({ extentMs, recordedMs, track, usableMs }: Excerpt): ReportProblem | null {
	if (track === undefined) return "no_data";
	const hasGaps = extentMs >= MIN_USABLE_MS && recordedMs < MIN_RECORDED_SHARE * extentMs;
	const unlessGaps = (problem: ReportProblem): ReportProblem => (hasGaps ? "too_many_gaps" : problem);
	if (recordedMs < MIN_USABLE_MS) return unlessGaps("too_short");
	if (track.isTooSlow) return "low_sampling_rate";
	// Detectors need some seconds to start, which says nothing about noise in a short range.
	if (usableMs < MIN_USABLE_MS && recordedMs < 2 * MIN_USABLE_MS) return unlessGaps("too_short");
	return usableMs < MIN_USABLE_SHARE * recordedMs ? unlessGaps("too_noisy") : null;
}

/** Names noise as the cause if a sensor had contact for long enough, but found few beats. */
function contactProblem({ recordedMs }: Excerpt, { usableMs }: Excerpt): ReportProblem | null {
	return recordedMs >= MIN_USABLE_MS && usableMs < MIN_USABLE_SHARE * recordedMs ? "too_noisy" : null;
}

/**
 * A phone that misses frames estimates the times of some beats. That is close enough for the slow waves, but not for the
 * differences between neighbours. Leaving these beats out does not help, because the rest is too small a sample.
 */
function hasInexactBeats(tracks: readonly Track[], { extentMs, track }: Excerpt, range: TimeRange): boolean {
	if (!track?.isPulse) return false;
	const own = tracks.filter(({ sensorName }) => sensorName === track.sensorName);
	return excerpt(own, "slow", range).recordedMs > MAX_SLOW_SHARE * extentMs;
}

const totalOf = (spans: readonly Span[]): number => spans.reduce((sum, { value }) => sum + value, 0);

/** Returns the mean over time. */
export const meanOverTime = (spans: readonly Span[]): number =>
	spans.reduce((sum, { from, to, value }) => sum + value * (to - from), 0) / lengthOf(spans);

/** Returns the median over time, which a sigh or a missed breath does not move. */
export function medianOverTime(spans: readonly Span[]): number {
	let left = lengthOf(spans) / 2;
	const sorted = spans.toSorted((a, b) => a.value - b.value);
	return sorted.find(({ from, to }) => {
		left -= to - from;
		return left <= 0;
	})!.value;
}
