import { withSeed } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { LoadLabel } from "../../src/domain/load/load-label.ts";
import { SystemLoad } from "../../src/domain/load/system-load.ts";

const READINGS = 2 * 3_600;
const INTERVAL_MS = 500;
const MEAN = 0.5;
const DEVIATION = 0.04;
const CHANGES = 10;

/** Counts the changes between consecutive elements. */
function changes(labels: readonly string[]): number {
	return labels.filter((label, index) => index > 0 && label !== labels[index - 1]).length;
}

describe("an hour of noise (SD 0.04) around the threshold of 0.50", () => {
	it("changes the load level at most 10 times when it affects the smoothed pressure", () =>
		withSeed((rng) => {
			const label = new LoadLabel();
			const labels = Array.from({ length: READINGS }, (_, n) =>
				label.update(rng.normal(MEAN, DEVIATION), n * INTERVAL_MS, false),
			);
			expect(changes(labels)).toBeLessThanOrEqual(CHANGES);
			expect(labels).toContain("elevated");
		}));

	it("changes the load level at most 10 times when it affects the measurements", () =>
		withSeed((rng) => {
			const load = new SystemLoad("production");
			const labels = Array.from({ length: READINGS }, (_, n) => {
				const monotonic = n * INTERVAL_MS;
				const signals = { "event loop": rng.normal(MEAN, DEVIATION) };
				return load.observe({ at: monotonic, monotonic, signals, sojournMs: 0, loopDelayP99Ms: 0 }).label;
			});
			expect(changes(labels)).toBeLessThanOrEqual(CHANGES);
		}));

	it("would change the load level hundreds of times without hysteresis and dwell time", () =>
		withSeed((rng) => {
			const labels = Array.from({ length: READINGS }, () =>
				rng.normal(MEAN, DEVIATION) >= MEAN ? "elevated" : "normal",
			);
			expect(changes(labels)).toBeGreaterThan(300);
		}));
});
