import type { ExportedSignal } from "@sensocto/formats";
import {
	FEEDBACK_BASELINE_MS,
	FEEDBACK_SIGNALS,
	FEEDBACK_STEP_MS,
	type Feedback,
	isRecord,
	roundSignificant,
	trainingKey,
} from "@sensocto/protocol";
import type { FeedbackResults, Measurement, Pacing, Trained } from "@sensocto/protocol/schemas";
import { type EndedPhase, rangeOf } from "./ended-phase.ts";
import { found, meanOverTime, withheld } from "./measures.ts";
import { activeMsOf } from "./paced-results.ts";
import { type Sample, samplesOf } from "./phone-states.ts";
import { lengthOf } from "./read-beats.ts";
import type { Span } from "./tracks.ts";

/** A hidden tab takes steps of up to this length, in ms. A longer time between two samples is an interruption. */
const MAX_STEP_MS = 2_000;
/** Minimum time after the baseline for a result, in ms. */
const MIN_TRAINED_MS = 5_000;
/** The samples of one step differ in time by less than this, in ms. */
const SAME_STEP_MS = FEEDBACK_STEP_MS / 2;

/** What one device has stored of a person's feedback. */
export interface FeedbackTrack {
	readonly sensorName: string;
	readonly channels: readonly Sample[];
	/** The levels after the baseline. */
	readonly levels: readonly Span[];
	readonly targets: readonly Span[];
	readonly onTarget: readonly Span[];
	readonly baselines: readonly Span[];
}

/** A person's results in some phases of one feedback. */
export interface MeasuredFeedback {
	readonly results: FeedbackResults;
	readonly trained: Trained;
	/** The name of the sensor that has stored the results. */
	readonly source: string | undefined;
	/** The time after the baseline with a usable level. */
	readonly usableMs: number;
}

/** Reads the feedback signals of each sensor that has samples of them. */
export async function readFeedbackTracks(all: readonly ExportedSignal[]): Promise<FeedbackTrack[]> {
	const tracks: FeedbackTrack[] = [];
	for (const signals of Map.groupBy(all, ({ sensorId }) => sensorId).values()) {
		const read = async (id: string): Promise<Sample[]> => {
			const signal = signals.find(({ attributeId }) => attributeId === id);
			return signal === undefined ? [] : samplesOf(signal);
		};
		const channels = await read(FEEDBACK_SIGNALS.channel);
		const levels = stepsOf(await read(FEEDBACK_SIGNALS.level));
		const onTarget = stepsOf(await read(FEEDBACK_SIGNALS.onTarget));
		if (channels.length + levels.length + onTarget.length === 0) continue;
		tracks.push({
			sensorName: signals[0]!.sensorName,
			channels,
			levels: during(levels, onTarget),
			targets: during(stepsOf(await read(FEEDBACK_SIGNALS.target)), onTarget),
			onTarget: onTarget.filter(({ value }) => value >= 0 && value <= 100),
			baselines: stepsOf(await read(FEEDBACK_SIGNALS.baseline)),
		});
	}
	return tracks;
}

/** Each value applies to the time since the previous one. */
function stepsOf(samples: readonly Sample[]): Span[] {
	return samples.flatMap(({ time: to, value }, index) => {
		const from = samples[index - 1]?.time ?? Number.NEGATIVE_INFINITY;
		if (typeof value !== "number" || !Number.isFinite(value)) return [];
		return { from: to - from <= MAX_STEP_MS ? from : to - FEEDBACK_STEP_MS, to, value };
	});
}

/** Returns the values that end with one of the steps, each with the length of that step. */
function during(values: readonly Span[], steps: readonly Span[]): Span[] {
	let at = 0;
	return values.flatMap(({ to, value }) => {
		while (at < steps.length && steps[at]!.to <= to - SAME_STEP_MS) at++;
		return at < steps.length && steps[at]!.to < to + SAME_STEP_MS ? { ...steps[at]!, value } : [];
	});
}

/** Measures phases that have the same feedback, with the device that has trained longest in them. */
export function measureFeedback(
	tracks: readonly FeedbackTrack[],
	phases: readonly EndedPhase[],
	{ direction, expression, signal_type }: Feedback,
): MeasuredFeedback {
	const ranges = phases.map(rangeOf);
	const pauses = phases.flatMap(({ paused = [] }) => paused.map(rangeOf));
	const isActive = (time: number): boolean =>
		ranges.some(({ from, to }) => from <= time && time < to) &&
		!pauses.some(({ from, to }) => from <= time && time < to);
	const [best] = tracks
		.map((track) => onLastChannel(track, isActive))
		.filter(({ channel, onTarget }) => channel !== undefined || onTarget.length > 0)
		.sort((a, b) => lengthOf(b.onTarget) - lengthOf(a.onTarget));
	const [channel, ...unit] = best?.channel?.split(" ") ?? [];
	const level = (spans: readonly Span[]): Measurement =>
		spans.length === 0
			? withheld("too_noisy")
			: { value: roundSignificant(meanOverTime(spans)), problem: null };
	const missing = withheld(best === undefined ? "no_data" : "too_short");
	const enough = best !== undefined && lengthOf(best.onTarget) >= MIN_TRAINED_MS ? best : undefined;
	return {
		results: {
			feedback_mean: enough ? level(enough.levels) : missing,
			feedback_baseline: best?.baselines.length ? level(best.baselines.slice(-1)) : missing,
			feedback_target: enough ? level(enough.targets) : missing,
			feedback_on_target: enough ? found(meanOverTime(enough.onTarget)) : missing,
		},
		trained: { signal_type, expression, direction, channel: channel ?? null, unit: unit.join(" ") || null },
		source: best?.sensorName,
		usableMs: lengthOf(enough?.levels ?? []),
	};
}

/** Returns the active part of a track since the person last chose a channel, because levels of two channels have no mean. */
function onLastChannel(track: FeedbackTrack, isActive: (time: number) => boolean) {
	const nameOf = (sample: Sample | undefined): string | undefined =>
		isRecord(sample?.value) && typeof sample.value.reason === "string" ? sample.value.reason : undefined;
	const channels = track.channels.filter(({ time }) => isActive(time));
	const channel = nameOf(channels.at(-1));
	const other = channels.findLastIndex((each) => nameOf(each) !== channel);
	const since = other < 0 ? Number.NEGATIVE_INFINITY : channels[other + 1]!.time;
	const keep = (spans: readonly Span[]): Span[] => spans.filter(({ to }) => to >= since && isActive(to));
	return {
		sensorName: track.sensorName,
		channel,
		levels: keep(track.levels),
		targets: keep(track.targets),
		onTarget: keep(track.onTarget),
		baselines: keep(track.baselines),
	};
}

/** Returns the results and conditions of the feedback that ran longest in a session. Undefined if no phase had one. */
export function mainFeedback(
	tracks: readonly FeedbackTrack[],
	phases: readonly EndedPhase[],
): { readonly results: FeedbackResults; readonly pacing: Pacing } | undefined {
	const lengthOfAll = (some: readonly EndedPhase[]): number =>
		some.reduce((sum, each) => sum + activeMsOf(each), 0);
	const withFeedback = phases.filter(({ feedback }) => feedback !== undefined);
	const kinds = Map.groupBy(withFeedback, ({ feedback }) => trainingKey(feedback!));
	const [main] = [...kinds.values()].sort((a, b) => lengthOfAll(b) - lengthOfAll(a));
	if (main === undefined) return undefined;
	const { results, source, trained, usableMs } = measureFeedback(tracks, main, main[0]!.feedback!);
	const activeMs = lengthOfAll(main);
	return {
		results,
		pacing: {
			feedback: trained,
			pacer_rate: null,
			duration_s: Math.round(activeMs / 1_000),
			source: source === undefined ? null : "feedback",
			measured_percent: Math.min(
				100,
				Math.round((100 * usableMs) / Math.max(1, activeMs - FEEDBACK_BASELINE_MS)),
			),
			following: null,
		},
	};
}
