import { describe, expect, it } from "vitest";
import type { LoadReading } from "../../bio/wires.ts";
import type { LoadSignals } from "./pressure.ts";
import { SystemLoad } from "./system-load.ts";

function setUp() {
	const load = new SystemLoad("production");
	let monotonic = 0;
	const observe = (signals: LoadSignals, sojournMs = 0, ms = 500): LoadReading => {
		monotonic += ms;
		return load.observe({ at: 1_000_000 + monotonic, monotonic, signals, sojournMs, loopDelayP99Ms: 3 });
	};
	return { load, observe };
}

describe("SystemLoad", () => {
	it("reports normal load before the first reading", () => {
		const { load } = setUp();
		expect(load.reading).toBeUndefined();
		expect([load.label, load.pressure, load.memoryProtection]).toEqual(["normal", 0, false]);
	});

	it("returns the full reading and retains it", () => {
		const { load, observe } = setUp();
		observe({ "event loop": 0.4 });
		const signals = { "event loop": 0.4, memory: 0.1 };
		const reading = observe(signals, 0, 60_000);
		expect(reading).toEqual({
			at: 1_060_500,
			bottleneck: "event loop",
			label: "normal",
			injected: false,
			memoryProtection: false,
			memoryCritical: false,
			emergency: false,
			sojournMs: 0,
			loopDelayP99Ms: 3,
			signals,
			pressure: expect.closeTo(0.4, 6),
		});
		expect(load.reading).toBe(reading);
	});

	it("becomes critical immediately when frames wait longer than 200 ms, but not at 200 ms", () => {
		const { observe } = setUp();
		expect(observe({ ingress: 1 }, 200)).toMatchObject({ emergency: false, label: "normal" });
		expect(observe({ ingress: 1 }, 201)).toMatchObject({ emergency: true, label: "critical" });
	});

	it("notifies listeners immediately when an override is set or cleared, and keeps measuring", () => {
		const { load, observe } = setUp();
		const readings: LoadReading[] = [];
		const end = load.onInject((reading) => readings.push(reading));
		observe({ "event loop": 0.1 });
		load.inject("high");
		expect(readings.map(({ injected, label }) => [label, injected])).toEqual([["high", true]]);
		expect(load.measuredLabel).toBe("normal");
		expect(observe({ "event loop": 0.1 })).toMatchObject({ label: "high", injected: true });
		load.inject(null);
		expect(readings.at(-1)).toMatchObject({ label: "normal", injected: false });
		end();
		load.inject("critical");
		expect(readings).toHaveLength(2);
	});

	it("keeps an override that was set before the first measurement", () => {
		const { load, observe } = setUp();
		load.inject("elevated");
		expect(load.label).toBe("elevated");
		expect(observe({})).toMatchObject({ label: "elevated", injected: true, pressure: 0 });
	});

	it("bases memory protection on the heap or process memory, whichever is closer to its limit", () => {
		const { observe } = setUp();
		expect(observe({ heap: 0.86, memory: 0.2 }).memoryProtection).toBe(true);
		expect(observe({ heap: 0.2, memory: 0.93 })).toMatchObject({
			memoryProtection: true,
			memoryCritical: true,
		});
		expect(observe({ heap: 0.2, memory: 0.2 })).toMatchObject({
			memoryProtection: false,
			memoryCritical: false,
		});
	});
});
