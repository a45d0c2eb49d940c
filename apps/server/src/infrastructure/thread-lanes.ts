import { DAY_MS, phrase, SensoctoError } from "@sensocto/protocol";
import type { FairQueueOptions } from "./fair-queue.ts";

/** The limits of one lane. `concurrency` is its maximum number of threads, busy or idle. */
export type LaneLimits = Omit<FairQueueOptions, "clock">;

const ANALYSIS_THREADS = 4;

const serverFull = (): Error => new SensoctoError("server_full", { of: phrase`memory`, retry_after: 5 });

/** Many may wait, because a whole group opens its results at the same time. */
const ANALYSES: LaneLimits = {
	concurrency: ANALYSIS_THREADS,
	limit: 256,
	waitMs: 20_000,
	busy: () => new SensoctoError("too_many_analyses", { limit: ANALYSIS_THREADS }),
};

/**
 * All worker threads of a process, by the kind of their work.
 *
 * A lane never lends or borrows a thread. An import, a slow download or a report therefore cannot delay a device's
 * message. A job may wait for a job of another lane, but never for one of its own, which could deadlock.
 */
export const THREAD_LANES = {
	messages: { concurrency: 2, limit: 1_000, waitMs: 120_000, busy: serverFull },
	analyses: ANALYSES,
	exports: ANALYSES,
	/** `Imports` has a queue of its own, because most of an import's work follows the parsing. */
	imports: { concurrency: 1, limit: 1_000, waitMs: DAY_MS, busy: serverFull },
	/** Rare jobs of a few seconds: long scenarios and the API description. */
	other: { concurrency: 1, limit: 1_000, waitMs: 120_000, busy: serverFull },
} as const satisfies Record<string, LaneLimits>;

export type LaneName = keyof typeof THREAD_LANES;
