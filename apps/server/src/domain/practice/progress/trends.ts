import { byWeek, kindsOf, likeSessions, MIN_TREND_WEEKS, roundTo, WEEK_MS } from "@sensocto/protocol";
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
/** Maximum number of kinds of session that get trends. */
const MAX_KINDS = 12;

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
			const { duration_s, is_resting, pacer_rate, source } = pacing;
			return {
				session_id: id,
				conditions: { ...(is_resting && { is_resting }), pacer_rate, source, duration_s },
				from: alike[0]!.from,
				to: alike.at(-1)!.from,
				measures: {
					coherence: trendOf(weeks, "coherence"),
					heart_swing: trendOf(weeks, "heart_swing"),
					heart_rate: trendOf(weeks, "heart_rate"),
					rmssd: trendOf(weeks, "rmssd"),
					breathing_rate: trendOf(weeks, "breathing_rate"),
				},
			};
		});
}

/** Compares the first sessions with the latest ones, which also finds a gain that came early and stayed. */
function trendOf(weeks: readonly (readonly ProgressEntry[])[], key: keyof PacedResults): Trend {
	const { scale } = SESSION_MEASURES[key];
	const scaled = ({ results }: ProgressEntry): number => scale.to(results[key].value!);
	const unscaled = (value: number): number => roundTo(scale.from(value), 1);
	const measured = weeks
		.map((week) => week.filter(({ results }) => results[key].value !== null))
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
	const isLarge = Math.abs(recent - start) >= SMALLEST_CHANGE[key](Math.min(start, recent));
	const isSteady = directionOf(means) === Math.sign(recent - start);
	const isClear = isLarge && (isSteady || isReliableChange(first, last, values));
	const change = recent > start ? "higher" : "lower";
	return { verdict: isClear ? change : "no_clear_change", weeks: means.length, start, recent, weekly_means };
}

/** Whether two means differ by more than the scatter explains. That comes from successive sessions, so a real change hardly adds to it. */
function isReliableChange(
	first: readonly number[],
	last: readonly number[],
	all: readonly number[],
): boolean {
	const variance = mean(all.slice(1).map((value, index) => (value - all[index]!) ** 2)) / 2;
	const standardError = Math.sqrt(variance / first.length + variance / last.length);
	const limit =
		RELIABLE.errors + RELIABLE.growth * Math.log(Math.max(1, all.length / RELIABLE.afterSessions));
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
