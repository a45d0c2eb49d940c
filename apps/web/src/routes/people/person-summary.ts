import type { HostedPerson, Pacing } from "@sensocto/protocol/schemas";
import { kindsOf, likeSessions } from "../../features/practice/like-sessions.ts";
import {
	measuredIn,
	type ProgressEntry,
	type ProgressMeasure,
	valuesOf,
} from "../../features/practice/progress-measures.ts";

/** Number of sessions in a trend. */
const TREND_SESSIONS = 6;
/** Maximum number of sessions in one response of the server. */
const MAX_PAGE = 30;

/** One calendar day of the last week. */
export interface PracticeDay {
	/** The start of the day in the user's time zone, in ms. */
	readonly at: number;
	readonly hasPractice: boolean;
}

/** The columns of a person's row that are computed from their signals. */
export interface PersonSummary {
	/** The measured time of the paced phases in the last 7 days. */
	readonly measuredMinutes: number;
	/** The conditions of the last paced session. */
	readonly lastPacing: Pacing | undefined;
	/** The main result in the last comparable session and in those like it, oldest first. */
	readonly trend: { readonly measure: ProgressMeasure; readonly values: readonly number[] } | undefined;
}

/** Returns the last seven calendar days, ending with today. */
export function practiceDays({ recent_sessions }: HostedPerson, nowMs: number): PracticeDay[] {
	const startOfDay = (at: number | string, offset = 0): number => {
		const date = new Date(at);
		return new Date(date.getFullYear(), date.getMonth(), date.getDate() + offset).getTime();
	};
	const practised = new Set(
		recent_sessions.filter((each) => each.is_practice).map(({ from }) => startOfDay(from)),
	);
	const days = Array.from({ length: 7 }, (_, index) => startOfDay(nowMs, index - 6));
	return days.map((at) => ({ at, hasPractice: practised.has(at) }));
}

/** Reads as many of a person's results as a summary needs, newest first. */
export async function readResults(
	{ recent_sessions }: HostedPerson,
	readPage: (limit: number, before?: string) => Promise<{ sessions: ProgressEntry[]; has_more: boolean }>,
): Promise<ProgressEntry[]> {
	const wanted = Math.max(TREND_SESSIONS, recent_sessions.length);
	const results: ProgressEntry[] = [];
	while (results.length < wanted) {
		const page = await readPage(Math.min(MAX_PAGE, wanted - results.length), results.at(-1)?.from);
		results.push(...page.sessions);
		if (!page.has_more) break;
	}
	return results;
}

/** Summarises a person's results, which are newest first. */
export function summarise(
	{ recent_sessions }: HostedPerson,
	results: readonly ProgressEntry[],
): PersonSummary {
	const recent = results.filter(({ id }) => recent_sessions.some((each) => each.id === id));
	const measuredS = recent.reduce(
		(sum, { pacing }) => sum + (pacing.duration_s * pacing.measured_percent) / 100,
		0,
	);
	const entries = results.toReversed();
	const [reference] = kindsOf(entries);
	const alike = reference === undefined ? [] : likeSessions(entries, reference.pacing).slice(-TREND_SESSIONS);
	const [measure] = measuredIn(alike);
	return {
		measuredMinutes: measuredS / 60,
		lastPacing: results[0]?.pacing,
		trend: measure && { measure, values: valuesOf(alike, measure.key) },
	};
}
