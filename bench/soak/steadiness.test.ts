import { describe, expect, it } from "vitest";
import { type Reading, steadiness } from "./steadiness.ts";

const STEP_MS = 10_000;
const MIB = 2 ** 20;

/** Returns one reading per 10 s: the memory that `rssMib` gives for each minute, plus a garbage collection sawtooth. */
function readings(minutes: number, rssMib: (minute: number) => number, stallMs = 5): Reading[] {
	return Array.from({ length: minutes * 6 }, (_, k) => ({
		at: 1_000 + k * STEP_MS,
		rss: (rssMib(k / 6) + (k % 7)) * MIB,
		heapUsed: 50 * MIB,
		external: 0,
		arrayBuffers: 0,
		stallMs,
		collectionMs: 1,
		waitedMs: 0,
	}));
}

describe("steadiness", () => {
	it("measures memory that keeps growing", () => {
		const grown = steadiness(readings(30, (minute) => 200 + minute / 3));
		expect(grown.growth).toBeCloseTo(20, 0);
	});

	it("ignores memory that grows at first and then levels off", () => {
		const filled = steadiness(readings(30, (minute) => 200 + 10 * Math.min(minute, 6)));
		expect(Math.abs(filled.growth)).toBeLessThan(1);
		expect(filled).toMatchObject({ heap: 50, longestStallMs: 5 });
		expect(filled.rss).toBeGreaterThan(259);
	});

	it("measures shrinking memory, despite a few outliers", () => {
		const wild = readings(30, (minute) => 300 - minute / 10);
		for (const k of [60, 100, 179]) wild[k]!.rss *= 3;
		expect(steadiness(wild).growth).toBeLessThan(0);
	});

	it("reports a single stall, even during the settling time", () => {
		const stalled = readings(30, () => 200);
		stalled[1]!.stallMs = 101;
		expect(steadiness(stalled)).toMatchObject({ longestStallMs: 101 });
	});

	it("reports unknown growth when the run is too short", () => {
		const short = steadiness(readings(14, () => 200));
		expect(short.growth).toBeNaN();
	});
});
