import { HOUR_MS, MINUTE_MS, SESSION_LIMITS } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { DatabaseLogger } from "../../infrastructure/database/database.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { Work } from "../../infrastructure/heavy-work.ts";
import { Job, type Pace, unpaced } from "../../infrastructure/job.ts";
import { UNRESTRICTED } from "../../policy/identity.ts";
import type { SignalOpener } from "../reading/signal-opener.ts";
import type { RecordingRows } from "../recordings/recording-rows.ts";
import type { Sessions } from "../recordings/sessions/sessions.ts";
import { readerOf } from "./member-signals.ts";
import { SUMMARY } from "./person-results.ts";
import type { SessionResults } from "./session-results.ts";
import { isFeedbackSession, isPacedSession, isRestingReading, subjectOf } from "./subjects.ts";

/** The time from the start to the first run, and between two runs, in ms. */
const SCHEDULE = { firstMs: MINUTE_MS, everyMs: 10 * MINUTE_MS };
/** The share of the time that the job may take. */
const SHARE = 0.2;
/** Number of sessions per step. */
const BATCH = 25;
/** Each run checks the sessions of this time again, in ms, because the merging of their hours discards their results. */
const RECENT_MS = 1_000 * SESSION_LIMITS.durationS + 3 * HOUR_MS;

const ID_RANGE = { min: "00000000-0000-0000-0000-000000000000", max: "ffffffff-ffff-ffff-ffff-ffffffffffff" };

/** Dependencies of {@link ResultsFiller}. */
export interface ResultsFillerContext {
	readonly clock: Clock;
	readonly opener: SignalOpener;
	readonly isLeader: () => boolean;
	readonly log: DatabaseLogger;
	readonly results: Pick<SessionResults, "lookUp">;
	readonly rows: Pick<RecordingRows, "endedSessionIds">;
	readonly sessions: Pick<Sessions, "withIds">;
}

/**
 * Stores the results that Progress and People need, before a page requests them.
 *
 * 1. A process checks all sessions once, newest first. Its later runs check only the recent ones.
 * 2. It analyses one person at a time, so requests always find a free thread.
 * 3. A step that fails is not repeated for older sessions. Requests compute what is missing.
 */
export class ResultsFiller implements Worker {
	readonly #context: ResultsFillerContext;
	/** The older sessions from this id on have been checked. */
	#checkedFrom = ID_RANGE.max;
	readonly job: Job;

	constructor(context: ResultsFillerContext) {
		this.#context = context;
		this.job = new Job({ name: "Store the results of sessions", everyMs: SCHEDULE.everyMs, ...context });
	}

	start(scope: Scope): void {
		const pace = this.job.pace(scope, () => SHARE);
		this.job.start(scope, () => this.run(pace), { pollMs: SCHEDULE.everyMs, isDue: this.#context.isLeader });
		scope.after(SCHEDULE.firstMs, () => this.job.runIfDue());
	}

	/** @returns the number of results that were missing */
	async run(pace: Pace = unpaced): Promise<number> {
		const { clock, rows } = this.#context;
		const recentFrom = uuidV7(clock.now() - RECENT_MS);
		let filled = 0;
		for (let below: string | undefined = ID_RANGE.max; below !== undefined;) {
			const ids: string[] = await rows.endedSessionIds(recentFrom, below, BATCH);
			filled += await Work.run(undefined, undefined, (work) => this.#fill(ids, pace, work));
			below = ids[BATCH - 1];
		}
		while (this.#checkedFrom !== ID_RANGE.min) {
			const ids = await rows.endedSessionIds(ID_RANGE.min, this.#checkedFrom, BATCH);
			this.#checkedFrom = ids[BATCH - 1] ?? ID_RANGE.min;
			filled += await Work.run(undefined, undefined, (work) => this.#fill(ids, pace, work));
		}
		return filled;
	}

	async #fill(sessionIds: readonly string[], pace: Pace, work: Work): Promise<number> {
		if (sessionIds.length === 0) return 0;
		const { clock, opener, results, sessions } = this.#context;
		const lookups = await pace(async () => {
			const subjects = (await sessions.withIds(UNRESTRICTED, sessionIds)).map((session) =>
				subjectOf(session, clock.now()),
			);
			const attendances = subjects
				.filter(
					(subject) => isPacedSession(subject) || isFeedbackSession(subject) || isRestingReading(subject),
				)
				.flatMap((subject) => subject.members.map((member) => ({ subject, member })));
			return results.lookUp(
				{ ...readerOf(opener, UNRESTRICTED, work), isAudited: false },
				attendances,
				SUMMARY,
			);
		});
		const missing = lookups.filter(({ isReady }) => !isReady);
		for (const lookup of missing) await pace(lookup.get);
		return missing.length;
	}
}
