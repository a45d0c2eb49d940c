import { expect, it } from "vitest";
import { KeyedQueue } from "./keyed-queue.ts";

it("orders the tasks of one key, lets other keys pass, and forgets idle keys", async () => {
	const queue = new KeyedQueue<string>();
	const first = Promise.withResolvers<void>();
	const second = Promise.withResolvers<void>();
	const started: string[] = [];
	const failed = expect(queue.run("ann", () => first.promise)).rejects.toThrow("disk full");
	const waiting = queue.run("ann", () => second.promise);
	await queue.run("bob", async () => started.push("bob"));
	expect(queue.size).toBe(1);
	first.reject(new Error("disk full"));
	await failed;
	const last = queue.run("ann", async () => started.push("ann"));
	await queue.run("bob", async () => started.push("bob"));
	second.resolve();
	await Promise.all([waiting, last]);
	expect([started, queue.size]).toEqual([["bob", "bob", "ann"], 0]);
});
