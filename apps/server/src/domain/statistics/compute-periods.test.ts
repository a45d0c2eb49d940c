import { DAY_MS, HOUR_MS, LIMITS, MINUTE_MS } from "@sensocto/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { MinuteSummariser } from "../../storage/history/hours/minute-summaries.ts";
import type { TimeRange } from "../../storage/history/read/stored-hours.ts";
import { boundariesOf, type Calendar } from "./calendar.ts";
import { computePeriods, FLOAT8_DIGITS, type MinuteSource, type PeriodOptions } from "./compute-periods.ts";

type Sample = [time: number, value: number];

const RUNS = { numRuns: Number(process.env.PROPERTY_RUNS ?? 100) };

/** Summer time ends in Europe on day 10. */
const START = Date.parse("2025-10-16");

const dateOf = (day: number): string => new Date(START + day * DAY_MS).toISOString().slice(0, 10);
const spaced = (stepMs: number, values: readonly number[], from = START): Sample[] =>
	values.map((value, index) => [from + index * stepMs, value]);
const hourly = (hour: number, length: number, first: number, rise = 1): Sample[] =>
	spaced(
		HOUR_MS,
		Array.from({ length }, (_, index) => first + index * rise),
		START + hour * HOUR_MS,
	);

function compute(
	samples: Sample[],
	[first, last]: [number, number],
	options: Partial<PeriodOptions & Calendar> = {},
) {
	const within = ({ from, to }: TimeRange) => samples.filter(([time]) => time >= from && time <= to);
	const source: MinuteSource = {
		read: async (range, visit) => {
			const summariser = new MinuteSummariser(visit);
			for (const sample of within(range)) summariser.add(sample[0], sample, 1);
			summariser.finish();
		},
		readSamples: async (range, visit) => {
			for (const sample of within(range)) visit(...sample);
		},
		hasExpired: async () => false,
		findKnown: async (end, ranges) => {
			const known = ranges.flatMap(within).filter(([, value]) => !Number.isNaN(value));
			return known.at(end === "first" ? 0 : -1)?.[0];
		},
	};
	return computePeriods(source, {
		boundaries: boundariesOf({
			from: dateOf(first),
			to: dateOf(last),
			every: "day",
			zone: "UTC",
			...options,
		}),
		readable: [{ from: 0, to: LIMITS.timestampMs }],
		meter: undefined,
		zone: "UTC",
		maxGapMs: 2 * HOUR_MS,
		digits: FLOAT8_DIGITS,
		ruleOf: () => ({ kind: "level" }),
		...options,
	});
}

describe("the mean", () => {
	it("weights by time, without gaps and unknown values", async () => {
		const samples = [
			...spaced(2 * HOUR_MS, [10, 40]),
			...spaced(HOUR_MS, [Number.NaN, 99], START + 3 * HOUR_MS),
		];
		expect(await compute([...samples, ...hourly(24, 1, 7)], [0, 2])).toMatchObject([
			{ count: 3, min: 10, max: 99, sum: 149, mean: 20, integral: 60, coverage: 0.125 },
			{ count: 1, mean: 7, integral: null, coverage: 0 },
			{ count: 0, min: null, max: null, sum: null, mean: null, integral: null, coverage: 0 },
		]);
	});

	it("is that of the known samples if they are evenly spaced", async () => {
		const samples = spaced(10_000, [1, Number.NaN, 2, 3, 4, 20, 1_000]);
		expect(await compute(samples, [0, 0])).toMatchObject([{ mean: expect.closeTo(1_030 / 6) }]);
	});
});

describe("a meter", () => {
	it.each([
		["a dip to zero", "lifetime", [40_000, 0, 40_000, 0, 40_000.1], 0.1, 0],
		["a spike", "lifetime", [5, 900, 900, 6], 1, 0],
		["a replacement", "lifetime", [500, 501, 120, 121], 2, 1],
		["a restart of its gateway", "resetting", [3.7, Number.NaN, 0, 3.8], 0.1, 0],
		["a reset", "resetting", [8, 9, 2, 3], 4, 1],
		["jitter", "resetting", [10, 10, 9.9, 9.8, 9.9], 0, 0],
	] as const)("handles %s", async (_, meter, values, increase, resets) => {
		expect(await compute(spaced(MINUTE_MS, values, START + HOUR_MS), [0, 0], { meter })).toMatchObject([
			{ increase, resets, uncertain: false },
		]);
	});

	it.each([
		["exports more than it draws", -3, "lifetime", { uncertain: true }],
		["regains its level on the same day", -0.5, "lifetime", { increase: 12, uncertain: false }],
		["regains its level on the next day", -1.5, "lifetime", { uncertain: true }],
		["is also reset", -0.5, "resetting", { uncertain: true }],
	] as const)("runs backwards at noon, and %s", async (_, perHour, meter, expected) => {
		let level = 1_000;
		const values = Array.from({ length: 96 }, (_, hour) => (level += (hour + 15) % 24 < 8 ? perHour : 1));
		expect(await compute(spaced(HOUR_MS, values), [1, 1], { meter })).toMatchObject([expected]);
	});

	it("has the net total of each period, or is uncertain, however it runs backwards", () =>
		fc.assert(
			fc.property(
				fc.constantFrom(1, 4, 12),
				fc.constantFrom(100, 1_000, 50_000),
				fc.array(
					fc.tuple(
						fc.integer({ min: 6, max: 13 }),
						fc.integer({ min: 0, max: 9 }),
						fc.integer({ min: 2, max: 12 }),
					),
					{ minLength: 5, maxLength: 5 },
				),
				fc.constantFrom("day", "hour"),
				async (perHour, first, days, every) => {
					const values = [first];
					for (const [start, hours, quarters] of days)
						for (let step = 0; step < 24 * perHour; step++) {
							const isSunny = step >= start * perHour && step < (start + hours) * perHour;
							values.push(values.at(-1)! + (isSunny ? -quarters / 4 : 1) / perHour);
						}
					const samples = spaced(HOUR_MS / perHour, values);
					const levelAt = (time: string) => values[((Date.parse(time) - START) * perHour) / HOUR_MS]!;
					for (const { from, increase, to, uncertain } of await compute(samples, [1, 3], {
						every,
						meter: "lifetime",
					}))
						if (!uncertain) expect(increase, from).toBeCloseTo(levelAt(to) - levelAt(from), 5);
				},
			),
			RUNS,
		));

	it("closes a day with the reading at midnight", async () => {
		const days = await compute(hourly(23, 2, 5), [0, 1], { meter: "lifetime" });
		expect(days.map(({ increase }) => increase)).toEqual([1, null]);
	});

	it("subtracts 32-bit readings as the decimals that the device sent", async () => {
		const samples = spaced(HOUR_MS, [12_345.6, 12_345.7].map(Math.fround));
		expect(await compute(samples, [0, 0], { meter: "lifetime", digits: 7 })).toMatchObject([
			{ increase: 0.1 },
		]);
	});

	// The meter reads 130 at hour 30, on day 1.
	it.each([
		["rises across a gap", hourly(80, 40, 180), [1, 2, 3]],
		[
			"repeats its old reading after a gap, and then catches up",
			[...hourly(78, 2, 130, 0), ...hourly(80, 40, 180)],
			[1, 2, 3],
		],
		["freezes, and then catches up", [...hourly(31, 49, 130, 0), ...hourly(80, 40, 180)], [1, 2, 3]],
		["reads zero for two days", [...hourly(31, 49, 0, 0), ...hourly(80, 3, 180)], [1, 2, 3]],
		["reads too much for some hours", [...hourly(31, 6, 180), ...hourly(37, 60, 137)], [1]],
		[
			"freezes for six hours around midnight",
			[...hourly(31, 15, 131), ...hourly(46, 5, 145, 0), ...hourly(51, 60, 151)],
			[1, 2],
		],
		["is reset during a gap", hourly(40, 40, 1), [1]],
		["was switched off, and continues as before", hourly(80, 40, 130), []],
		["catches up within the day", [...hourly(39, 1, 130), ...hourly(40, 40, 140)], []],
	])("has the right uncertain days if it %s", async (_, later, expected) => {
		const days = await compute([...hourly(0, 31, 100), ...later], [0, 4], { meter: "lifetime" });
		expect(days.flatMap(({ uncertain }, day) => (uncertain ? day : []))).toEqual(expected);
	});
});

it.each([
	[20, false],
	[21, true],
])("marks a shower that starts with %i typical rises: %s", async (first, uncertain) => {
	const samples = [
		...hourly(0, 30, 100, 0),
		...hourly(30, 11, 100 + first),
		...hourly(41, 30, 110 + first, 0),
	];
	expect(await compute(samples, [1, 1], { meter: "lifetime" })).toMatchObject([{ uncertain }]);
});

it.each([[[1, 2, 3]], [[3]]])("counts the rain %j just before midnight", async (rain) => {
	const samples = spaced(5 * MINUTE_MS, [...Array(288 - rain.length).fill(0), ...rain, 0, 0]);
	expect(await compute(samples, [0, 0], { meter: "resetting" })).toMatchObject([
		{ increase: 3, uncertain: false },
	]);
});

describe("for a meter with an interval from seconds to a day", () => {
	const DAYS = 7;
	/** The share of a day's use until an hour. */
	const SHAPES = {
		steady: (hour: number) => hour / 24,
		solar: (hour: number) => (1 - Math.cos(Math.PI * Math.min(1, Math.max(0, (hour - 8) / 9)))) / 2,
	};
	const devices = fc.record({
		meter: fc.constantFrom("lifetime", "resetting"),
		shape: fc.constantFrom("steady", "solar"),
		sleeps: fc.boolean(),
		stepS: fc.constantFrom(20, 60, 300, 1_200, 3_600, 10_800, 21_600, 43_200, 86_400),
		totals: fc.array(fc.integer({ min: 10, max: 14 }), { minLength: DAYS, maxLength: DAYS }),
	});
	type Device = typeof devices extends fc.Arbitrary<infer Value> ? Value : never;

	function logOf({ meter, shape, sleeps, stepS, totals }: Device): Sample[] {
		const samples: Sample[] = [];
		for (let ms = 0; ms < DAYS * DAY_MS; ms += stepS * 1_000) {
			const [day, hour] = [Math.floor(ms / DAY_MS), (ms % DAY_MS) / HOUR_MS];
			if (sleeps && shape === "solar" && stepS <= 3_600 && (hour < 7 || hour > 19)) continue;
			const before = meter === "lifetime" ? totals.slice(0, day).reduce((a, b) => a + b, 40_000) : 0;
			samples.push([START + ms, before + totals[day]! * SHAPES[shape](hour)]);
		}
		return samples;
	}

	async function check(
		{ meter, shape, totals }: Device,
		samples: Sample[],
		isFrozen = false,
	): Promise<boolean[]> {
		const days = await compute(samples, [0, 4], { meter });
		// A day can lose the use of one maximum gap and one step, or of a sleep that starts early.
		const tolerance = shape === "steady" || isFrozen ? 1.76 : 0.5;
		for (const [day, { increase, uncertain }] of days.entries())
			if (!uncertain) expect(Math.abs(increase! - totals[day]!), `day ${day}`).toBeLessThan(tolerance);
		return days.map(({ uncertain }) => uncertain!);
	}

	it("a healthy one is not marked, unless it is read too rarely to show its total before a reset", () =>
		fc.assert(
			fc.property(devices, async (device) => {
				const marks = await check(device, logOf(device));
				if (device.meter === "lifetime" || device.stepS <= 3_600) expect(marks).not.toContain(true);
			}),
			RUNS,
		));

	it.each([
		["a daily counter that freezes until its reset", "resetting", 60, 72, [2]],
		["a daily counter that reads zero all day", "resetting", 48, 72, [2]],
		["a daily counter that catches up within the day", "resetting", 58, 63, []],
		["a lifetime meter with a modest catch-up", "lifetime", 62, 81, [2, 3]],
	] as const)("%s has the right marks", async (_, meter, fromHour, toHour, expected) => {
		const device = {
			meter,
			shape: "solar",
			sleeps: false,
			stepS: 3_600,
			totals: Array(DAYS).fill(12),
		} as const;
		const samples = logOf(device);
		for (const sample of samples.slice(fromHour, toHour)) sample[1] = samples[fromHour]![1];
		expect((await check(device, samples)).flatMap((isMarked, day) => (isMarked ? day : []))).toEqual(
			expected,
		);
	});

	it("a lifetime meter's day off is not marked", async () => {
		const totals = [12, 12, 0, 12, 12, 12, 12];
		const device = { meter: "lifetime", shape: "solar", sleeps: false, stepS: 3_600, totals } as const;
		expect(await check(device, logOf(device))).not.toContain(true);
	});

	it("a rarely read daily counter is not marked if a reading comes shortly before its reset", async () => {
		const samples = spaced(6 * HOUR_MS, Array(DAYS).fill([3, 6, 9, 12]).flat(), START + 5.9 * HOUR_MS);
		expect(await compute(samples, [2, 2], { meter: "resetting" })).toMatchObject([
			{ increase: 12, uncertain: false },
		]);
	});

	it("a total is right or marked after a fault", () => {
		const faults = fc.constantFrom("zero", "spike", "outage", "frozen");
		const minutes = fc.constantFrom(1, 25, 90, 300, 1_200, 1_440);
		return fc.assert(
			fc.property(devices, faults, fc.nat(95), minutes, async (device, fault, quarter, length) => {
				const samples = logOf(device);
				const [from, frozen] = samples.find(
					([time]) => time >= START + 2 * DAY_MS + quarter * 15 * MINUTE_MS,
				)!;
				const until = from + (fault === "spike" ? 1 : length * MINUTE_MS);
				const faulty = samples.flatMap(([time, value]): Sample[] => {
					if (time < from || time >= until) return [[time, value]];
					return fault === "outage" ? [] : [[time, { frozen, spike: value + 900, zero: 0 }[fault]]];
				});
				await check(device, faulty, fault === "frozen");
			}),
			RUNS,
		);
	});
});

describe("for any meter with faults and outages", () => {
	const interval = fc.oneof(
		{ weight: 30, arbitrary: fc.constantFrom(20_000, 5 * MINUTE_MS, HOUR_MS, 2 * HOUR_MS, 7 * HOUR_MS) },
		{ weight: 1, arbitrary: fc.constantFrom(DAY_MS, 3 * DAY_MS, 9 * DAY_MS) },
	);
	const fault = fc.option(fc.constantFrom("reset", "zero", "spike", "jitter", "unknown"), { freq: 2 });
	const steps = fc.array(fc.tuple(interval, fc.constantFrom(0, 0, 1, 2, 50), fault), {
		minLength: 100,
		maxLength: 200,
	});
	const log = steps.map((all) => {
		let time = START;
		let level = 1_000;
		return all.map(([ms, rise, kind]): Sample => {
			time += ms;
			level = kind === "reset" ? rise : level + rise;
			const faulty = { reset: level, zero: 0, spike: level + 500, jitter: level - 1, unknown: Number.NaN };
			return [time, kind === null ? level : faulty[kind]];
		});
	});
	const choices = fc.record({
		meter: fc.constantFrom("lifetime", "resetting"),
		zone: fc.constantFrom("Europe/Berlin", "Asia/Kathmandu"),
	});

	it("a day does not depend on the requested range", () =>
		fc.assert(
			fc.property(log, choices, fc.nat(25), async (samples, options, day) => {
				const all = await compute(samples, [0, 40], options);
				expect(await compute(samples, [day, day], options)).toEqual([all[day]]);
			}),
			RUNS,
		));

	it("a day's hours add up to it", () =>
		fc.assert(
			fc.property(log, choices, fc.nat(25), async (samples, options, day) => {
				const [whole] = await compute(samples, [day, day], options);
				const hours = await compute(samples, [day, day], { ...options, every: "hour" });
				for (const key of ["increase", "resets", "count", "integral"] as const)
					expect(
						hours.reduce((sum, hour) => sum + (hour[key] ?? 0), 0),
						key,
					).toBeCloseTo(whole![key] ?? 0, 5);
			}),
			RUNS,
		));

	it("hidden samples have no effect", () =>
		fc.assert(
			fc.property(log, choices, fc.nat(40), async (samples, options, index) => {
				const shared = [samples.slice(index, index + 10), samples.slice(60, 90)];
				const readable = shared.map((part) => ({ from: part[0]![0], to: part.at(-1)![0] }));
				expect(await compute(samples, [5, 15], { ...options, readable })).toEqual(
					await compute(shared.flat(), [5, 15], { ...options, readable }),
				);
			}),
			RUNS,
		));
});

it("does not count a pause in sharing as measured time", async () => {
	const readable = [
		{ from: START, to: START + HOUR_MS },
		{ from: START + 3 * HOUR_MS, to: START + DAY_MS },
	];
	expect(await compute(hourly(0, 5, 10), [0, 0], { readable })).toMatchObject([
		{ count: 4, integral: 10 + 13 },
	]);
});
