import { waitUntil } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { reportingThreads } from "./testing/shared-example.ts";
import { THREAD_LANES } from "./thread-lanes.ts";

const jobOf = (user: string, signal = new AbortController().signal) => ({ user, signal });
const immediately = { report: async () => {} };

it("runs further jobs while more jobs wait than there are threads, and survives their errors", async () => {
	const resume = Promise.withResolvers<void>();
	const threadIds: number[] = [];
	const report = (id: number): Promise<void> => {
		threadIds.push(id);
		return resume.promise;
	};
	const pause = (user: string) => reportingThreads.run(null, { report }, jobOf(user));
	const paused = [..."aaaaa"].map(pause);
	await waitUntil(() => threadIds.length === paused.length, { timeoutMs: 60_000 });
	expect(new Set(threadIds).size).toBe(1);
	paused.push(...[..."bcdef"].map(pause));
	await waitUntil(() => threadIds.length === paused.length, { timeoutMs: 60_000 });
	expect(new Set(threadIds).size).toBe(THREAD_LANES.exports.concurrency);

	await reportingThreads.run(null, immediately, jobOf("a"));
	await expect(reportingThreads.run("bug", immediately, jobOf("a"))).rejects.toThrow("a bug");
	const refusing = { report: () => Promise.reject(new Error("refused")) };
	await expect(reportingThreads.run(null, refusing, jobOf("a"))).rejects.toThrow("refused");
	const left = AbortSignal.abort(new Error("left"));
	await expect(reportingThreads.run(null, immediately, jobOf("a", left))).rejects.toThrow("left");

	resume.resolve();
	await Promise.all(paused);
}, 90_000);
