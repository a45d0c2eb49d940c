import { SensoctoError } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { summingThreads } from "./testing/example-threads.ts";

const calls = { term: async (n: number) => n };

it("runs concurrent jobs on separate threads, answers their calls, and reuses the threads", async () => {
	const both = await Promise.all([summingThreads.run(1_000, calls), summingThreads.run(3, calls)]);
	expect(both.map(({ sum }) => sum)).toEqual([499_500, 3]);
	const ids = both.map(({ threadId }) => threadId);
	expect(new Set([0, ...ids]).size).toBe(3);
	expect(ids).toContain((await summingThreads.run(1, calls)).threadId);
});

it.each([new SensoctoError("room_full", { limit: 1, of: "things" }), new Error("a bug in a call")])(
	"passes on the error of a call: %s",
	async (error) => {
		await expect(summingThreads.run(1, { term: () => Promise.reject(error) })).rejects.toEqual(error);
		expect((await summingThreads.run(3, calls)).sum).toBe(3);
	},
);

it("replaces a thread that has crashed", async () => {
	await expect(summingThreads.run(-1, calls)).rejects.toThrow("Invalid array length");
	expect((await summingThreads.run(3, calls)).sum).toBe(3);
});

it("stops a job that is aborted, and throws the reason", async () => {
	const abort = new AbortController();
	const reason = new SensoctoError("import_cancelled");
	const term = async (n: number) => {
		if (n === 2) abort.abort(reason);
		return n;
	};
	await expect(summingThreads.run(1_000, { term }, { signal: abort.signal })).rejects.toBe(reason);
	expect((await summingThreads.run(3, calls)).sum).toBe(3);
});
