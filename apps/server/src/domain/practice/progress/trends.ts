import {
	byWeek,
	kindsOf,
	likeSessions,
	MIN_TREND_WEEKS,
	roundSignificant,
	roundTo,
	WEEK_MS,
} from "@sensocto/protocol";
import type { PacedResults, ProgressEntry, Trend, Trends } from "@sensocto/protocol/schemas";
import { mean, SESSION_MEASURES, studentQuantile } from "@sensocto/signals";

/** After a longer time without a result, a person starts again, in ms. */
const BREAK_MS = 8 * WEEK_MS;
/** Maximum numbers of sessions in the two means. The start is short, because people learn most in their first days. */
const SESSIONS = { start: 5, recent: 15 };
/** A reliable change in standard errors. It grows after some sessions, because each weekly look is another chance of a false one. */
const RELIABLE = { errors: 2.5, growth: 3, afterSessions: 20 };
/** A slope must exceed its limit for 5 % by this factor, for the same reason. */
const SLOPE_MARGIN = 1.5;
/** The smallest change that matters, given the lower mean. Each is well above the effect of a session's length. */
const SMALLEST_CHANGE: Record<keyof PacedResults, (lower: number) => number> = {
	coherence: () => 10,
	heart_swing: (lower) => Math.max(SESSION_MEASURES.heart_swing.error, lower / 4),
	rmssd: (lower) => Math.max(SESSION_MEASURES.rmssd.error, lower / 4),
	heart_rate: () => SESSION_MEASURES.heart_rate.error,
	breathing_rate: () => SESSION_MEASURES.breathing_rate.error,
};
/** A feedback's level has no known scale, so its change must exceed the scatter of 95 % of the sessions by this factor. */
const SMALLEST_LEVEL_CHANGE = 1.3;
/** Maximum number of kinds of session that get trends. */
const MAX_KINDS = 12;

/** How the values of a measure are compared. */
interface Measure {
	readonly key: keyof Trends["measures"];
	readonly scaled: (value: number) => number;
	/** Reverses `scaled`, and rounds. */
	readonly unscaled: (scaled: number) => number;
	/** Returns the smallest change that matters, given the lower mean and the distance within which 95 % of the sessions scatter. */
	readonly smallestChange: (lower: number, scatter: number) => number;
}

function bodyMeasure(key: keyof PacedResults): Measure {
	const { scale } = SESSION_MEASURES[key];
	const unscaled = (value: number): number => roundTo(scale.from(value), 1);
	return { key, scaled: scale.to, unscaled, smallestChange: SMALLEST_CHANGE[key] };
}

/** The time on target has no trend, because each session has its own target. */
const LEVEL: Measure = {
	key: "feedback_mean",
	scaled: (value) => value,
	unscaled: roundSignificant,
	smallestChange: (_, scatter) => SMALLEST_LEVEL_CHANGE * scatter,
};

/** One week's mean on the measure's scale, and the mean time of its sessions in ms. */
interface WeeklyMean {
	readonly at: number;
	readonly value: number;
}

/** Returns the measured sessions after a person's last long break. Both lists are newest first. */
function sinceBreak(entries: readonly ProgressEntry[]): ProgressEntry[] {
	const measured = entries.filter(({ pacing }) => pacing.source !== null);
	const first = measured.findIndex((entry, index) => {
		const earlier = measured[index + 1];
		return earlier === undefined || isBreak(earlier.from, entry.from);
	});
	return measured.slice(0, first + 1);
}

const isBreak = (from: string, to: string): boolean => Date.parse(to) - Date.parse(from) > BREAK_MS;

/** Whether a session that is older than `entries` (newest first) is too old for their trends. */
export function isBeforeBreak(from: string, entries: readonly ProgressEntry[]): boolean {
	const first = sinceBreak(entries).at(-1);
	return first !== undefined && isBreak(from, first.from);
}

/** Returns the trends of each kind of session, in the order of `kindsOf`. `entries` are newest first. */
export function trendsOf(entries: readonly ProgressEntry[]): Trends[] {
	const course = sinceBreak(entries).reverse();
	return kindsOf(course)
		.slice(0, MAX_KINDS)
		.map(({ id, pacing }) => {
			const alike = likeSessions(course, pacing);
			const weeks = byWeek(alike);
			const { duration_s, feedback, is_resting, pacer_rate, source } = pacing;
			return {
				session_id: id,
				conditions: {
					...(is_resting && { is_resting }),
					...(feedback && { feedback }),
					pacer_rate,
					source,
					duration_s,
				},
				from: alike[0]!.from,
				to: alike.at(-1)!.from,
				measures: {
					coherence: trendOf(weeks, bodyMeasure("coherence")),
					heart_swing: trendOf(weeks, bodyMeasure("heart_swing")),
					heart_rate: trendOf(weeks, bodyMeasure("heart_rate")),
					rmssd: trendOf(weeks, bodyMeasure("rmssd")),
					breathing_rate: trendOf(weeks, bodyMeasure("breathing_rate")),
					...(feedback && { feedback_mean: trendOf(weeks, LEVEL) }),
				},
			};
		});
}

/** Compares the first sessions with the latest ones, which also finds a gain that came early and stayed. */
function trendOf(weeks: readonly (readonly ProgressEntry[])[], measure: Measure): Trend {
	const { key, smallestChange, unscaled } = measure;
	const scaled = ({ results }: ProgressEntry): number => measure.scaled(results[key]!.value!);
	const measured = weeks
		.map((week) => week.filter(({ results }) => typeof results[key]?.value === "number"))
		.filter((week) => week.length > 0);
	const means = measured.map((week) => ({
		at: mean(week.map(({ from }) => Date.parse(from))),
		value: mean(week.map(scaled)),
	}));
	const weekly_means = means.map(({ value }) => unscaled(value));
	if (means.length < MIN_TREND_WEEKS)
		return { verdict: "too_few_weeks", weeks: means.length, start: null, recent: null, weekly_means };
	const values = measured.flat().map(scaled);
	const half = Math.floor(values.length / 2);
	const first = values.slice(0, Math.min(SESSIONS.start, half));
	const last = values.slice(-Math.min(SESSIONS.recent, half));
	const start = unscaled(mean(first));
	const recent = unscaled(mean(last));
	// The scatter comes from successive sessions, so a real change hardly adds to it.
	const variance = mean(values.slice(1).map((value, index) => (value - values[index]!) ** 2)) / 2;
	const smallest = smallestChange(
		Math.min(start, recent),
		studentQuantile(values.length - 1) * Math.sqrt(variance),
	);
	const isLarge = recent !== start && Math.abs(recent - start) >= smallest;
	const isSteady = directionOf(means) === Math.sign(recent - start);
	const isClear = isLarge && (isSteady || isReliableChange(first, last, variance, values.length));
	const change = recent > start ? "higher" : "lower";
	return { verdict: isClear ? change : "no_clear_change", weeks: means.length, start, recent, weekly_means };
}

/** Whether two means differ by more than the scatter explains. */
function isReliableChange(
	first: readonly number[],
	last: readonly number[],
	variance: number,
	sessions: number,
): boolean {
	const standardError = Math.sqrt(variance / first.length + variance / last.length);
	const limit = RELIABLE.errors + RELIABLE.growth * Math.log(Math.max(1, sessions / RELIABLE.afterSessions));
	return Math.abs(mean(last) - mean(first)) > limit * standardError;
}

/** Returns the sign of the least-squares slope, or 0 unless it passes a t-test. It uses weeks, because good and bad days come in runs. */
function directionOf(means: readonly WeeklyMean[]): number {
	const meanAt = mean(means.map(({ at }) => at));
	const meanValue = mean(means.map(({ value }) => value));
	const centred = means.map(({ at, value }) => ({ x: at - meanAt, y: value - meanValue }));
	const spread = mean(centred.map(({ x }) => x ** 2));
	const slope = mean(centred.map(({ x, y }) => x * y)) / spread;
	const residual = mean(centred.map(({ x, y }) => (y - slope * x) ** 2));
	const degrees = means.length - 2;
	const standardError = Math.sqrt(residual / spread / degrees);
	return Math.abs(slope) > SLOPE_MARGIN * studentQuantile(degrees) * standardError ? Math.sign(slope) : 0;
}
