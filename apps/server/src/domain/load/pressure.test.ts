import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { Pressure } from "./pressure.ts";

describe("Pressure", () => {
	it("follows the strongest signal, not the mean", () => {
		const pressure = new Pressure();
		pressure.update({ "event loop": 1, heap: 0.1, memory: 0.1, database: 0 }, 60_000);
		expect(pressure.value).toBeCloseTo(1, 6);
		expect(pressure.bottleneck).toBe("event loop");
	});

	it("rises with a time constant of 0.8 s and falls with 3 s, at any update interval", () => {
		for (const stepMs of [10, 100, 400]) {
			const pressure = new Pressure();
			for (let at = 0; at < 800; at += stepMs) pressure.update({ "event loop": 1 }, stepMs);
			expect(pressure.value).toBeCloseTo(1 - Math.exp(-1), 6);
			const top = pressure.value;
			for (let at = 0; at < 1_200; at += stepMs) pressure.update({ "event loop": 0 }, stepMs);
			expect(pressure.value).toBeCloseTo(top * Math.exp(-0.4), 6);
		}
	});

	it("reports the signal that raised it as the bottleneck until another one sustains it", () => {
		const pressure = new Pressure();
		pressure.update({ "event loop": 0.9, memory: 0.3 }, 5_000);
		pressure.update({ "event loop": 0.05, memory: 0.3 }, 500);
		expect(pressure.bottleneck).toBe("event loop");
		pressure.update({ "event loop": 0.05, memory: 0.3 }, 60_000);
		expect(pressure.bottleneck).toBe("memory");
	});

	it("stays within the range of its inputs", async () => {
		const reading = fc.record({ loop: fc.double({ min: 0, max: 1, noNaN: true }), ms: fc.nat(5_000) });
		await fc.assert(
			fc.property(fc.array(reading, { minLength: 1 }), (readings) => {
				const pressure = new Pressure();
				let most = 0;
				for (const { loop, ms } of readings) {
					most = Math.max(most, loop);
					const before = pressure.value;
					const now = pressure.update({ "event loop": loop }, ms);
					expect(now).toBeGreaterThanOrEqual(Math.min(before, loop));
					expect(now).toBeLessThanOrEqual(Math.max(before, loop));
				}
				expect(pressure.value).toBeLessThanOrEqual(most);
			}),
		);
	});
});
