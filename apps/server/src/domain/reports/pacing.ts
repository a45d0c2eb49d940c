import { roundTo } from "@sensocto/protocol";
import type { Following, Measures, PacedResults, Pacing } from "@sensocto/protocol/schemas";
import {
	activeMsOf,
	clip,
	lengthOf,
	medianOverTime,
	type PhaseCoherence,
	rangeOf,
	type Span,
	withinPhase,
} from "@sensocto/results";
import { pacerVerdict, type TimeRange } from "@sensocto/signals";
import type { Subject } from "./subjects.ts";

/** The shares of the measured time at which the verdicts start. */
const SHARE = { followed: 0.7, partly: 0.3, notFollowed: 0.5 } as const;

type Phase = Subject["outline"]["phases"][number];

/** One person's signals in one phase. Its pauses are cut out of the times. */
export interface MeasuredPhase extends PhaseCoherence {
	readonly phase: Phase;
	readonly measures: Measures;
	readonly isPulse: boolean;
	/** The time from which the heart rate comes, in ms. */
	readonly heartRateMs: number;
	/** The measured breaths per minute. Empty if the phase's breathing rate is withheld. */
	readonly breaths: readonly Span[];
	/** The breaths per minute that the heart rhythm shows, or NaN. Empty if coherence is withheld. */
	readonly heartRhythm: readonly Span[];
}

/** Describes what was measured in the paced phases, and whether the person followed the pacer. */
export function pacingOf(all: readonly MeasuredPhase[], results: PacedResults): Pacing {
	const paced = all.filter(({ phase }) => phase.paced);
	const pacedMs = sum(paced.map(({ phase }) => activeMsOf(phase)));
	const rates = paced.flatMap(({ phase }) => phase.pacer_rate ?? []);
	const min = Math.min(...rates.map((rate) => rate.min));
	const max = Math.max(...rates.map((rate) => rate.max));
	const measuredMs = sum(paced.map((each) => measuredMsOf(each, results)));
	return {
		pacer_rate: rates.length === 0 ? null : { min, max },
		duration_s: Math.round(pacedMs / 1_000),
		source: sourceOf(paced, results),
		measured_percent: Math.min(100, Math.round((100 * measuredMs) / Math.max(1, pacedMs))),
		following: followingOf(paced),
	};
}

/** Whether the measured breaths describe these phases. The heart rhythm does if it covers twice their time. */
export function usesBreaths(phases: readonly MeasuredPhase[]): boolean {
	const breathsMs = lengthOf(phases.flatMap(({ breaths }) => breaths));
	return 2 * breathsMs >= lengthOf(phases.flatMap(({ heartRhythm }) => heartRhythm));
}

/** Returns the time on which the main result rests: coherence, or else the breathing rate, or else the heart rate. */
function measuredMsOf(each: MeasuredPhase, results: PacedResults): number {
	const { measures, phase } = each;
	const msOf = (percent: number | null): number => (activeMsOf(phase) * (percent ?? 0)) / 100;
	if (results.coherence.value !== null) return each.coveredMs ?? 0;
	if (results.breathing_rate.value !== null)
		return measures.breathing_rate.value === null ? 0 : msOf(measures.breathing_quality.value);
	return measures.heart_rate.value === null ? 0 : each.heartRateMs;
}

/** Returns the kind of sensor that these phases were measured with. */
export function sourceOf(paced: readonly MeasuredPhase[], results: PacedResults): Pacing["source"] {
	if (results.heart_rate.value === null) return results.breathing_rate.value === null ? null : "breathing";
	const measured = paced.filter(({ measures }) => measures.heart_rate.value !== null);
	return measured.some(({ isPulse }) => isPulse) ? "pulse" : "heart";
}

/** Returns whether a person followed the pacer in these phases, or null if nothing shows it. */
export function followingOf(paced: readonly MeasuredPhase[]): Following | null {
	const known = paced.filter(({ phase }) => phase.pacer_rate !== undefined);
	const basis = usesBreaths(known) ? "breathing" : "heart";
	const spans = known.flatMap(({ breaths, heartRhythm, phase }) =>
		clip(basis === "breathing" ? breaths : heartRhythm, steadyPartOf(phase)).map((span) => ({
			...span,
			pace: pacerVerdict(span.value, phase.pacer_rate!, basis),
		})),
	);
	const measuredMs = lengthOf(spans);
	if (measuredMs === 0) return null;
	const same = spans.filter(({ pace }) => pace === "followed");
	const other = spans.filter(({ pace }) => pace === "not_followed");
	const share = lengthOf(same) / measuredMs;
	const verdict = verdictOf(share, lengthOf(other) / measuredMs);
	const typical = { followed: same, partly: same, not_followed: other, unclear: [] }[verdict];
	const rate = typical.length === 0 ? null : roundTo(medianOverTime(typical), 1);
	return { verdict, basis, percent: Math.round(100 * share), rate };
}

/** During a ramp, the pacer has not reached its stored rate yet. */
function steadyPartOf(phase: Phase): TimeRange {
	return withinPhase(rangeOf({ from: phase.pacer_rate?.ramp_until ?? phase.from, to: phase.to }), phase);
}

function verdictOf(same: number, other: number): Following["verdict"] {
	if (same >= SHARE.followed) return "followed";
	if (same >= SHARE.partly) return "partly";
	return other >= SHARE.notFollowed ? "not_followed" : "unclear";
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
