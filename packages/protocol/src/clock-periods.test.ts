import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ClockMap, type ClockPeriod, offsetAt, periodsWithin, recordedPeriods } from "./clock-periods.ts";

const HOUR = 3_600_000;
const T = 1_000 * HOUR;

const measured = (from: number, offset_ms: number): ClockPeriod => ({ from, offset_ms, source: "measured" });

const periods = fc
	.array(
		fc.record({
			lengthMs: fc.integer({ min: 100, max: 300 }),
			offset_ms: fc.oneof(fc.integer({ min: -3, max: 3 }), fc.integer({ min: -500, max: 500 })),
			source: fc.constantFrom("measured" as const, "inferred" as const),
		}),
		{ maxLength: 6 },
	)
	.map((list) => {
		let from = 0;
		return list.map(({ lengthMs, ...period }, index): ClockPeriod => {
			from += lengthMs;
			const next = list[index + 1];
			const drifts = next?.source === "measured" && Math.abs(next.offset_ms - period.offset_ms) < 7;
			return { ...period, from, ...(drifts && { drifts }) };
		});
	});

describe("ClockMap", () => {
	it("finds each sample in exactly the ranges that contain its server time", async () => {
		const time = fc.integer({ min: -600, max: 2_400 });
		await fc.assert(
			fc.property(periods, time, time, time, (list, deviceMs, a, b) => {
				const map = new ClockMap(list, 0);
				const range = { from: Math.min(a, b), to: Math.max(a, b) };
				const serverMs = map.toServer(deviceMs);
				// Rounding decides on which side of an edge a drifting time lies.
				fc.pre(Number.isInteger(serverMs) || Math.abs(serverMs - Math.round(serverMs)) > 1e-6);
				const spans = map
					.spans(range)
					.filter(({ device }) => device.from <= deviceMs && deviceMs <= device.to);
				const isInside = serverMs >= range.from && serverMs < range.to + 1;
				expect(spans.map((span) => span.toServer(deviceMs))).toEqual(isInside ? [serverMs] : []);
			}),
			{ seed: 128, numRuns: 1_000 },
		);
	});

	it("leaves the past in place when a clock is set forward, and gives the skipped times the later offset", () => {
		const map = new ClockMap([measured(0, HOUR), measured(T, 0)], T + HOUR);
		expect([T - HOUR - 1, T - 5, T + 5].map((time) => map.toServer(time))).toEqual([T - 1, T - 5, T + 5]);
	});

	it("keeps the earlier offset after a clock was set back, until the clock shows a time again", () => {
		const list = [measured(0, -HOUR), measured(T, 0)];
		const sample = T + HOUR / 2;
		expect(new ClockMap(list, T + 60_000).toServer(sample)).toBe(T - HOUR / 2);
		expect(new ClockMap(list, T + HOUR).toServer(sample)).toBe(sample);
	});

	it("moves no other sample for a clock that has lost its date", () => {
		const map = new ClockMap([measured(0, 0), measured(T, 500 * HOUR)], T + HOUR);
		expect([T - 1, T - 500 * HOUR].map((time) => map.toServer(time))).toEqual([T - 1, T]);
	});

	it("follows a drift evenly, and ignores an inferred offset", () => {
		const drifting = new ClockMap([{ ...measured(T, 0), drifts: true }, measured(T + HOUR, 100)], T + HOUR);
		expect(drifting.toServer(T + HOUR / 2 - 50)).toBeCloseTo(T + HOUR / 2);
		expect(new ClockMap([{ from: 0, offset_ms: HOUR, source: "inferred" }], T).isIdentity).toBe(true);
	});
});

describe("recordedPeriods", () => {
	const list: ClockPeriod[] = [{ from: 0, offset_ms: HOUR, source: "inferred" }, measured(T, 0)];
	const offsets = (from: number, to: number, storedMs?: number): number[] =>
		recordedPeriods(list, { from, to }, storedMs).map(({ offset_ms }) => offset_ms);

	it("has the periods of the recording's time only", () => {
		expect(offsets(T - 9, T - 1)).toEqual([HOUR]);
		expect(offsets(T - 9, T + 9, 0)).toEqual([HOUR, 0]);
	});

	it("prefers a measured offset to a stored estimate of it", () => {
		expect(offsets(T + 1, T + 9, 80)).toEqual([0]);
	});

	it("has the stored offset if the periods do not lead to it", () => {
		expect(offsets(T - 9, T + 9, 5_000)).toEqual([5_000]);
	});
});

describe("periodsWithin", () => {
	it("keeps the offsets within the ranges, and all periods for a reader of all times", async () => {
		const time = fc.integer({ min: 0, max: 2_000 });
		await fc.assert(
			fc.property(periods, fc.uniqueArray(time, { minLength: 4, maxLength: 4 }), (drafts, times) => {
				// The scale makes the periods longer than the margin before a range.
				const list = drafts.map((period) => ({ ...period, from: 100 * period.from }));
				const [a, b, c, d] = times.map((each) => 100 * each).sort((x, y) => x - y);
				const within = periodsWithin(list, [
					{ from: a!, to: b! - 1 },
					{ from: c!, to: d! - 1 },
				]);
				for (const at of [a!, (a! + b!) / 2, b! - 1, c!, (c! + d!) / 2, d! - 1])
					expect(Math.abs(offsetAt(within, at) - offsetAt(list, at))).toBeLessThan(1);
				expect(periodsWithin(list, [{ from: -Infinity, to: Infinity }])).toEqual(list);
			}),
			{ seed: 128, numRuns: 1_000 },
		);
	});

	it("does not depend on how the clock was set before or between the ranges", () => {
		const ranges = [
			{ from: T, to: T + HOUR },
			{ from: T + 3 * HOUR, to: Infinity },
		];
		const once = [measured(0, 500), measured(T + 2 * HOUR, 900)];
		const often = [
			measured(0, -HOUR),
			measured(T - 1, 500),
			measured(T + HOUR + 1, HOUR),
			measured(T + 3 * HOUR - 1, 900),
		];
		expect(periodsWithin(often, ranges)).toEqual(periodsWithin(once, ranges));
	});
});
