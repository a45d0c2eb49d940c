import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { HomeostaticTuner } from "./homeostatic-tuner.ts";
import { BioRig } from "./testing/bio-rig.ts";
import type { OutcomeMinute } from "./wires.ts";

let rig: BioRig;

beforeEach(() => {
	rig = new BioRig();
});
afterEach(() => rig.stop());

const start = (): Promise<void> => rig.start(() => new HomeostaticTuner(rig));
const setPoint = (): number | undefined => rig.wires.setPoint.latest?.pressure;

/** Publishes one outcome per minute for `minutes` minutes. */
async function live(minutes: number, change: Partial<OutcomeMinute>): Promise<void> {
	const outcome = rig.wires.outcome.produce("LensRouter");
	for (let i = 0; i < minutes; i++) {
		await rig.clock.advance(60_000);
		const { loopDelayP99Ms = 5 } = change;
		const minute = { loopDelayP99Ms, ownLoopDelayP99Ms: loopDelayP99Ms, ageHighP95Ms: 60, limited: false };
		outcome.send({ at: rig.clock.now(), ...minute, ...change });
	}
	outcome.end();
	await rig.clock.advance(0);
}

describe("HomeostaticTuner", () => {
	it("works while the store is unavailable, and logs the failure", async () => {
		rig.states.failure = new Error("the database is away");
		await start();
		await live(3, { loopDelayP99Ms: 80 });
		expect(setPoint()).toBe(0.72);
		expect(rig.retries.view().warning).toContain("the database is away");
		expect(rig.crashes).toEqual([]);
	});

	it("ignores an invalid stored state", async () => {
		rig.states.stored.set("HomeostaticTuner", new Map([["set-point", '{"pressure":"high"}']]));
		await start();
		expect(setPoint()).toBe(0.75);
		expect(rig.crashes).toEqual([]);
	});

	it("publishes its set-point at startup", async () => {
		await start();
		expect(setPoint()).toBe(0.75);
	});

	it("lowers the set-point every minute under overload and logs the reason", async () => {
		await start();
		await live(2, { ageHighP95Ms: 400, limited: true });
		expect(setPoint()).toBe(0.73);
		expect(rig.decisions.last("HomeostaticTuner", 1)[0]).toMatchObject({
			value: 0.73,
			reason: expect.stringContaining("400 ms old"),
			shadow: false,
		});
	});

	it("keeps the set-point while the process waits for a CPU core, and logs that once", async () => {
		await start();
		await live(20, { loopDelayP99Ms: 140, ownLoopDelayP99Ms: 20, ageHighP95Ms: 600 });
		expect(setPoint()).toBe(0.75);
		expect(rig.decisions.last("HomeostaticTuner").map(({ reason }) => reason)).toEqual([
			"unchanged: other processes were using the CPU; the event loop delay was 140 ms (p99), 20 ms excluding CPU wait",
		]);
		await live(1, { loopDelayP99Ms: 5, ageHighP95Ms: 600 });
		expect(setPoint()).toBe(0.74);
		await live(2, { loopDelayP99Ms: 140, ownLoopDelayP99Ms: 20 });
		expect(rig.decisions.total("HomeostaticTuner")).toBe(3);
	});

	it("does not count minutes without viewers as good service or log an age for them", async () => {
		await start();
		await live(60, { ageHighP95Ms: 0, limited: true });
		expect(setPoint()).toBe(0.75);
		await live(1, { loopDelayP99Ms: 80, ageHighP95Ms: 0 });
		expect(rig.decisions.last("HomeostaticTuner", 1)[0]!.reason).toBe(
			"in the last minute the event loop delay was 80 ms (p99) and no stream had high attention",
		);
	});

	it("raises the set-point slowly when service is good while streams are throttled", async () => {
		await start();
		await live(14, { limited: true });
		expect(setPoint()).toBe(0.76);
	});

	it("persists the set-point across restarts", async () => {
		await start();
		await live(5, { loopDelayP99Ms: 80 });
		await rig.stop();
		const { stored } = rig.states;
		rig = new BioRig();
		for (const [module, states] of stored) rig.states.stored.set(module, states);
		await start();
		expect(setPoint()).toBe(0.7);
	});

	it("stores every change immediately, so that it survives an abrupt exit", async () => {
		await start();
		await live(1, { loopDelayP99Ms: 80 });
		expect(rig.states.stored.get("HomeostaticTuner")?.get("set-point")).toBe('{"pressure":0.74}');
	});

	it("learns in shadow mode while the budget uses the default set-point", async () => {
		await start();
		await live(1, { loopDelayP99Ms: 80 });
		rig.modes.set("HomeostaticTuner", "shadow");
		expect(setPoint()).toBe(0.75);
		await live(1, { loopDelayP99Ms: 80 });
		expect(setPoint()).toBe(0.75);
		expect(rig.decisions.last("HomeostaticTuner", 1)[0]).toMatchObject({ value: 0.73, shadow: true });
		rig.modes.set("HomeostaticTuner", "on");
		expect(setPoint()).toBe(0.73);
	});

	it("neither acts nor learns when it is off", async () => {
		await start();
		rig.modes.set("HomeostaticTuner", "off");
		await live(5, { loopDelayP99Ms: 80 });
		rig.modes.set("HomeostaticTuner", "on");
		expect(setPoint()).toBe(0.75);
	});
});
