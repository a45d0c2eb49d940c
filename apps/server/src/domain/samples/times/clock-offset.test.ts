import { HOUR_MS } from "@sensocto/protocol";
import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { ClockOffset } from "./clock-offset.ts";

const NOW = 1_800_000_000_000;

/** Feeds frames with these delays, and returns the offset after each. */
function offsets(offset: ClockOffset, delays: readonly number[], stepMs: number, from = NOW): number[] {
	return delays.map((delayMs, k) => {
		offset.observe(delayMs, from + k * stepMs, "a");
		return offset.ms;
	});
}

describe("ClockOffset", () => {
	it("finds any offset within the smallest delay, despite drift and jitter", () => {
		const rng = new SeededRng(7);
		for (let run = 0; run < 200; run++) {
			const offsetMs = (rng.next() - 0.5) * 4 * HOUR_MS;
			const drift = (rng.next() - 0.5) * 400e-6;
			const jitterMs = rng.next() * 800;
			const truth = (k: number) => offsetMs + k * 100 * drift;
			const delays = Array.from({ length: 600 }, (_, k) => truth(k) + rng.next() * jitterMs);
			const errorMs = offsets(new ClockOffset(), delays, 100).at(-1)! - truth(599);
			expect(Math.abs(errorMs)).toBeLessThan(5 + jitterMs / 10);
		}
	});

	it("believes a timestamp in the future at once, and an old one never", () => {
		expect(offsets(new ClockOffset(), [-HOUR_MS], 0)).toEqual([-HOUR_MS]);
		expect(offsets(new ClockOffset(), [HOUR_MS, 1_500, 17_000], 6_000)).toEqual([0, 0, 0]);
	});

	it("keeps a proven offset during a backlog and across connections, until a newer sample disproves it", () => {
		const first = new ClockOffset();
		expect(offsets(first, [HOUR_MS], 0)).toEqual([0]);
		const second = new ClockOffset(first);
		const delays = [HOUR_MS, HOUR_MS + 500_000, HOUR_MS + 200_000, 60_000];
		expect(offsets(second, delays, 60_000, NOW + 60_000)).toEqual([HOUR_MS, HOUR_MS, HOUR_MS, 0]);
	});

	it("returns to the previous offset if a backlog has looked like another zone", () => {
		const delays = [6 * HOUR_MS, 6 * HOUR_MS - 60_000];
		expect(offsets(new ClockOffset(5 * HOUR_MS), delays, 100)).toEqual([6 * HOUR_MS, 5 * HOUR_MS]);
	});

	it("proves a slow clock whose signals lag by different amounts", () => {
		const delays = [0, 5_000, 0, 5_000, 0].map((lagMs) => HOUR_MS + lagMs);
		expect(offsets(new ClockOffset(), delays, 1_000).at(-1)).toBe(HOUR_MS);
	});

	it("follows a wrong clock at once to the correct time or another zone", () => {
		expect(offsets(new ClockOffset(), [-40_000, 3], 5_000)).toEqual([-40_000, 3]);
		expect(offsets(new ClockOffset(), [-2 * HOUR_MS, -HOUR_MS], 5_000).at(-1)).toBe(-HOUR_MS);
		expect(offsets(new ClockOffset(5 * HOUR_MS), [4 * HOUR_MS], 0)).toEqual([4 * HOUR_MS]);
		expect(offsets(new ClockOffset(), [-3_000, HOUR_MS], 5_000).at(-1)).toBe(-3_000);
	});
});

describe("send times", () => {
	it("prove an offset without a live sample", () => {
		const offset = new ClockOffset();
		offset.observeSendTime(HOUR_MS, NOW);
		expect(offsets(offset, [5 * HOUR_MS + 70_000], 0)).toEqual([HOUR_MS]);
	});

	it("are not taken for a slow clock while they wait behind other frames", () => {
		const offset = new ClockOffset();
		for (const [k, delayMs] of [1, 3_000, 6_000, 6_000].entries())
			offset.observeSendTime(delayMs, NOW + k * 3_000);
		expect(offset.ms).toBe(1);
	});

	it("show at once that the clock was set back", () => {
		const offset = new ClockOffset();
		offset.observeSendTime(0, NOW);
		expect([offset.observeSendTime(37_000, NOW + 1_000), offset.ms]).toEqual(["set", 37_000]);
	});

	it.each([
		["ahead", -HOUR_MS, 0],
		["behind", HOUR_MS, 5],
	])("are ignored once the samples turn out to have another clock that is %s", (_, offsetMs, frames) => {
		const offset = new ClockOffset();
		offset.observeSendTime(0, NOW);
		expect(offsets(offset, Array(7).fill(offsetMs), 1_000).indexOf(offsetMs)).toBe(frames);
		offset.observeSendTime(0, NOW + 10_000);
		expect(offset.ms).toBe(offsetMs);
	});

	it("outweigh a few messages of a backlog that have the same delay by chance", () => {
		const offset = new ClockOffset();
		offset.observeSendTime(0, NOW);
		expect(offsets(offset, Array(4).fill(HOUR_MS), 6_000)).toEqual([0, 0, 0, HOUR_MS]);
	});
});
