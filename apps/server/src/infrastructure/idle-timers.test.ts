import { FakeClock } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { coalescingClock, everyWhile } from "./idle-timers.ts";

it("slows a timer down without work, and restores its interval on work or on request", async () => {
	const clock = new FakeClock();
	const every = (ms, fn) => {
		const timer = clock.setInterval(fn, ms);
		return () => clock.clearInterval(timer);
	};
	let [hasWork, calls] = [true, 0];
	const wake = everyWhile(
		{ every },
		25,
		() => hasWork,
		() => calls++,
	);
	const callsIn = async (ms) => {
		calls = 0;
		await clock.advance(ms);
		return calls;
	};
	expect(await callsIn(10_000)).toBe(400);
	hasWork = false;
	expect([await callsIn(2_000), await callsIn(10_000)]).toEqual([80, 20]);
	wake();
	expect([await callsIn(2_000), await callsIn(10_000)]).toEqual([80, 20]);
	hasWork = true;
	expect([await callsIn(500), await callsIn(10_000)]).toEqual([1, 400]);
});

it("runs multiples of 500 ms together, and other intervals at their own times", async () => {
	const base = new FakeClock();
	const start = base.monotonic();
	const clock = coalescingClock({
		monotonic: () => base.monotonic(),
		setInterval: (fn, ms) => base.setInterval(fn, ms),
		clearInterval: (timer) => base.clearInterval(timer),
	});
	const calls = { first: [], early: [], late: [], other: [] };
	const every = (name, ms) => clock.setInterval(() => calls[name].push(base.monotonic() - start), ms);
	const timers = [every("first", 1_000)];
	await base.advance(100);
	timers.push(every("early", 1_000), every("other", 1_200));
	await base.advance(300);
	timers.push(every("late", 1_000));
	await base.advance(2_100);
	for (const timer of timers) clock.clearInterval(timer);
	await base.advance(10_000);
	expect(calls).toEqual({
		first: [1_000, 2_000],
		early: [1_000, 2_000],
		late: [1_500, 2_500],
		other: [1_300, 2_500],
	});
});
