import { FakeClock } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { featureStats } from "./feature-stats.ts";

it("returns the statistics of every feature, and marks those that take over a second as missing", async () => {
	const clock = new FakeClock();
	const waiting = { name: "Waiting", value: 2 };
	const reading = featureStats(
		[
			{},
			{ statistics: { title: "Mail", read: () => [waiting] } },
			{ statistics: { title: "People", read: () => new Promise(() => {}) } },
			{
				statistics: {
					title: "Database",
					read: () => {
						throw new Error("not started");
					},
				},
			},
		],
		clock,
	);
	await clock.advance(1_000);
	expect(await reading).toEqual([
		{ title: "Mail", figures: [waiting], missing: false },
		{ title: "People", figures: [], missing: true },
		{ title: "Database", figures: [], missing: true },
	]);
	expect(clock.pending).toBe(0);
});
