import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { DeviceClock } from "./device-clock.ts";
import type { TimeSource } from "./sample-clock.ts";

const NOW = Date.UTC(2026, 11, 18, 5);
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** Feeds one frame every `stepMs`, and returns the corrected times relative to the first arrival. */
function interpret(clock: DeviceClock, reported: readonly number[], stepMs: number, from = NOW): number[] {
	return reported.map((time, k) => {
		clock.observeFrame(time, from + k * stepMs, "a");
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
		["ahead by days", 3 * DAY_MS],
		["behind by days", -3 * DAY_MS],
		["ahead by years", 4_000 * DAY_MS],
		["behind by years", -4_000 * DAY_MS],
	])("does not change the times of a clock that is %s", (_, offset) => {
		const clock = new DeviceClock();
		expect(interpret(clock, every(1_000, 5, NOW + offset), 1_000)).toEqual(every(1_000, 5, offset));
		expect([clock.addedMs, clock.offsetMs + offset]).toEqual([0, 0]);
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
	])("aligns samples with their arrival and preserves their spacing when the clock shows %s", (_, from) => {
		const clock = new DeviceClock();
		expect(interpret(clock, every(250, 20, from), 250)).toEqual(every(250, 20, 0));
		expect(clock.addedMs).toBe(NOW - from);
	});

	it("takes a constant delay of days for a wrong clock, and one of hours for a possible lag", () => {
		const proven = (delayMs: number) => {
			const clock = new DeviceClock();
			interpret(clock, every(1_000, 3, NOW - delayMs), 1_000);
			return clock.provenOffsetMs;
		};
		expect([proven(3 * DAY_MS), proven(3 * HOUR_MS)]).toEqual([3 * DAY_MS, 0]);
	});

	it("does not count a clock as ahead for values that get their arrival time", () => {
		const clock = new DeviceClock();
		interpret(clock, [NOW + 3 * DAY_MS], 0);
		expect(clock.provenOffsetMs).toBe(-3 * DAY_MS);
		clock.observeArrivalTime(0);
		expect(clock.provenOffsetMs).toBe(0);
	});

	it("follows a jump of days only once the next frame continues it", () => {
		const clock = new DeviceClock();
		const offsets = [0, 400, 0, 400, 400].map((days, k) => {
			interpret(clock, [NOW + k * 1_000 + days * DAY_MS], 0, NOW + k * 1_000);
			return clock.offsetMs;
		});
		expect(offsets).toEqual([0, 0, 0, 0, -400 * DAY_MS]);
	});

	it("keeps the dates of a frame that ends in the far future", () => {
		const samples = [NOW - 1_000, NOW + 400 * DAY_MS].map((time) => ({ attributeId: "a", time }));
		new DeviceClock().resolve(samples, NOW);
		expect(samples.map(({ time }) => time - NOW)).toEqual([-1_000, 400 * DAY_MS]);
	});

	it("keeps the dates of any backlog from a correct clock, and reports no offset (property)", async () => {
		const backlog = fc.record({
			ageMs: fc
				.oneof(
					fc.integer({ min: 3, max: 9_000 }),
					fc.integer({ min: 1, max: 2_400 }).map((n) => n * 900),
				)
				.map((s) => s * 1_000),
			stepMs: fc.constantFrom(5_000, 60_000, 900_000, HOUR_MS),
			paceMs: fc.integer({ min: 0, max: 3_000 }),
			unitMs: fc.constantFrom(1, 1_000),
			isNewestFirst: fc.boolean(),
			wasLive: fc.boolean(),
		});
		await fc.assert(
			fc.property(backlog, ({ ageMs, isNewestFirst, paceMs, stepMs, unitMs, wasLive }) => {
				const clock = new DeviceClock();
				if (wasLive) interpret(clock, every(1_000, 3, NOW - 3_000), 1_000, NOW - 3_000);
				const dates = every(stepMs, 8, NOW - ageMs - 7 * stepMs);
				if (isNewestFirst) dates.reverse();
				const sent = dates.map((date) => date / unitMs);
				expect(interpret(clock, sent, paceMs)).toEqual(dates.map((date) => date - NOW));
				expect([clock.offsetMs, clock.correction]).toEqual([0, null]);
			}),
		);
	});

	it("does not take a daily upload for a slow clock", () => {
		const clock = new DeviceClock();
		const times = interpret(clock, every(DAY_MS, 4, NOW - 30 * HOUR_MS), DAY_MS);
		expect([times, clock.offsetMs]).toEqual([every(DAY_MS, 4, -30 * HOUR_MS), 0]);
	});

	it("infers the unit of a counter in seconds", () => {
		const times = interpret(new DeviceClock(), every(1, 10, 77), 1_000);
		expect(times.slice(1)).toEqual(every(1_000, 9, 1_000));
	});

	it("aligns a frame by its newest sample", () => {
		const clock = new DeviceClock();
		clock.observeFrame(9_000, NOW, "a");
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

	const WEEKS_MS = 17 * DAY_MS;

	it.each(["stream", "numbered"] as const)("recognises an uptime of 17 days in a %s", (source) => {
		const clock = new DeviceClock();
		clock.source = source;
		expect(interpret(clock, every(3_000, 5, WEEKS_MS), 3_000).slice(1)).toEqual(every(3_000, 4, 3_000));
	});

	it("follows an uptime through its third week, with drift and restarts of the server (property)", async () => {
		const board = fc.record({
			ppm: fc.integer({ min: -500, max: 500 }),
			stepMs: fc.constantFrom(10 * 60_000, HOUR_MS, 6 * HOUR_MS),
			restarts: fc.uniqueArray(fc.integer({ min: 1, max: 30 })),
		});
		await fc.assert(
			fc.property(board, ({ ppm, restarts, stepMs }) => {
				let clock = new DeviceClock();
				// The days end before the counter looks like a date of the last month.
				for (let k = 0; k * stepMs < 6 * DAY_MS; k++) {
					if (restarts.includes(k)) clock = new DeviceClock(clock.offsetMs + clock.addedMs);
					const counter = Math.round(14.6 * DAY_MS + k * stepMs * (1 + ppm / 1e6));
					const [errorMs] = interpret(clock, [counter], 0, NOW + k * stepMs);
					expect(Math.abs(errorMs! + clock.offsetMs)).toBeLessThan(2_000);
					expect(clock.correction?.reason).toBe("no_date");
				}
			}),
			{ numRuns: 30 },
		);
	});

	it("follows an uptime through the minutes in which it looks like the present", () => {
		const clock = new DeviceClock();
		interpret(clock, every(1_000, 3, NOW / 1_000 - 3_600_000), 1_000, NOW - 3_600_000);
		expect(interpret(clock, every(1_000, 3, NOW / 1_000), 1_000)).toEqual([0, 1_000, 2_000]);
	});

	it.each([60, 300, 900, 3_600])(
		"keeps an old backlog's dates if a step of %i s takes as many ms",
		(step) => {
			const seconds = every(step, 8, Math.floor((NOW - 300 * DAY_MS) / 1_000));
			expect(interpret(new DeviceClock(), seconds, step)).toEqual(seconds.map((each) => each * 1_000 - NOW));
		},
	);

	it("believes Unix seconds from a board that has sent an uptime of weeks", () => {
		const clock = new DeviceClock();
		interpret(clock, every(1_000, 3, WEEKS_MS), 1_000, NOW - 3_000);
		expect(interpret(clock, [NOW / 1_000 - 600], 0)).toEqual([-600_000]);
	});

	it.each([6_000, 300_000])("aligns each reading of a board that sleeps for %i ms", (sleepMs) => {
		const counters = [3_104, 3_187, 3_090, 3_251, 3_320, 3_155, 3_155, 3_398];
		expect(interpret(new DeviceClock(), counters, sleepMs)).toEqual(every(sleepMs, 8, 0));
	});

	it("does not take the jitter of a sleeping board's counter for seconds", () => {
		const clock = new DeviceClock();
		const spansMs = [312, 320, 399, 305, 340].map((counter, k) => {
			clock.observeFrame(counter, NOW + k * 10_500, "a", counter - 200);
			return clock.timeOf(counter) - clock.timeOf(counter - 200);
		});
		expect(spansMs).toEqual([200, 200, 200, 200, 200]);
	});

	it.each([
		["a delay of every second batch", 6, (k: number) => k * 6_000 + (k % 2) * 3_000],
		["a slow counter", 600, (k: number) => k * 606_000],
		["a fast counter", 600, (k: number) => k * 594_000],
	])("keeps the unit of batches in seconds through %s, and through a restart", (_, period, arrivalOf) => {
		const clock = new DeviceClock();
		const unitsMs = Array.from({ length: 12 }, (_, k) => {
			const newest = k < 8 ? 7_200 + k * period : (k - 7) * period;
			clock.observeFrame(newest, NOW + arrivalOf(k), "a", newest - period + 2);
			return clock.timeOf(newest) - clock.timeOf(newest - 1);
		});
		expect(unitsMs.slice(1)).toEqual(Array(11).fill(1_000));
	});

	it("does not take the batches of a board that has slept for seconds, although they happen to be contiguous", () => {
		const clock = new DeviceClock();
		for (const [k, counter] of [3_900, 3_000, 3_305, 3_650].entries()) {
			clock.observeFrame(counter, NOW + k * 300_000, "a", counter - 200);
			expect(clock.timeOf(counter) - clock.timeOf(counter - 200)).toBe(200);
		}
	});

	it("keeps exact dates, and discards the offset that it has inferred before", () => {
		const clock = new DeviceClock();
		const date = NOW + 2 * DAY_MS;
		interpret(clock, [date], 0);
		expect(clock.offsetMs).toBe(-2 * DAY_MS);
		clock.source = "exact";
		expect(interpret(clock, [date, date / 1_000], 1_000)).toEqual([2 * DAY_MS, 2 * DAY_MS]);
		expect([clock.offsetMs, clock.correction]).toEqual([0, null]);
	});

	it("recognises an uptime of weeks although its first frame was held up", () => {
		const clock = new DeviceClock();
		interpret(clock, [WEEKS_MS - 1_600], 0, NOW - 100);
		expect(interpret(clock, every(1_000, 3, WEEKS_MS), 1_000).slice(1)).toEqual([1_000, 2_000]);
	});

	it.each<[string, TimeSource, number, number, number]>([
		["a forecast in line protocol", { kind: "lines", checksum: 0, replacesNewest: true }, 1, 12, 0],
		["a forecast of two days", "stream", 1, 48, 0],
		["the upload of a logger in local time", "stream", -4, 2, -2],
		["the upload of a logger that is days ahead", "stream", 70, 72, -72],
	])("finds the offset of %s", (_, source, fromHours, toHours, offsetHours) => {
		const clock = new DeviceClock();
		clock.source = source;
		expect(clock.observeFrame(NOW + toHours * HOUR_MS, NOW, "a", NOW + fromHours * HOUR_MS)).toBe(true);
		expect(clock.offsetMs).toBe(offsetHours * HOUR_MS);
	});

	it("keeps the spacing of a running counter's backlog that arrives one by one", () => {
		const clock = new DeviceClock();
		interpret(clock, every(1_000, 5, 3_000), 1_000);
		expect(interpret(clock, every(1_000, 3, 8_000), 20, NOW + 60_000)).toEqual(every(1_000, 3, -55_000));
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
		clock.observeFrame(NOW, NOW, "a");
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
		const settings = every(200, 5, NOW + 1_000).map((arrived) => {
			clock.observeFrame(arrived - 37_000, arrived, "a");
			return clock.setting;
		});
		expect(settings.map((each) => each > setting)).toEqual([false, false, false, true, true]);
	});

	it("is not inferred from a backlog that follows live data, or from resent samples", () => {
		const clock = new DeviceClock();
		const { setting } = clock;
		const reported = [9, 0, 1, 2, 4, 3, 3, 4, 5, 6, 7, 8, 7, 8].map((n) => NOW - (9 - n) * 10_000);
		expect(interpret(clock, reported, 20)).toEqual(reported.map((time) => time - NOW));
		expect(clock.setting).toBe(setting);
	});

	it("is not inferred from two messages out of order that have one delay by chance", () => {
		const clock = new DeviceClock();
		interpret(clock, [NOW - 89_000, NOW - 101_000, NOW - 95_000], 6_000);
		expect(clock.offsetMs).toBe(0);
	});

	it("is not inferred from a device that buffered its samples for days", () => {
		const clock = new DeviceClock();
		expect(interpret(clock, every(60_000, 50, NOW - 3 * DAY_MS), 5)[0]).toBe(-3 * DAY_MS);
		const known = new DeviceClock();
		interpret(known, every(1_000, 5, NOW), 1_000);
		const back = new DeviceClock(known);
		interpret(back, every(60_000, 50, NOW + 10_000), 5, NOW + 3 * DAY_MS);
		expect([clock.addedMs, back.addedMs, back.setting]).toEqual([0, 0, known.setting]);
	});
});

it("continues an uptime into the range of Unix seconds after a delayed first request", () => {
	const clock = new DeviceClock();
	const start = Date.parse("2026-01-01");
	const uptime = Date.parse("2010-01-01") / 1_000 - 1;
	clock.observeFrame(uptime, start + 5_000, "level");
	clock.observeFrame(uptime + 20_000, start + 20_000, "level");
	expect(Math.abs(clock.timeOf(uptime + 20_000) - start - 20_000)).toBeLessThanOrEqual(5_000);
});
