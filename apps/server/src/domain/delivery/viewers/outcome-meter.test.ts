import type { Scope } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { beforeEach, describe, expect, it } from "vitest";
import { type Allocation, type LoadReading, type OutcomeMinute, Wires } from "../../../bio/wires.ts";
import type { AttributeStore } from "../../samples/attribute-store.ts";
import { DeliveryBench } from "../testing/delivery-bench.ts";
import { OutcomeMeter } from "./outcome-meter.ts";

describe("OutcomeMeter", () => {
	let wires: Wires;
	let meter: OutcomeMeter;
	let offset: number | null;
	let store: AttributeStore | null;
	let everyMinute: () => void;
	const bench = new DeliveryBench(1);
	const [attribute] = bench.attributes;

	beforeEach(() => {
		wires = new Wires();
		offset = 0;
		store = null;
		meter = new OutcomeMeter({
			clock: new FakeClock(),
			wires,
			sensor: () => ({ clockOffsetMs: offset, store }),
		});
		const scope: Pick<Scope, "bind" | "defer" | "every"> = {
			bind: (fn) => fn,
			defer: () => () => {},
			every: (_ms, fn) => {
				everyMinute = fn;
				return () => {};
			},
		};
		meter.start(scope as Scope);
	});

	/** Reports a sample as sent at the given age. */
	function send(ageMs: number): void {
		const position = attribute!.append(attribute!.ring.head * 10, 1, 0);
		meter.sending("s", attribute!, position, attribute!.ring.timeAt(position) + (offset ?? 0) + ageMs);
	}

	it("ignores streams with an unknown clock offset, derived streams and long-buffered samples", () => {
		offset = null;
		send(100);
		offset = 0;
		send(10_000);
		const derived = { ...attribute!.meta, provenance: "derived" as const };
		meter.sending("s", Object.create(attribute!, { meta: { value: derived } }), 0, 500);
		expect(meter.minute().ageHighP95Ms).toBe(0);
	});

	it("ignores delays caused by a device's battery or by a load override", () => {
		const flat = { length: 1, head: 1, valueAt: (_position: number, component: number) => [9, 0][component] };
		store = { battery: { ring: flat, unit: "%" } } as unknown as AttributeStore;
		send(2_000);
		expect(meter.minute().ageHighP95Ms).toBe(0);
		store = null;
		const load = wires.load.produce("SystemLoadMonitor");
		load.send({ injected: true } as LoadReading);
		send(2_000);
		expect(meter.minute().ageHighP95Ms).toBe(0);
		load.send({ injected: false } as LoadReading);
		send(2_000);
		expect(meter.minute().ageHighP95Ms).toBeGreaterThanOrEqual(2_000);
	});

	it("reports the 95th percentile of the age in server time, and resets every minute", () => {
		offset = -3_600_000;
		for (let k = 0; k < 94; k++) send(42);
		for (let k = 0; k < 6; k++) send(333);
		expect(meter.minute().ageHighP95Ms).toBe(335);
		for (let k = 0; k < 96; k++) send(42);
		for (let k = 0; k < 4; k++) send(333);
		expect(meter.minute().ageHighP95Ms).toBe(45);
		expect(meter.minute().ageHighP95Ms).toBe(0);
	});

	it("also reports the event-loop delay with and without CPU wait, and whether streams were throttled", () => {
		const minutes: OutcomeMinute[] = [];
		wires.outcome.consume("test", (minute) => minutes.push(minute));
		const load = wires.load.produce("SystemLoadMonitor");
		const allocation = wires.allocation.produce("ResourceArbiter");
		const loopDelays = Array.from({ length: 20 }, (_, k) => ({
			ms: k === 0 ? 82 : 3,
			ownMs: k === 0 ? 12 : 3,
		}));
		for (let reading = 0; reading < 120; reading++) load.send({ loopDelays } as unknown as LoadReading);
		allocation.send({ contended: true } as Allocation);
		allocation.send({ contended: false } as Allocation);
		wires.acks.produce("LensRouter").send({ at: 0, viewer: 1, paintLagMs: 4, ackDelayMs: 61 });
		everyMinute();
		everyMinute();
		expect(minutes.map(({ ackDelayP95Ms }) => ackDelayP95Ms)).toEqual([65, 0]);
		expect(minutes).toMatchObject([
			{ loopDelayP99Ms: 85, ownLoopDelayP99Ms: 15, limited: true },
			{ loopDelayP99Ms: 0, ownLoopDelayP99Ms: 0, limited: false },
		]);
	});

	it("does not let a single pause dominate the minute's loop delay", () => {
		const load = wires.load.produce("SystemLoadMonitor");
		meter.start({ bind: (fn) => fn, defer: () => () => {}, every: () => () => {} } as unknown as Scope);
		const loopDelays = Array.from({ length: 2_400 }, (_, k) => ({ ms: k < 20 ? 900 : 3, ownMs: 3 }));
		load.send({ loopDelays } as unknown as LoadReading);
		expect(meter.minute().loopDelayP99Ms).toBe(5);
	});
});
