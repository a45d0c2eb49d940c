import type { ExportedSignal } from "@sensocto/formats";
import { MINUTE_MS } from "@sensocto/protocol";
import type { Measurement, Report } from "@sensocto/protocol/schemas";
import {
	beatSourceOf,
	type FeedbackTrack,
	found,
	type Measured,
	MIN_USABLE_MS,
	mainFeedback,
	meanResults,
	measure,
	measureFeedback,
	pacedResults,
	pausesOf,
	phaseCoherence,
	rangeOf,
	readFeedbackTracks,
	withheld,
	withoutPauses,
} from "@sensocto/results";
import type { TimeRange } from "@sensocto/signals";
import type { Work } from "../../infrastructure/heavy-work.ts";
import { Threads } from "../../infrastructure/threads.ts";
import { type PageCalls, type SignalInfo, servePages, withPages } from "../exports/signal-pages.ts";
import { readFeeling } from "../recordings/sessions/feeling-signals.ts";
import { rhythmOfHeart } from "./breathing-rhythm.ts";
import { courseOf } from "./course.ts";
import { estimatedBreathing } from "./estimated-breathing.ts";
import { interruptionsOf } from "./interruptions.ts";
import { followingOf, type MeasuredPhase, pacingOf } from "./pacing.ts";
import { ownRateOf, resonanceOf, testedRateOf } from "./resonance.ts";
import { restingResults } from "./resting-results.ts";
import { isRestingReading, type Member, type Subject } from "./subjects.ts";
import { readTracks, type Track } from "./tracks.ts";

/** The possible steps of a timeline, in minutes. */
const STEPS = [1, 2, 5, 10, 30, 60, 120];

/** Returns the shortest step that divides a length into at most `count` steps, in ms. */
export const stepOf = (lengthMs: number, count: number): number =>
	MINUTE_MS * (STEPS.find((minutes) => minutes * MINUTE_MS * count >= lengthMs) ?? STEPS.at(-1)!);

type Results = Report["people"][number];

/** Options of a person's results. */
export interface ResultOptions extends Pick<Report, "detrend"> {
	/** The step of the timeline. Null leaves out what only a report shows: timeline, course, LF, HF and estimated breathing rates. */
	readonly step_ms: number | null;
}

/** A person's results. */
export interface Analysed {
	readonly results: Results;
	/** False if the person has no samples of the heart, of breathing or of a feedback. */
	readonly hasSignals: boolean;
}

/** Options for results of which only the summary is used. */
export const SUMMARY: ResultOptions = { detrend: "none", step_ms: null };

interface Job<Info = Pick<SignalInfo, "provenance">> extends ResultOptions {
	readonly member: Pick<Member, "id" | "name">;
	readonly infos: readonly Info[];
	readonly outline: Subject["outline"];
}

const threads = new Threads<Job<SignalInfo>, PageCalls, Analysed>(
	import.meta.url,
	"analyses",
	async (job, calls) => {
		const tracks: Track[] = [];
		for (const infos of Map.groupBy(job.infos, ({ sensorId }) => sensorId).values())
			tracks.push(...(await readTracks(infos.map((info) => withPages(info, calls)))));
		const signals = job.infos.map((info) => withPages(info, calls));
		const feeling = await readFeeling(signals, rangeOf(job.outline));
		const hasFeedback = job.outline.phases.some(({ feedback }) => feedback);
		const feedbackTracks = hasFeedback ? await readFeedbackTracks(signals) : [];
		return {
			results: { ...personResults(job, tracks, feedbackTracks), ...(feeling && { feeling }) },
			hasSignals: tracks.length + feedbackTracks.length > 0,
		};
	},
);

/** The results belong to no one until the caller names them, so that a new name changes nothing in them. */
const ANONYMOUS = { id: "", name: "" };

/** Reads a person's signals and measures them on a worker thread. The results have sensor ids as `sources`. */
export function analysePerson(
	work: Work,
	signals: readonly ExportedSignal[],
	outline: Subject["outline"],
	options: ResultOptions,
): Promise<Analysed> {
	const [infos, calls] = servePages(signals.map((signal) => ({ ...signal, sensorName: signal.sensorId })));
	return threads.run({ member: ANONYMOUS, infos, outline, ...options }, calls, { work });
}

/** Returns what {@link analysePerson} would for signals that have no samples. It needs no thread. */
export function withoutSamples(
	infos: Job["infos"],
	outline: Subject["outline"],
	options: ResultOptions,
): Analysed {
	return { results: personResults({ member: ANONYMOUS, infos, outline, ...options }, []), hasSignals: false };
}

/** Measures a person in each phase and each step. */
export function personResults(
	{ detrend, infos, member, outline, step_ms: stepMs }: Job,
	tracks: readonly Track[],
	feedbackTracks: readonly FeedbackTrack[] = [],
): Results {
	const used = new Set<string>();
	const pauses = pausesOf(outline);
	const measureEach = (ranges: readonly TimeRange[], timeDomainOnly: boolean) =>
		ranges.map((range) => {
			const result = measure(...withoutPauses(tracks, range, pauses), {
				detrend: detrend !== "none",
				timeDomainOnly,
			});
			for (const source of result.sources) used.add(source);
			return result;
		});
	const session = rangeOf(outline);
	const isDetailed = stepMs !== null;
	const steps = isDetailed ? stepsOf(session, stepMs) : [];
	const phases = measureEach(outline.phases.map(rangeOf), !isDetailed);
	const timeline = measureEach(steps, true).map(({ measures }) => measures);
	const hasPacer = outline.phases.some((phase) => phase.paced);
	const measured = phases.map((results, index): Measured & MeasuredPhase => {
		const wave = phaseCoherence(results.beats, results.measures.sdnn);
		return {
			...results,
			...wave,
			phase: outline.phases[index]!,
			heartRhythm: hasPacer ? rhythmOfHeart(wave) : [],
		};
	});
	const estimates = isDetailed ? estimatedBreathing(phases) : undefined;
	const resonance = resonanceOf(outline, measured);
	const clock_shift_ms = Math.round(Math.max(0, ...tracks.map(({ shiftMs }) => Math.abs(shiftMs))));
	const feedbacks = outline.phases.map(
		(phase) => phase.feedback && measureFeedback(feedbackTracks, [phase], phase.feedback),
	);
	for (const each of feedbacks) if (each?.source !== undefined) used.add(each.source);
	const byPhase = measured.map((each, index) => ({
		...phaseResults(each),
		...feedbacks[index]?.results,
		...(estimates && { estimated_breathing_rate: estimates[index]! }),
		...(resonance && testedRateOf(each.phase) !== undefined && { own_rate: ownRateOf(each) }),
	}));
	const paced = pacedResults(outline.phases, byPhase);
	const main = mainFeedback(feedbackTracks, outline.phases);
	const trainedPhases = outline.phases.flatMap((phase, index) =>
		phase.feedback ? { phase, results: byPhase[index]! } : [],
	);
	const interruptedIn = (ranges: readonly TimeRange[]) => {
		const interruptions = interruptionsOf(tracks, ranges, pauses);
		return interruptions.length > 0 && { interruptions };
	};
	const pacedRanges = outline.phases.filter((phase) => phase.paced).map(rangeOf);
	return {
		...member,
		...(infos.some(({ provenance }) => provenance === "simulated") && { is_simulated: true }),
		sources: [...used],
		beat_source: phases.some(({ isPulse }) => isPulse) ? "ppg" : beatSourceOf(tracks),
		clock_shift_ms,
		phases: byPhase,
		...interruptedIn([session]),
		...(paced && {
			paced,
			pacing: { ...pacingOf(measured, paced), ...interruptedIn(pacedRanges) },
			...(isDetailed && { course: courseOf(session, measured) }),
		}),
		...(isRestingReading({ outline }) && { resting: restingResults(measured, byPhase) }),
		...(main && {
			trained: feedbacks.map((each) => each?.trained ?? null),
			feedback: { results: { ...meanResults(trainedPhases), ...main.results }, pacing: main.pacing },
		}),
		...(resonance && { resonance }),
		timeline,
	};
}

function phaseResults(measured: Measured & MeasuredPhase): Results["phases"][number] {
	const { coherence, correctedShare, heart_swing, hrv, measures } = measured;
	const unlessMissing = (value: number | null | undefined, digits: number): Measurement =>
		typeof value === "number" ? found(value, digits) : withheld(measures.sdnn.problem ?? "too_short");
	return {
		...measures,
		coherence,
		heart_swing,
		lf: unlessMissing(hrv?.lf, 2),
		hf: unlessMissing(hrv?.hf, 2),
		corrected_beats: unlessMissing(correctedShare && 100 * correctedShare, 1),
		following: followingOf([measured]),
	};
}

function stepsOf(session: TimeRange, stepMs: number): TimeRange[] {
	const steps: TimeRange[] = [];
	for (let from = session.from; from + MIN_USABLE_MS <= session.to; from += stepMs)
		steps.push({ from, to: Math.min(session.to, from + stepMs) });
	return steps;
}
