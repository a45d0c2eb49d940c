import { waitUntil } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { summingThreads } from "./testing/example-threads.ts";
import { waitingThreads } from "./testing/waiting-threads.ts";
import { THREAD_LANES } from "./thread-lanes.ts";

const immediately = { wait: async () => {} };

it("reads a message while every other lane is full, and then runs the jobs that have waited", async () => {
	const { messages, ...others } = waitingThreads;
	const end = Promise.withResolvers<void>();
	let started = 0;
	const occupy = (): Promise<void> => {
		started += 1;
		return end.promise;
	};
	const jobs = Object.values(others).flatMap((threads) =>
		Array.from({ length: 5 }, () => threads.withThread({}, occupy)),
	);
	expect(await messages.run(null, immediately)).toBeGreaterThan(0);
	expect(started).toBe(4 + 4 + 1 + 1);
	end.resolve();
	await Promise.all(jobs);
	expect(started).toBe(jobs.length);
});

it("lets a job wait for a job of another lane", async () => {
	const { imports, other } = waitingThreads;
	let inner = 0;
	const wait = async (): Promise<void> => {
		inner = await other.run(null, immediately);
	};
	const outer = await imports.run(null, { wait });
	expect(new Set([0, inner, outer]).size).toBe(3);
});

it("lets callers take turns", async () => {
	const order: string[] = [];
	const run = (caller: string) => waitingThreads.other.withThread({ caller }, async () => order.push(caller));
	await Promise.all(["ann", "ann", "ann", "ann", "bob"].map(run));
	expect(order).toEqual(["ann", "ann", "bob", "ann", "ann"]);
});

it("runs the jobs of different modules on the same threads, however many run at a time", async () => {
	const { concurrency } = THREAD_LANES.analyses;
	const sum = async () => (await summingThreads.run(0, { term: async (n) => n })).threadId;
	let started = 0;
	const wait = async (): Promise<void> => {
		started += 1;
		await waitUntil(() => started === concurrency);
	};
	const first = await sum();
	expect(await waitingThreads.analyses.run(null, immediately)).toBe(first);
	const all = await Promise.all(
		Array.from({ length: concurrency }, () => waitingThreads.analyses.run(null, { wait })),
	);
	expect(new Set(all).size).toBe(concurrency);
	expect(all).toEqual(expect.arrayContaining([first, ...(await Promise.all(all.map(sum)))]));
});
