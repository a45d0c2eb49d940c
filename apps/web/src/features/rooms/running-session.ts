import { planPacer, progressOf, type SharedPacer, timelineOf, timesOf } from "@sensocto/protocol";
import type { RunningSession } from "@sensocto/protocol/schemas";

/** A room's session and pacer, as the server last sent them. */
export interface ReceivedSession {
	readonly session: RunningSession;
	readonly pacer: SharedPacer | undefined;
	/** The number of phases that had started when the pacer was sent. */
	readonly pacerPhases: number;
}

/** A session's state between two changes of its phase. */
export interface ContinuedSession {
	/** Null after the last phase. */
	readonly session: RunningSession | null;
	readonly pacer: SharedPacer | undefined;
}

/** Returns the server time of the latest start of a phase or of the end. It is never before what the server has sent. */
export function lastChangeAt(session: RunningSession, now: number): number {
	const { end, phases } = timelineOf(timesOf(session), now);
	return Math.max(end ?? phases.at(-1)!.from, Date.parse(session.phases.at(-1)!.from));
}

/** Continues a session by its plan until a server time, so that phases and the pacer need no connection. */
export function continueSession(
	{ pacer, pacerPhases, session }: ReceivedSession,
	now: number,
): ContinuedSession {
	const times = timesOf(session);
	const progress = progressOf({ ...session, ...times }, now);
	return {
		session: progress.to === null ? { ...session, ...progress } : null,
		pacer: pacer && planPacer(pacer, times, pacerPhases, now).pacer,
	};
}
