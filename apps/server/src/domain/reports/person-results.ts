import type { ExportedSignal } from "@sensocto/formats";
import { MINUTE_MS } from "@sensocto/protocol";
import type { Report } from "@sensocto/protocol/schemas";
import type { TimeRange } from "@sensocto/signals";
import { Threads } from "../../infrastructure/threads.ts";
import { type Identity, personOf } from "../../policy/identity.ts";
import { type PageCalls, type SignalInfo, servePages, withPages } from "../analysis/signal-pages.ts";
import { rhythmOfHeart } from "./breathing-rhythm.ts";
import { phaseCoherence } from "./coherence-results.ts";
import { courseOf } from "./course.ts";
import { estimatedBreathing } from "./estimated-breathing.ts";
import { interruptionsOf } from "./interruptions.ts";
import { MIN_USABLE_MS, measure } from "./measures.ts";
import { pacedResults } from "./paced-results.ts";
import { type MeasuredPhase, pacingOf } from "./pacing.ts";
import { pausesOf, withoutPauses } from "./pauses.ts";
import { resonanceOf } from "./resonance.ts";
import { type Member, rangeOf, type Subject } from "./subjects.ts";
import { beatSourceOf, readTracks, type Track } from "./tracks.ts";

/** The possible steps of a timeline, in minutes. */
const STEPS = [1, 2, 5, 10, 30, 60, 120];

/** Returns the shortest step that divides a length into at most `count` steps, in ms. */
export const stepOf = (lengthMs: number, count: number): number =>
	MINUTE_MS * (STEPS.find((minutes) => minutes * MINUTE_MS * count >= lengthMs) ?? STEPS.at(-1)!);

type Results = Report["people"][number];

/** Options of a person's results. */
export interface ResultOptions extends Pick<Report, "detrend"> {
	/** The step of the timeline. Null leaves out what only a report shows: timeline, course and estimated breathing rates. */
	readonly step_ms: number | null;
}

interface Job extends ResultOptions {
	readonly member: Pick<Member, "id" | "name">;
	readonly infos: readonly SignalInfo[];
	readonly outline: Subject["outline"];
}

const threads = new Threads<Job, PageCalls, { results: Results; hasSignals: boolean }>(
	import.meta.url,
	"analyses",
	async (job, calls) => {
		const tracks: Track[] = [];
		for (const infos of Map.groupBy(job.infos, ({ sensorId }) => sensorId).values())
			tracks.push(...(await readTracks(infos.map((info) => withPages(info, calls)))));
		return {
			results: personResults(job, tracks),
			hasSignals: tracks.length > 0,
		};
	},
);

/** Reads a person's signals and measures them on a worker thread. `hasSignals` is false if none of them is relevant. */
export function analysePerson(
	who: Identity,
	{ id, name }: Member,
	read: () => Promise<readonly ExportedSignal[]>,
	outline: Subject["outline"],
	options: ResultOptions,
): ReturnType<typeof threads.run> {
	return threads.withThread({ caller: personOf(who)?.id }, async (run) => {
		const [infos, calls] = servePages(await read());
		return run({ member: { id, name }, infos, outline, ...options }, calls);
	});
}

/** Measures a person in each phase and each step. */
export function personResults(
	{ detrend, infos, member, outline, step_ms: stepMs }: Job,
	tracks: readonly Track[],
): Results {
	const options = { detrend: detrend !== "none", timeDomainOnly: true };
	const used = new Set<string>();
	const pauses = pausesOf(outline);
	const measureEach = (ranges: readonly TimeRange[]) =>
		ranges.map((range) => {
			const result = measure(...withoutPauses(tracks, range, pauses), options);
			for (const source of result.sources) used.add(source);
			return result;
		});
	const session = rangeOf(outline);
	const isDetailed = stepMs !== null;
	const steps = isDetailed ? stepsOf(session, stepMs) : [];
	const phases = measureEach(outline.phases.map(rangeOf));
	const timeline = measureEach(steps).map(({ measures }) => measures);
	const waves = phases.map(({ beats, measures }) => phaseCoherence(beats, measures.sdnn));
	const estimates = isDetailed ? estimatedBreathing(phases) : undefined;
	const resonance = resonanceOf(outline, waves);
	const clock_shift_ms = Math.round(Math.max(0, ...tracks.map(({ shiftMs }) => Math.abs(shiftMs))));
	const byPhase = waves.map(({ coherence, heart_swing }, index) => ({
		...phases[index]!.measures,
		coherence,
		heart_swing,
		...(estimates && { estimated_breathing_rate: estimates[index]! }),
	}));
	const paced = pacedResults(outline.phases, byPhase);
	const measured = (paced ? waves : []).map(
		(wave, index): MeasuredPhase => ({
			...phases[index]!,
			...wave,
			phase: outline.phases[index]!,
			heartRhythm: rhythmOfHeart(wave),
		}),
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
		...(resonance && { resonance }),
		timeline,
	};
}

function stepsOf(session: TimeRange, stepMs: number): TimeRange[] {
	const steps: TimeRange[] = [];
	for (let from = session.from; from + MIN_USABLE_MS <= session.to; from += stepMs)
		steps.push({ from, to: Math.min(session.to, from + stepMs) });
	return steps;
}
