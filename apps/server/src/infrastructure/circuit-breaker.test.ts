import { FakeClock } from "@sensocto/testkit";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { CircuitBreaker, type CircuitBreakerOptions } from "./circuit-breaker.ts";
import { Breakers } from "./circuit-breakers.ts";
import { ModelBreaker } from "./testing/model-breaker.ts";

class Refused extends Error {}

function setUp(options: Partial<CircuitBreakerOptions> = {}) {
	const clock = new FakeClock();
	const changes: string[] = [];
	const breaker = new CircuitBreaker({
		name: "store",
		clock,
		random: () => 0.5,
		probeRetryMs: 1_000,
		refused: (retryMs) => new Refused(String(retryMs)),
		onChange: (state, failures) => changes.push(`${state} ${failures}`),
		...options,
	});
	/** Makes one call and returns its outcome. */
	const call = async (failed: boolean) => {
		try {
			breaker.begin().end(failed);
			return failed ? "Broken" : "answer";
		} catch (error) {
			return (error as Error).constructor.name;
		}
	};
	const fail = async (times: number) => {
		for (let n = 0; n < times; n++) await call(true);
	};
	return { breaker, call, changes, clock, fail };
}

describe("CircuitBreaker", () => {
	it("opens when half of at least five calls fail, and then rejects calls", async () => {
		const { breaker, call, changes } = setUp();
		for (const failed of [true, false, true, false]) await call(failed);
		expect(breaker.state).toBe("closed");
		expect(await call(true)).toBe("Broken");
		expect(changes).toEqual(["open 3"]);
		expect(() => breaker.begin()).toThrow(new Refused("30000"));
	});

	it("considers only the last 20 calls within 30 s", async () => {
		const { breaker, call, clock, fail } = setUp();
		await fail(4);
		await clock.advance(30_000);
		await call(false);
		await fail(3);
		// Three of the four calls in the window failed, which is too few calls for the ratio to apply.
		expect(breaker.state).toBe("closed");
		for (let n = 0; n < 20; n++) await call(false);
		expect(breaker.view()).toMatchObject({ state: "closed", failures: 0 });
	});

	it("opens after five consecutive failures, however far apart", async () => {
		const { breaker, call, clock } = setUp();
		for (let n = 0; n < 5; n++) {
			expect(breaker.state).toBe("closed");
			await clock.advance(60_000);
			await call(true);
		}
		expect(breaker.state).toBe("open");
	});

	it("allows one probe at a time after the open time, and closes after three successes", async () => {
		const { breaker, call, changes, clock, fail } = setUp();
		await fail(5);
		expect(breaker.view().retryAt).toBe(clock.now() + 30_000);
		await clock.advance(29_999);
		expect(await call(false)).toBe("Refused");
		await clock.advance(1);
		expect(breaker.view()).toMatchObject({ state: "half-open", retryAt: null });
		const probe = breaker.begin();
		expect(await call(false)).toBe("Refused");
		probe.end(false);
		expect(await call(false)).toBe("answer");
		expect(breaker.state).toBe("half-open");
		expect(await call(false)).toBe("answer");
		expect(changes).toEqual(["open 5", "half-open 5", "closed 0"]);
		expect(await call(true)).toBe("Broken");
		expect(breaker.state).toBe("closed");
	});

	it("doubles the open time with each failed probe up to five minutes, and resets it once closed", async () => {
		const { breaker, call, clock, fail } = setUp();
		await fail(5);
		const waits: number[] = [];
		for (let n = 0; n < 6; n++) {
			const waitMs = breaker.view().retryAt! - clock.now();
			waits.push(waitMs);
			await clock.advance(waitMs);
			await call(true);
		}
		expect(waits).toEqual([30_000, 60_000, 120_000, 240_000, 300_000, 300_000]);
		await clock.advance(300_000);
		for (let n = 0; n < 3; n++) await call(false);
		await fail(5);
		expect(breaker.view().retryAt! - clock.now()).toBe(30_000);
	});

	it("adds up to 20 percent of jitter to the open time in either direction", async () => {
		for (const [number, expected] of [
			[0, 24_000],
			[1, 36_000],
		] as const) {
			const { breaker, clock, fail } = setUp({ random: () => number });
			await fail(5);
			expect(breaker.view().retryAt! - clock.now()).toBeCloseTo(expected, -1);
		}
	});

	it("ignores the outcome of a call that started in an earlier state", async () => {
		const { breaker, call, clock, fail } = setUp();
		const old = breaker.begin();
		await fail(5);
		await clock.advance(30_000);
		await call(false);
		await call(false);
		old.end(true);
		expect(breaker.state).toBe("half-open");
		await call(false);
		expect(breaker.state).toBe("closed");
	});

	it("opens on observed failures and closes after three consecutive observed successes", () => {
		const { breaker } = setUp();
		for (let n = 0; n < 5; n++) breaker.observe(false);
		expect(breaker.state).toBe("open");
		for (const succeeded of [true, true, false, true, true]) breaker.observe(succeeded);
		expect(breaker.state).toBe("open");
		breaker.observe(true);
		expect(breaker.state).toBe("closed");
	});

	it("closes immediately when it is reset", async () => {
		const { breaker, call, changes, fail } = setUp();
		breaker.reset();
		await fail(5);
		breaker.reset();
		expect(await call(false)).toBe("answer");
		expect(changes).toEqual(["open 5", "closed 0"]);
		// Failures before the reset are not added to those after it.
		await fail(4);
		breaker.reset();
		await fail(4);
		expect(breaker.state).toBe("closed");
	});

	it("counts a manually ended call once, and blocks other calls while it is the probe", async () => {
		const { breaker, call, clock, fail } = setUp();
		for (let n = 0; n < 5; n++) {
			const started = breaker.begin();
			started.end(true);
			started.end(true);
			expect(breaker.state).toBe(n < 4 ? "closed" : "open");
		}
		expect(() => breaker.begin()).toThrow(Refused);
		await clock.advance(30_000);
		const probe = breaker.begin();
		expect(await call(false)).toBe("Refused");
		probe.end(false);
		expect(await call(false)).toBe("answer");
		await fail(1);
		expect(breaker.state).toBe("open");
	});

	it("matches the reference model for any sequence of calls", async () => {
		const step = fc.oneof(
			fc.record({ do: fc.constantFrom("ok" as const, "fail" as const) }),
			fc.record({
				do: fc.constant("wait" as const),
				ms: fc.constantFrom(1, 700, 6_000, 15_000, 40_000, 300_000),
			}),
		);
		await fc.assert(
			fc.property(
				fc.array(step, { maxLength: 80 }),
				fc.double({ min: 0, max: 1, noNaN: true }),
				async (steps, number) => {
					const { breaker, call, clock } = setUp({ random: () => number });
					const model = new ModelBreaker(number);
					for (const each of steps) {
						if (each.do === "wait") await clock.advance(each.ms);
						else {
							const expected = model.call(each.do === "fail", clock.monotonic());
							expect(await call(each.do === "fail")).toBe(expected);
						}
						expect(breaker.state).toBe(model.state(clock.monotonic()));
					}
				},
			),
			{ numRuns: 150 },
		);
	});
});

describe("Breakers", () => {
	it("lists only the newest breaker of each name", async () => {
		const breakers = new Breakers();
		const { breaker, fail } = setUp();
		breakers.add(setUp().breaker);
		breakers.add(breaker);
		await fail(5);
		expect(breakers.list()).toEqual([breaker.view()]);
		expect(breakers.list()[0]!.state).toBe("open");
	});
});
