import { type Scope, Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import { PacingRound } from "./pacing-round.ts";

/** Creates a round over test sensors and counts the notifications of each. */
async function rig(count: number) {
	const clock = new FakeClock();
	let scope!: Scope;
	const root = new Supervisor("root", { strategy: "one_for_one", clock }, [
		{
			id: "sensors",
			create: () => ({
				start(own: Scope) {
					scope = own;
				},
			}),
		},
	]);
	await root.start();
	const notifications = new Array<number>(count).fill(0);
	const records = notifications.map((_, i) => {
		const sensor = { pacingChanged: () => notifications[i]!++ };
		return { sensor: i % 7 === 3 ? null : sensor } as unknown as SensorRecord;
	});
	const round = new PacingRound(scope, () => records.values());
	const sum = (): number => notifications.reduce((all, times) => all + times, 0);
	return { clock, round, sum, notifications };
}

const live = (count: number): number => count - Math.floor((count + 3) / 7);

describe("PacingRound", () => {
	it("notifies a few hundred sensors immediately and the rest in later batches", async () => {
		const few = await rig(400);
		few.round.begin();
		expect(few.sum()).toBe(live(400));
		const many = await rig(5_000);
		many.round.begin();
		expect(many.sum()).toBe(live(500));
		await many.clock.advance(9);
		expect(many.sum()).toBe(live(5_000));
		await many.clock.advance(1_000);
		expect(Math.max(...many.notifications)).toBe(1);
	});

	it("restarts when triggered during a round, so that no sensor keeps a stale pace", async () => {
		const { clock, round, notifications } = await rig(2_000);
		round.begin();
		await clock.advance(1);
		round.begin();
		await clock.advance(10);
		expect([notifications[0], notifications[999], notifications[1_000], notifications[1_999]]).toEqual([
			2, 2, 1, 1,
		]);
	});
});
