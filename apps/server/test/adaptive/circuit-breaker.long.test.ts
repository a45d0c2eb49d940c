import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { CircuitBreaker } from "../../src/infrastructure/circuit-breaker.ts";

describe("a dependency that fails five times at 1 s intervals, then recovers", () => {
	it("opens the breaker on the fifth failure, which allows one probe after 30 s and closes", async () => {
		const clock = new FakeClock();
		const breaker = new CircuitBreaker({
			name: "dependency",
			clock,
			random: () => 0.5,
			probeRetryMs: 1_000,
			refused: () => new Error("refused"),
		});

		for (let call = 1; call <= 5; call++) {
			expect(breaker.state).toBe("closed");
			const started = breaker.begin();
			await clock.advance(1_000);
			started.end(true);
		}
		expect(breaker.state).toBe("open");

		for (let second = 0; second < 30; second++) {
			expect(() => breaker.begin()).toThrow("refused");
			await clock.advance(1_000);
		}

		for (let call = 1; call <= 3; call++) {
			const probe = breaker.begin();
			expect(() => breaker.begin()).toThrow("refused");
			probe.end(false);
		}
		expect(breaker.state).toBe("closed");
	});
});
