import { roundTo } from "@sensocto/protocol";
import type { Course } from "@sensocto/protocol/schemas";
import { clip, lengthOf, meanOverTime, medianOverTime, type Span, withinPhase } from "@sensocto/results";
import type { TimeRange } from "@sensocto/signals";
import { type MeasuredPhase, usesBreaths } from "./pacing.ts";

/** Steps are a multiple of this, in ms. */
const STEP_UNIT_MS = 10_000;
const MAX_STEPS = 90;
/** Share of a step that must have values. */
const MIN_SHARE = 0.5;

/** Returns a person's coherence and breathing rate over a session, from the same windows and breaths as its results. */
export function courseOf(session: TimeRange, phases: readonly MeasuredPhase[]): Course {
	const stepMs =
		STEP_UNIT_MS * Math.max(1, Math.ceil((session.to - session.from) / MAX_STEPS / STEP_UNIT_MS));
	const steps: TimeRange[] = [];
	for (let from = session.from; from < session.to; from += stepMs)
		steps.push({ from, to: Math.min(session.to, from + stepMs) });
	const series = (spansOf: (phase: MeasuredPhase) => readonly Span[], combine: typeof meanOverTime) => {
		const known = phases.map((phase) => spansOf(phase).filter(({ value }) => !Number.isNaN(value)));
		return steps.map((step) => {
			const spans = phases.flatMap(({ phase }, index) => clip(known[index]!, withinPhase(step, phase)));
			const parts = spans.filter(({ from, to }) => to > from);
			return lengthOf(parts) < MIN_SHARE * (step.to - step.from) ? null : roundTo(combine(parts), 1);
		});
	};
	const isMeasured = usesBreaths(phases);
	return {
		step_ms: stepMs,
		coherence: series(coherenceSpans, meanOverTime),
		breathing_rate: series(
			({ breaths, heartRhythm }) => (isMeasured ? breaths : heartRhythm),
			medianOverTime,
		),
		is_estimated: !isMeasured,
	};
}

const coherenceSpans = ({ windows = [] }: MeasuredPhase): Span[] =>
	windows.map(({ from, share, to }) => ({ from, to, value: 100 * share }));
