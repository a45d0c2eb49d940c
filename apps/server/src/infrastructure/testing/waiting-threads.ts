import { threadId } from "node:worker_threads";
import { type LaneName, THREAD_LANES } from "../thread-lanes.ts";
import { type Blocking, Threads } from "../threads.ts";

type Calls = { wait: () => Promise<void> };

function waitForMainThread(_input: null, { wait }: Blocking<Calls>): number {
	wait();
	return threadId;
}

/** Threads for each lane whose job ends when its call returns. The result is the id of the thread. */
export const waitingThreads = Object.fromEntries(
	(Object.keys(THREAD_LANES) as LaneName[]).map((lane) => [
		lane,
		new Threads(new URL(`?${lane}`, import.meta.url).href, lane, waitForMainThread),
	]),
) as Record<LaneName, Threads<null, Calls, number>>;
