import { DAY_MS, phrase, SensoctoError } from "@sensocto/protocol";
import type { FairQueueOptions } from "./fair-queue.ts";
import { WORK_RESOURCES } from "./work-queue.ts";

/** The limits of one lane. `concurrency` is its maximum number of threads, busy or idle. */
export type LaneLimits = Omit<FairQueueOptions, "clock">;

const serverFull = (): Error => new SensoctoError("server_full", { of: phrase`memory`, retry_after: 5 });

/** The queue of heavy work admits these jobs, so none of them waits in its lane. */
const HEAVY: LaneLimits = {
	concurrency: WORK_RESOURCES.threads.all,
	limit: 256,
	waitMs: 20_000,
	busy: serverFull,
};

/**
 * All worker threads of a process, by the kind of their work.
 *
 * A lane never lends or borrows a thread. An import, a slow download or a report therefore cannot delay a device's
 * message. A job may wait for a job of another lane, but never for one of its own, which could deadlock.
 */
export const THREAD_LANES = {
	messages: { concurrency: 2, limit: 1_000, waitMs: 120_000, busy: serverFull },
	analyses: HEAVY,
	/** Its jobs share the threads; see `SharedThreads`. */
	exports: HEAVY,
	/** `Imports` has a queue of its own, because most of an import's work follows the parsing. */
	imports: { concurrency: 1, limit: 1_000, waitMs: DAY_MS, busy: serverFull },
	/** Rare jobs of a few seconds: long scenarios and the API description. */
	other: { concurrency: 1, limit: 1_000, waitMs: 120_000, busy: serverFull },
} as const satisfies Record<string, LaneLimits>;

export type LaneName = keyof typeof THREAD_LANES;
