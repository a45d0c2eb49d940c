import { SYSTEM_LOADS } from "@sensocto/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { LoadLabel } from "./load-label.ts";

/** Feeds each pressure for a number of readings, 500 ms apart. Returns the label after each run. */
function labels(...phases: readonly (readonly [pressure: number, readings: number])[]): string[] {
	const label = new LoadLabel();
	let at = 0;
	return phases.map(([pressure, readings]) => {
		for (let n = 0; n < readings; n++) {
			label.update(pressure, at, false);
			at += 500;
		}
		return label.value;
	});
}

describe("LoadLabel", () => {
	it("starts a label only after a full second above its threshold", () => {
		expect(labels([0.5, 2], [0.49, 1], [0.5, 2], [0.5, 1])).toEqual([
			"normal",
			"normal",
			"normal",
			"elevated",
		]);
	});

	it("skips lower labels when the pressure is high enough", () => {
		expect(labels([0.9, 3])).toEqual(["critical"]);
		expect(labels([0.7, 3])).toEqual(["high"]);
	});

	it("keeps a label indefinitely within its hysteresis", () => {
		expect(labels([0.6, 3], [0.42, 1_000])).toEqual(["elevated", "elevated"]);
		expect(labels([0.75, 3], [0.62, 1_000])).toEqual(["high", "high"]);
		expect(labels([0.9, 3], [0.77, 1_000])).toEqual(["critical", "critical"]);
	});

	it("ends a label only after ten full seconds below, and restarts the delay on a single reading above", () => {
		expect(labels([0.6, 3], [0.41, 20], [0.41, 1])).toEqual(["elevated", "elevated", "normal"]);
		expect(labels([0.6, 3], [0.41, 20], [0.43, 1], [0.41, 20], [0.41, 1])).toEqual([
			...["elevated", "elevated", "elevated", "elevated", "normal"],
		]);
	});

	it("falls directly from critical to normal when the load disappears", () => {
		expect(labels([0.9, 3], [0, 20], [0, 1])).toEqual(["critical", "critical", "normal"]);
	});

	it("becomes critical immediately in an emergency, and ends in the normal way", () => {
		const label = new LoadLabel();
		expect(label.update(0.1, 0, true)).toBe("critical");
		for (let at = 500; at < 10_500; at += 500) expect(label.update(0.1, at, false)).toBe("critical");
		expect(label.update(0.1, 10_500, false)).toBe("normal");
	});

	it("never starts a label whose threshold the pressure did not reach for a full second", async () => {
		await fc.assert(
			fc.property(fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { maxLength: 200 }), (pressures) => {
				const label = new LoadLabel();
				const reached = (pressure: number) => [0.5, 0.7, 0.85].filter((enter) => pressure >= enter).length;
				let before = 0;
				for (const [index, pressure] of pressures.entries()) {
					const now = SYSTEM_LOADS.indexOf(label.update(pressure, index * 500, false));
					if (now > before) {
						for (const recent of pressures.slice(index - 2, index + 1))
							expect(reached(recent)).toBeGreaterThanOrEqual(now);
					}
					before = now;
				}
			}),
		);
	});
});

it("starts a label with a reading that timer jitter makes slightly early", () => {
	const label = new LoadLabel();
	expect([0, 500, 999].map((at) => label.update(0.75, at, false))).toEqual(["normal", "normal", "high"]);
});
