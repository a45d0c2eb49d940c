import { byWeek, kindsOf, likeSessions, MIN_TREND_WEEKS, roundTo, WEEK_MS } from "@sensocto/protocol";
import type { PacedResults, ProgressEntry, Trend, Trends } from "@sensocto/protocol/schemas";
import { SESSION_MEASURES, studentQuantile } from "@sensocto/signals";

/** After a longer time without a result, a person starts again, in ms. */
const BREAK_MS = 8 * WEEK_MS;
/** Number of weeks whose mean is the value at the start, and the recent value. */
const END_WEEKS = 2;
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

/** Tests the slope of the weekly means, because good and bad days come in runs, which single sessions would pass off as a change. */
function trendOf(weeks: readonly (readonly ProgressEntry[])[], key: keyof PacedResults): Trend {
	const { error, scale } = SESSION_MEASURES[key];
	const means = weeks.flatMap((week): WeeklyMean[] => {
		const measured = week.filter(({ results }) => results[key].value !== null);
		if (measured.length === 0) return [];
		const at = mean(measured.map(({ from }) => Date.parse(from)));
		return [{ at, value: mean(measured.map(({ results }) => scale.to(results[key].value!))) }];
	});
	const levelOf = (some: readonly WeeklyMean[]): number =>
		roundTo(scale.from(mean(some.map(({ value }) => value))), 1);
	const weekly_means = means.map((week) => levelOf([week]));
	if (means.length < MIN_TREND_WEEKS)
		return { verdict: "too_few_weeks", weeks: means.length, start: null, recent: null, weekly_means };
	const start = levelOf(means.slice(0, END_WEEKS));
	const recent = levelOf(means.slice(-END_WEEKS));
	const direction = directionOf(means);
	// The two values must agree with the test, and differ by more than the measurement's error.
	const isClear = direction * (recent - start) >= error;
	const change = direction > 0 ? "higher" : "lower";
	return { verdict: isClear ? change : "no_clear_change", weeks: means.length, start, recent, weekly_means };
}

/** Returns the sign of the least-squares slope, or 0 unless its two-sided t-test is significant at 5 %. */
function directionOf(means: readonly WeeklyMean[]): number {
	const meanAt = mean(means.map(({ at }) => at));
	const meanValue = mean(means.map(({ value }) => value));
	const centred = means.map(({ at, value }) => ({ x: at - meanAt, y: value - meanValue }));
	const spread = mean(centred.map(({ x }) => x ** 2));
	const slope = mean(centred.map(({ x, y }) => x * y)) / spread;
	const residual = mean(centred.map(({ x, y }) => (y - slope * x) ** 2));
	const degrees = means.length - 2;
	const standardError = Math.sqrt(residual / spread / degrees);
	return Math.abs(slope) > studentQuantile(degrees) * standardError ? Math.sign(slope) : 0;
}

const mean = (values: readonly number[]): number =>
	values.reduce((sum, value) => sum + value, 0) / values.length;
