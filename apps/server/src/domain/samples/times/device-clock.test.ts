import { describe, expect, it } from "vitest";
import { DeviceClock } from "./device-clock.ts";

const NOW = Date.UTC(2026, 11, 18, 5);
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** Feeds one frame every `stepMs`, and returns the corrected times relative to the first arrival. */
function interpret(clock: DeviceClock, reported: readonly number[], stepMs: number, from = NOW): number[] {
	return reported.map((time, k) => {
		clock.observeFrame(time, from + k * stepMs);
		return clock.timeOf(time) - from;
	});
}

const every = (stepMs: number, count: number, from: number) =>
	Array.from({ length: count }, (_, k) => from + k * stepMs);

describe("DeviceClock", () => {
	it.each([
		["right", 0],
		["ahead by hours", 14 * HOUR_MS],
		["behind by hours", -14 * HOUR_MS],
	])("does not change the times of a clock that is %s", (_, offset) => {
		const clock = new DeviceClock();
		const { setting } = clock;
		expect(interpret(clock, every(1_000, 5, NOW + offset), 1_000)).toEqual(every(1_000, 5, offset));
		expect([clock.addedMs, clock.setting]).toEqual([0, setting]);
	});

	it("accepts timestamps in seconds", () => {
		expect(interpret(new DeviceClock(), [NOW / 1_000, NOW / 1_000 + 1, NOW / 1_000 + 2], 1_000)).toEqual([
			0, 1_000, 2_000,
		]);
	});

	it.each([
		["an uptime", 5_000],
		["1970 with a time of day", 5 * HOUR_MS],
		["the epoch of 2000", Date.UTC(2000, 0, 1, 1)],
		["ms since 2000", NOW - Date.UTC(2000, 0)],
		["days behind", NOW - 3 * DAY_MS],
		["days ahead", NOW + 3 * DAY_MS],
	])("aligns samples with their arrival and preserves their spacing when the clock shows %s", (_, from) => {
		const clock = new DeviceClock();
		expect(interpret(clock, every(250, 20, from), 250)).toEqual(every(250, 20, 0));
		expect(clock.addedMs).toBe(NOW - from);
	});

	it("infers the unit of a counter in seconds", () => {
		const times = interpret(new DeviceClock(), every(1, 10, 77), 1_000);
		expect(times.slice(1)).toEqual(every(1_000, 9, 1_000));
	});

	it("aligns a frame by its newest sample", () => {
		const clock = new DeviceClock();
		clock.observeFrame(9_000, NOW);
		expect([7_000, 8_000, 9_000].map((reported) => clock.timeOf(reported) - NOW)).toEqual([
			-2_000, -1_000, 0,
		]);
	});

	it("continues when an uptime wraps after 49 days, and when the device restarts", () => {
		const clock = new DeviceClock();
		const wrap = 2 ** 32;
		const reported = [wrap - 2_000, wrap - 1_000, 0, 1_000, 2_000];
		expect(interpret(clock, reported, 1_000)).toEqual([0, 1_000, 2_000, 3_000, 4_000]);
		expect(interpret(clock, every(1_000, 80, 3_000), 1_000, NOW + 5_000)).toEqual(every(1_000, 80, 0));
		expect(interpret(clock, [300, 1_300], 1_000, NOW + 90_000)).toEqual([0, 1_000]);
	});

	it("distinguishes an uptime of weeks from seconds since 1970", () => {
		const clock = new DeviceClock();
		const seconds = NOW / 1_000;
		expect(interpret(clock, every(1_000, 10, 2e9), 1_000).slice(0, 2)).toEqual([0, 1_000]);
		const fresh = new DeviceClock();
		// The first sample may be mistaken for seconds. The second one reveals the unit.
		expect(interpret(fresh, every(1_000, 10, seconds - 500), 1_000).slice(1)).toEqual(every(1_000, 9, 1_000));
	});

	it("uses a device's times as soon as its clock has been synchronised", () => {
		const clock = new DeviceClock();
		interpret(clock, [1_000, 2_000, 3_000], 20);
		const { setting } = clock;
		expect(interpret(clock, every(1_000, 20, NOW - 20_000), 20, NOW + 60)[0]).toBe(-20_060);
		expect(clock.addedMs).toBe(0);
		expect(clock.setting).toBeGreaterThan(setting);
	});

	it("returns NaN for an undated timestamp in a frame with dated ones", () => {
		const clock = new DeviceClock();
		clock.observeFrame(NOW, NOW);
		expect(clock.timeOf(3_000)).toBeNaN();
	});
});

describe("a clock that was set back", () => {
	it.each([
		["to the right time", HOUR_MS, 0],
		["by an hour of daylight saving", 2 * HOUR_MS, HOUR_MS],
	])("%s is detected on the first sample", (_, before, after) => {
		const clock = new DeviceClock();
		interpret(clock, every(100, 3, NOW + before), 100);
		const { setting } = clock;
		interpret(clock, [NOW + 300 + after], 100, NOW + 300);
		expect(clock.setting).toBeGreaterThan(setting);
	});

	it("by any amount is detected once it advances in real time", () => {
		const clock = new DeviceClock();
		interpret(clock, every(100, 10, NOW), 100);
		const { setting } = clock;
		const settings = every(100, 5, NOW + 1_000).map((arrived) => {
			clock.observeFrame(arrived - 37_000, arrived);
			return clock.setting;
		});
		expect(settings.map((each) => each > setting)).toEqual([false, false, true, true, true]);
	});

	it("is not inferred from a backlog that follows live data, or from resent samples", () => {
		const clock = new DeviceClock();
		const { setting } = clock;
		const reported = [9, 0, 1, 2, 4, 3, 3, 4, 5, 6, 7, 8, 7, 8].map((n) => NOW - (9 - n) * 10_000);
		expect(interpret(clock, reported, 20)).toEqual(reported.map((time) => time - NOW));
		expect(clock.setting).toBe(setting);
	});

	it("is not inferred from a device that buffered its samples for days", () => {
		const clock = new DeviceClock(null, true);
		expect(interpret(clock, every(60_000, 50, NOW - 3 * DAY_MS), 5)[0]).toBe(-3 * DAY_MS);
		const known = new DeviceClock();
		interpret(known, every(1_000, 5, NOW), 1_000);
		const back = new DeviceClock(known);
		interpret(back, every(60_000, 50, NOW + 10_000), 5, NOW + 3 * DAY_MS);
		expect([clock.addedMs, back.addedMs, back.setting]).toEqual([0, 0, known.setting]);
	});
});
