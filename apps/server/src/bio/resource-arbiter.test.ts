import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { DemandClass } from "./budget/allocate.ts";
import { rateHz } from "./budget/allocate-stream.ts";
import { type DemandSource, ResourceArbiter, type ResourceArbiterOptions } from "./resource-arbiter.ts";
import { BioRig } from "./testing/bio-rig.ts";
import type { Allocation, LoadReading } from "./wires.ts";

/** A demand source whose streams the test sets. It notifies listeners like the real one. */
class TestDemand implements DemandSource {
	list: readonly DemandClass[] = [];
	reads = 0;
	failure: Error | undefined;
	readonly #listeners = new Set<() => void>();

	classes(): Iterable<DemandClass> {
		this.reads++;
		if (this.failure !== undefined) throw this.failure;
		return this.list;
	}

	onChange(listener: () => void): () => void {
		this.#listeners.add(listener);
		return () => this.#listeners.delete(listener);
	}

	set(list: readonly DemandClass[]): void {
		this.list = list;
		for (const listener of this.#listeners) listener();
	}
}

const COST = 1_000_000;
const high = { weight: 100, cost: COST, level: "high", count: 20 } as const;
const medium = { weight: 10, cost: COST, level: "medium", count: 120 } as const;
const low = { weight: 1, cost: COST, level: "low", count: 260 } as const;

let rig: BioRig;
let demand: TestDemand;

beforeEach(() => {
	rig = new BioRig();
	demand = new TestDemand();
});
afterEach(() => rig.stop());

const start = (options: ResourceArbiterOptions = {}): Promise<void> =>
	rig.start(() => new ResourceArbiter(rig, demand, options));
const allocation = (): Allocation => rig.wires.allocation.latest!;

/** Publishes load readings with this pressure twice per second. */
async function report(pressure: number, seconds: number, change: Partial<LoadReading> = {}): Promise<void> {
	const load = rig.wires.load.produce("SystemLoadMonitor");
	for (let i = 0; i < seconds * 2; i++) {
		await rig.clock.advance(500);
		load.send({
			at: rig.clock.now(),
			pressure,
			bottleneck: "event loop",
			label: "normal",
			injected: false,
			memoryProtection: false,
			memoryCritical: false,
			emergency: false,
			loopDelayP99Ms: 1,
			signals: {},
			...change,
		});
	}
	load.end();
}

/** Applies overload until streams are throttled. */
async function overload(): Promise<void> {
	demand.set([high, medium, low]);
	await report(0.95, 20);
	expect(allocation().contended).toBe(true);
}

describe("ResourceArbiter", () => {
	it("crashes alone when the demand source throws, and resumes from its last allocation", async () => {
		await start();
		await overload();
		const before = allocation();
		const budget = rig.wires.budget.latest!;
		demand.failure = new Error("nobody there");
		demand.set(demand.list);
		await rig.clock.advance(1_000);
		demand.failure = undefined;
		expect(rig.crashes).toHaveLength(1);
		expect(allocation()).toBe(before);
		await report(0.76, 3);
		expect(allocation().epoch).toBeGreaterThanOrEqual(before.epoch);
		expect(allocation().contended).toBe(true);
		expect(rig.wires.budget.latest!.unitsPerSecond).toBeCloseTo(budget.unitsPerSecond, -5);
	});

	it("throttles no stream while all demand fits", async () => {
		await start();
		demand.set([high, medium, low]);
		await report(0.3, 5);
		expect(allocation()).toMatchObject({ contended: false, lambda: Number.POSITIVE_INFINITY, reason: "" });
		expect(allocation().demanded).toBeCloseTo(930 * COST);
		expect(rateHz(allocation(), low)).toBe(0.5);
	});

	it("does not throttle by time of day: a peak hour only lowers the set-point by 0.05", async () => {
		const day = rig.wires.day.produce("CircadianScheduler");
		const expect5Hz = async (pressure: number, setPointShift: number, isFull: boolean) => {
			const isPeak = setPointShift < 0;
			const phase = isPeak ? "peak" : "off-peak";
			day.send({ at: rig.clock.now(), phase, headroom: isPeak ? 0 : 1, quiet: !isPeak, setPointShift });
			await start();
			demand.set([high, medium, low]);
			await report(pressure, 60);
			expect(rateHz(allocation(), medium) === 5).toBe(isFull);
			await rig.stop();
		};
		await expect5Hz(0.69, -0.05, true);
		await expect5Hz(0.73, 0, true);
		await expect5Hz(0.73, -0.05, false);
		day.end();
	});

	it("throttles low-weight streams most under pressure, and reports the reason", async () => {
		await start();
		await overload();
		const { budget, granted, reason } = allocation();
		expect(granted).toBeLessThanOrEqual(budget * (1 + 1e-9));
		expect(reason).toBe("server busy: event loop");
		expect(rateHz(allocation(), high) / 10).toBeGreaterThan(rateHz(allocation(), medium) / 5);
		expect(rig.decisions.last("ResourceArbiter", 1)[0]).toMatchObject({
			factor: "share granted",
			shadow: false,
		});
	});

	it("restores full rates when the pressure drops, and increments the epoch", async () => {
		await start();
		await overload();
		const { epoch } = allocation();
		await report(0.2, 60);
		expect(allocation()).toMatchObject({ contended: false, reason: "" });
		expect(allocation().epoch).toBeGreaterThan(epoch);
		expect(rig.decisions.last("ResourceArbiter", 1)[0]).toMatchObject({ value: 1 });
	});

	it("publishes ceilings for a saturated event loop although the budget suffices, until it is switched off", async () => {
		await start();
		demand.set([{ ...medium, cost: 1_500 }]);
		await report(1, 5, { signals: { "event loop": 1, "event-loop delay": 1 } });
		expect(allocation()).toMatchObject({
			lambda: Number.POSITIVE_INFINITY,
			reason: "server busy: event loop",
		});
		expect(rateHz(allocation(), medium)).toBe(2);
		rig.modes.set("ResourceArbiter", "off");
		expect(allocation()).not.toHaveProperty("ceilings");
	});

	it("computes at most once a second, however often demand changes", async () => {
		await start();
		await rig.clock.advance(1_000);
		demand.reads = 0;
		for (let i = 0; i < 50; i++) {
			demand.set([high, { ...medium, count: i }]);
			await rig.clock.advance(100);
		}
		expect(demand.reads).toBeGreaterThanOrEqual(5);
		expect(demand.reads).toBeLessThanOrEqual(6);
	});

	it("does not recompute while demand and budget are unchanged", async () => {
		await start();
		await overload();
		await report(0.75, 5);
		demand.reads = 0;
		await report(0.75, 60);
		expect(demand.reads).toBe(0);
	});

	it("keeps the epoch while the shares differ negligibly", async () => {
		await start();
		demand.set([high, medium, low]);
		await report(0.95, 3);
		await report(0.75, 5);
		const { epoch, lambda } = allocation();
		demand.set([high, { ...medium, count: 121 }, low]);
		await rig.clock.advance(1_100);
		expect(allocation()).toMatchObject({ epoch, lambda });
		demand.set([high, { ...medium, count: 240 }, low]);
		await rig.clock.advance(1_100);
		expect(allocation().epoch).toBe(epoch + 1);
	});

	it("publishes the uplink limit, and reports a full uplink without slowing devices", async () => {
		const uplink = rig.wires.uplink.produce("LensRouter");
		await start({ uplinkBytesPerSecond: 10_000 });
		demand.set([high]);
		await report(0.2, 3);
		expect(allocation()).toMatchObject({ contended: false, uplink: { bytesPerSecond: 10_000 } });
		uplink.send({ at: 0, isFull: true });
		await report(0.2, 3);
		expect(allocation()).toMatchObject({ contended: true, reason: "uplink full", uplink: { isFull: true } });
		expect(rateHz(allocation(), high)).toBe(10);
		rig.modes.set("ResourceArbiter", "off");
		expect(allocation()).not.toHaveProperty("uplink");
	});

	it("targets the tuner's set-point plus the circadian shift", async () => {
		const setPoint = rig.wires.setPoint.produce("HomeostaticTuner");
		const day = rig.wires.day.produce("CircadianScheduler");
		await start();
		await overload();
		await report(0.75, 3);
		const before = rig.wires.budget.latest!.unitsPerSecond;
		setPoint.send({ at: 0, pressure: 0.8 });
		day.send({ at: 0, phase: "peak", headroom: 0, quiet: false, setPointShift: -0.05 });
		await report(0.75, 3);
		expect(rig.wires.budget.latest!.unitsPerSecond).toBe(before);
		day.send({ at: 0, phase: "peak", headroom: 0, quiet: false, setPointShift: 0 });
		await report(0.75, 3);
		expect(rig.wires.budget.latest!.unitsPerSecond).toBeGreaterThan(before);
	});

	it("lowers its target at critical load, unless the label is a manual override", async () => {
		await start();
		await overload();
		await report(0.75, 3);
		const before = rig.wires.budget.latest!.unitsPerSecond;
		await report(0.75, 3, { label: "critical", injected: true });
		expect(rig.wires.budget.latest!.unitsPerSecond).toBe(before);
		await report(0.75, 3, { label: "critical" });
		expect(rig.wires.budget.latest!.unitsPerSecond).toBeLessThan(before);
	});

	it("only logs its decisions in shadow mode", async () => {
		rig.modes.set("ResourceArbiter", "shadow");
		await start();
		demand.set([high, medium, low]);
		await report(0.95, 20);
		expect(allocation()).toMatchObject({ contended: false, lambda: Number.POSITIVE_INFINITY });
		expect(allocation().granted).toBeCloseTo(930 * COST);
		expect(rig.decisions.last("ResourceArbiter", 1)[0]).toMatchObject({ shadow: true });
	});

	it("lifts all throttling immediately when switched off, and then does nothing", async () => {
		await start();
		await overload();
		rig.modes.set("ResourceArbiter", "off");
		expect(allocation().contended).toBe(false);
		const { carried } = rig.wires.budget;
		demand.reads = 0;
		await report(0.95, 5);
		demand.set([high]);
		await rig.clock.advance(2_000);
		expect([rig.wires.budget.carried, demand.reads]).toEqual([carried, 0]);
	});

	it("persists the estimated capacity across restarts", async () => {
		await start();
		await overload();
		const { capacity } = rig.wires.budget.latest!;
		await rig.stop();
		const states = rig.states;
		rig = new BioRig();
		for (const [module, saved] of states.stored) rig.states.stored.set(module, saved);
		await start();
		await report(0.76, 0.5);
		expect(rig.wires.budget.latest!.capacity).toBeCloseTo(capacity, -1);
	});
});
