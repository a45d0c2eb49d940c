import { FakeClock } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { Downtime } from "./downtime.ts";

it("counts the times in which no node ran, also before the first known run", () => {
	const downtime = new Downtime(new FakeClock({ startMs: 1_000 }));
	downtime.start([
		{ from: 600, to: 900 },
		{ from: 100, to: 400 },
		{ from: 200, to: 300 },
	]);
	expect([1_000, 900, 500, 100, 0].map((at) => downtime.since(at))).toEqual([0, 100, 200, 300, 400]);
});

it("reports a sleep once, and moves it with a clock that is set back", async () => {
	const clock = new FakeClock();
	const downtime = new Downtime(clock);
	await clock.advance(1_000);
	clock.stepWall(60_000);
	expect([downtime.check(), downtime.check()]).toEqual([60_000, 0]);
	clock.stepWall(-30_000);
	expect([downtime.check(), downtime.since(clock.now()), downtime.since(0)]).toEqual([-30_000, 0, 60_000]);
});
