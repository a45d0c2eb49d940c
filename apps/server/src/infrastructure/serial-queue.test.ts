import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "vitest";
import { SerialQueue } from "./serial-queue.ts";

it("starts a task only after the previous one has finished, even if that one fails", async () => {
	const queue = new SerialQueue();
	const first = Promise.withResolvers<void>();
	const started: string[] = [];
	const failed = expect(queue.run(() => first.promise)).rejects.toThrow("disk full");
	const second = queue.run(async () => started.push("second"));
	await nextTurn();
	expect(started).toEqual([]);
	first.reject(new Error("disk full"));
	await queue.settled;
	expect(started).toEqual(["second"]);
	expect(await second).toBe(1);
	await failed;
});

it("rejects a task beyond its limit without starting it, and accepts one as soon as another has finished", async () => {
	const queue = new SerialQueue({ tasks: 2, busy: () => new Error("busy") });
	const started: number[] = [];
	const run = (n: number) => queue.run(async () => started.push(n));
	const [first, second, third] = [run(1), run(2), run(3)];
	await expect(third).rejects.toThrow("busy");
	await first;
	await Promise.all([second, run(4)]);
	expect([started, queue.size]).toEqual([[1, 2, 4], 0]);
});
