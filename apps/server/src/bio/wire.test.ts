import { describe, expect, it } from "vitest";
import { type BioModule, type Decision, DecisionLog } from "./decision-log.ts";
import { ModuleModes } from "./module-modes.ts";
import { BioRig } from "./testing/bio-rig.ts";
import { Wire } from "./wire.ts";

describe("Wire", () => {
	it("delivers each value to every consumer, and retains the latest", () => {
		const wire = new Wire<number>("load");
		const consumed: string[] = [];
		const stop = wire.consume("first", (value) => consumed.push(`first ${value} of ${wire.latest}`));
		wire.consume("second", (value) => consumed.push(`second ${value}`));
		const { send } = wire.produce("monitor");
		expect(wire.latest).toBeUndefined();
		send(1);
		stop();
		send(2);
		expect(consumed).toEqual(["first 1 of 1", "second 1", "second 2"]);
		expect(wire.carried).toBe(2);
	});

	it("crashes a worker whose listener throws, but not the producer, and ends its registrations", async () => {
		const [rig, wire, fault] = [new BioRig(), new Wire<number>("load"), new Error("fault")];
		await rig.start(() => ({
			start: (scope) => {
				wire.produceIn(scope, "tuner");
				wire.consumeIn(scope, "tuner", () => {
					throw fault;
				});
			},
		}));
		wire.produce("monitor").send(1);
		await rig.clock.advance(0);
		await rig.stop();
		expect([rig.crashes, wire.producers, wire.consumers]).toEqual([[fault], ["monitor"], []]);
	});

	it("lists a producer or consumer until its last registration ends", () => {
		const wire = new Wire<number>("load");
		const [one, other] = [wire.produce("monitor"), wire.produce("monitor")];
		const stops = [wire.consume("tuner", () => {}), wire.consume("tuner", () => {})];
		one.end();
		one.end();
		stops[0]!();
		expect([wire.producers, wire.consumers]).toEqual([["monitor"], ["tuner"]]);
		other.end();
		stops[1]!();
		expect([wire.producers, wire.consumers]).toEqual([[], []]);
	});
});

describe("a polling consumer", () => {
	it("is listed until it ends, and sees the latest value", () => {
		const wire = new Wire<number>("day");
		const watched = wire.watch("arbiter");
		expect([watched.latest, wire.consumers]).toEqual([undefined, ["arbiter"]]);
		wire.produce("scheduler").send(1);
		expect(watched.latest).toBe(1);
		watched.end();
		expect(wire.consumers).toEqual([]);
	});
});

describe("DecisionLog", () => {
	const decision = (module: BioModule, value: number): Decision => ({
		at: value,
		module,
		subject: "",
		factor: "set-point",
		value,
		reason: "calm",
		shadow: false,
	});

	it("retains the latest 100 decisions per module and counts all of them", () => {
		const log = new DecisionLog();
		for (let value = 0; value < 150; value++) log.record(decision("HomeostaticTuner", value));
		log.record(decision("NoveltyDetector", 7));
		expect(log.last("HomeostaticTuner", 2).map(({ value }) => value)).toEqual([149, 148]);
		expect(log.last("HomeostaticTuner")).toHaveLength(100);
		expect(log.total("HomeostaticTuner")).toBe(150);
		expect(log.last("ResourceArbiter")).toEqual([]);
	});
});

describe("ModuleModes", () => {
	it("defaults to on, and notifies listeners once per change", () => {
		const modes = new ModuleModes();
		const consumed: string[] = [];
		modes.onChange((module, mode) => consumed.push(`${module} ${mode}`));
		expect(modes.of("CircadianScheduler")).toBe("on");
		modes.set("CircadianScheduler", "shadow");
		modes.set("CircadianScheduler", "shadow");
		modes.set("CircadianScheduler", "on");
		expect(consumed).toEqual(["CircadianScheduler shadow", "CircadianScheduler on"]);
	});
});
