import { threadId } from "node:worker_threads";
import { Threads } from "../threads.ts";

/** Adds up the numbers that the main thread returns for 0 to `count` − 1. A negative count is a bug. */
export const summingThreads = new Threads<
	number,
	{ term: (n: number) => Promise<number> },
	{ sum: number; threadId: number }
>(import.meta.url, "analyses", (count, { term }) => ({
	sum: [...Array(count).keys()].reduce((sum, n) => sum + term(n), 0),
	threadId,
}));
