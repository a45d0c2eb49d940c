import { CURRENT_RESULT_MS } from "./like-sessions.ts";
import type { ProgressEntry } from "./schemas/responses/report-responses.ts";

/** The highest answer to "How do you feel?" that is bad, and the number of those in a row that is a concern. */
const BAD_FEELING = { max: 2, inARow: 3 };

/** Returns the newest practices whose last answer was bad, up to the first better one. Those without an answer are skipped. */
export function badFeelingsOf(sessions: readonly ProgressEntry[]): ProgressEntry[] {
	const bad: ProgressEntry[] = [];
	for (const session of sessions) {
		const answer = session.feeling?.after ?? session.feeling?.before;
		if (answer === undefined) continue;
		if (answer > BAD_FEELING.max) break;
		bad.push(session);
	}
	return bad;
}

/** Returns the number of bad feelings in a row if they are a reason for concern now, or else 0. `sessions` are newest first. */
export function currentBadFeelings(sessions: readonly ProgressEntry[], nowMs: number): number {
	const bad = badFeelingsOf(sessions);
	if (bad.length < BAD_FEELING.inARow) return 0;
	return nowMs - Date.parse(bad[0]!.from) <= CURRENT_RESULT_MS ? bad.length : 0;
}
