import * as fc from "fast-check";
import { expect, it, onTestFinished, vi } from "vitest";
import { sendNewest } from "./send-newest.ts";

it("keeps the order and the interval, and sends the last value, also after failures", async () => {
	vi.useFakeTimers();
	onTestFinished(() => void vi.useRealTimers());
	const move = fc.record({ pauseMs: fc.nat(80), replyMs: fc.nat(200), fails: fc.boolean() });
	const property = fc.asyncProperty(fc.array(move, { minLength: 1, maxLength: 30 }), async (moves) => {
		const sent: { index: number; atMs: number }[] = [];
		const send = sendNewest(async (index: number) => {
			sent.push({ index, atMs: Date.now() });
			await new Promise((resolve) => setTimeout(resolve, moves[index]!.replyMs));
			if (moves[index]!.fails) throw new Error("rejected");
		}, 50);
		let hasFailed: Promise<boolean> | undefined;
		for (const [index, { pauseMs }] of moves.entries()) {
			hasFailed = send(index).then(
				() => false,
				() => true,
			);
			await vi.advanceTimersByTimeAsync(pauseMs);
		}
		await vi.runAllTimersAsync();
		expect(sent.at(-1)!.index).toBe(moves.length - 1);
		expect(await hasFailed).toBe(moves.at(-1)!.fails);
		for (const [at, { atMs, index }] of sent.slice(1).entries()) {
			const before = sent[at]!;
			expect(index).toBeGreaterThan(before.index);
			expect(atMs - before.atMs).toBeGreaterThanOrEqual(Math.max(50, moves[before.index]!.replyMs));
		}
	});
	await fc.assert(property);
});
