import { Formula } from "@sensocto/formulas";
import { ClockMap, DAY_MS } from "@sensocto/protocol";
import { withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { Work } from "../../../infrastructure/heavy-work.ts";
import { HistoryReader } from "../../../storage/history/read/history-reader.ts";
import { RunningHistory } from "../../../storage/history/testing/running-history.ts";
import { ServerClockSignal } from "../clock/server-clock-signal.ts";
import { ALL_TIME, type PageSize, type Signal, type TimeRange } from "../signal.ts";
import { HistorySignal } from "../stored/history-signal.ts";
import { openerOver } from "../testing/opener-over.ts";
import { ComputedSignal } from "./computed-signal.ts";
import { filtered } from "./filtered-signal.ts";
import { samplingOf } from "./sampling.ts";

const START = Date.parse("2025-06-01");
const NOW = START + DAY_MS;
const SECONDS = 300;
const POINTS = { maxPoints: 2_000 };

const at = (seconds: number) => START + 1_000 * seconds;
const seconds = (from: number, to: number) => ({ from: at(from), to: at(to) });
const ALWAYS = [{ from: -Infinity, to: Infinity }];
const WITH_PAUSE = [
	{ from: -Infinity, to: at(101) - 1 },
	{ from: at(125), to: Infinity },
];
const SAMPLING = {
	wave: { maxGapS: 2, rateHz: 50 },
	level: { maxGapS: 60, rateHz: null },
	door: { maxGapS: 100, rateHz: null },
};

let history: RunningHistory;
beforeAll(async () => {
	history = await RunningHistory.start();
	const rig = history.newSensor({ sensorId: "rig" });
	const series = (attributeId: string, samplingRateHz: number, more = {}) =>
		rig.series({
			attributeId,
			samplingRateHz,
			attributeType: "numeric",
			unit: "m",
			provenance: "real",
			precision: 64,
			stride: 1,
			...more,
		});
	const wave = series("wave", 50);
	for (let n = 0; n < 50 * SECONDS; n++)
		if (n < 50 * 200 || n >= 50 * 210) wave.append(START + 20 * n, 100 + Math.sin(n / 3) + n / 1_000);
	// Each value is the number of its second.
	const level = series("level", 0.1);
	for (let second = 0; second < SECONDS; second += 10) level.append(at(second), second);
	const door = series("door", 0.01);
	for (const second of [5, 42, 270]) door.append(at(second), second % 2);
	// Packets of 12 samples at 256 Hz, which arrive up to 40 ms late and are stamped on arrival.
	const headband = series("headband", 256);
	for (let n = 0; n < 256 * 60; n++) {
		const packet = Math.floor(n / 12);
		const time = START + Math.floor((packet * 12_000) / 256 + ((packet * 7_919) % 41)) + (n % 12) / 1_000;
		headband.append(
			time,
			800 + 10 * Math.sin((2 * Math.PI * 10 * n) / 256) + 50 * Math.sin((2 * Math.PI * 50 * n) / 256),
		);
	}
	await history.pool.drain();
});
afterAll(() => history?.stop());

/** Overwrites each borrowed page after its use, so that a consumer that retains one fails. */
class ForgetfulSignal extends HistorySignal {
	override async *pages(range: TimeRange, size: PageSize) {
		for await (const page of super.pages(range, size)) {
			yield page;
			if (size.isBorrowed) for (const array of [page.times, page.values]) (array as Float64Array).fill(-1);
		}
	}
}

function stored(
	attributeId: string,
	readable: TimeRange[] = ALWAYS,
	reader = new HistoryReader(history.temporary),
): Signal {
	const catalogue = openerOver(reader, { database: history.temporary }).catalogue();
	const context = { reader, given: { of: () => undefined }, registry: { lookup: () => undefined } };
	return new ForgetfulSignal(context, { attributeId, catalogue, readable, sensorId: "rig" });
}

/** Opens an expression over the signals that it names. */
async function computed(expression: string, { everyMs, offsets = {}, readable = {}, work } = {}) {
	const names = Object.keys(SAMPLING).filter((name) => expression.includes(name));
	const inputs = names.map((name) => ({ name, ...SAMPLING[name] }));
	const open = (name: string) => {
		const periods = [{ from: 0, offset_ms: offsets[name] ?? 0, source: "measured" } as const];
		return new ServerClockSignal(stored(name, readable[name]), new ClockMap(periods, NOW));
	};
	return new ComputedSignal({
		work,
		description: await stored("level").describe(),
		formula: new Formula(expression, inputs, { everyMs }),
		inputs: new Map(names.map((name) => [name, { signal: open(name) }])),
		nowMs: NOW,
	});
}

async function rowsOf(signal: Signal, range: TimeRange, samples = 100_000) {
	const pages = await Array.fromAsync(signal.pages(range, { samples }));
	return pages.flatMap(({ times, values }) => Array.from(times, (time, row) => [time, values[row]]));
}

it("gives the same results for any range and any page size", () =>
	withSeed(async (rng) => {
		for (const expression of [
			"notch(highpass(wave, 1), 10)",
			"mean(wave, 7s) - level",
			"if(door, sd(level, 45s), ago(level, 20s))",
			"slope(level, 30s)",
		]) {
			const signal = await computed(expression, {
				everyMs: rng.pick([null, null, 700]),
				offsets: { level: rng.int(-3_000, 3_000) },
				readable: { wave: rng.pick([ALWAYS, WITH_PAUSE]), level: rng.pick([ALWAYS, WITH_PAUSE]) },
			});
			const whole = await rowsOf(signal, ALL_TIME);
			expect(whole.some(([, value]) => Number.isFinite(value))).toBe(true);
			const extent = await signal.extent();
			expect(extent.from).toBe(whole[0][0]);
			expect(whole.map(([time]) => time)).toContain(extent.to);
			// The slowest input has a sample every 10 s, and an offset of up to 3 s.
			expect(Math.abs(extent.to - at(SECONDS))).toBeLessThan(15_000);
			for (let run = 0; run < 6; run++) {
				const from = at(-10) + rng.int(0, 1_000 * SECONDS);
				const to = from + rng.int(0, 120_000);
				const rows = await rowsOf(signal, { from, to }, rng.pick([1, 100, 100_000]));
				const expected = whole.filter(([time]) => time >= from && time <= to);
				const differs = ([time, value], row) =>
					time !== expected[row]?.[0] ||
					!(Object.is(value, expected[row][1]) || Math.abs(value - expected[row][1]) < 1e-6);
				expect(rows.find(differs), expression).toBeUndefined();
				expect(rows.length, expression).toBe(expected.length);
			}
		}
	}));

it("holds no value into a pause, and names the missing input", async () => {
	const signal = await computed("level + 0 * door", { readable: { level: WITH_PAUSE } });
	expect(await rowsOf(signal, seconds(100, 130))).toEqual([
		[at(100), 100],
		[at(101), Number.NaN],
		[at(130), 130],
	]);
	const overview = await signal.overview(seconds(50, 280), POINTS);
	expect(overview.missing_inputs).toEqual([
		{ input: "level", ...seconds(101, 130) },
		{ input: "door", ...seconds(142, 270) },
	]);
	expect(overview.gaps).toEqual([seconds(100, 130), seconds(140, 270)]);
});

it("computes a window that spans a pause from the readable samples only", async () => {
	const signal = await computed("highest(abs(level - 115) < 10, 100s)", { readable: { level: WITH_PAUSE } });
	const values = (await rowsOf(signal, seconds(90, 200))).map(([, value]) => value);
	expect(new Set(values.filter(Number.isFinite))).toEqual(new Set([0]));
});

it("gives the same results to plots and statistics", async () => {
	const signal = await computed("2 * level");
	const overview = await signal.overview(seconds(15, 45), POINTS);
	expect(overview.v).toEqual([40, 60, 80]);
	const around = await signal.neighbours(overview, { ...POINTS, neighbours: true, outages: true });
	expect(around.v).toEqual([20, 40, 60, 80, 100]);
	await signal.minutes(undefined, async (minutes) => {
		const means = [];
		await minutes.read({ from: at(0), to: at(120) - 1 }, ({ mean }) => means.push(mean));
		expect(means).toEqual([50, 170]);
		expect(await minutes.findKnown("first", [seconds(15, 1_000)])).toBe(at(20));
		expect(await minutes.findKnown("last", [seconds(15, 1_000)])).toBe(at(290));
	});
});

it("stops when the caller has left", async () => {
	const work = new Work("ann");
	const signal = await computed("wave", { work });
	const pages = signal.pages(ALL_TIME, { samples: 100 });
	await pages.next();
	work.end();
	await expect(Array.fromAsync(pages)).rejects.toMatchObject({ code: "disconnected" });
});

it("rejects a plot of more than 50 million samples without reading them", async () => {
	const huge = stored("wave");
	const empty = await huge.overview(seconds(-2, -1), POINTS);
	huge.overview = async () => ({ ...empty, samples: 50_000_001 });
	huge.pages = () => expect.unreachable();
	const signal = new ComputedSignal({
		description: await huge.describe(),
		formula: new Formula("x", [{ name: "x", ...SAMPLING.wave }]),
		inputs: new Map([["x", { signal: huge }]]),
		nowMs: NOW,
	});
	const month = { from: NOW - 30 * DAY_MS, to: NOW };
	await expect(signal.overview(month, POINTS)).rejects.toMatchObject({ code: "too_many_samples" });
	expect((await (await computed("wave")).overview(month, POINTS)).samples).toBe(50 * (SECONDS - 10));
});

it("filters a headband whose packets are stamped on arrival, without a restart", async () => {
	const signal = await filtered(stored("headband"), "notch(highpass(x, 1), 50)", { nowMs: NOW });
	const overview = await signal.overview(seconds(10, 59), POINTS);
	expect(overview).toMatchObject({ filter: { rate_hz: 256 }, gaps: [] });
	expect(Math.max(...overview.v)).toBeCloseTo(10, 1);
	expect(Math.min(...overview.v)).toBeCloseTo(-10, 1);
});

it("computes a short plot and its neighbours from one read, with the results of separate reads", () =>
	withSeed(async (rng) => {
		for (let run = 0; run < 8; run++) {
			const input = stored("wave", rng.pick([ALWAYS, WITH_PAUSE]));
			const open = () => filtered(input, "highpass(x, 1)", { nowMs: NOW });
			const from = at(run === 0 ? 20 : rng.int(-5, SECONDS)) + rng.int(0, 999);
			const range = { from, to: from + rng.int(0, 20_000) };
			const options = { ...POINTS, neighbours: true, outages: false };
			const [signal, separate] = [await open(), await open()];
			const pages = vi.spyOn(input, "pages");
			const inside = await signal.overview(range, POINTS);
			const around = await signal.neighbours(inside, options);
			if (run === 0 && input.readable === ALWAYS) expect(pages).toHaveBeenCalledOnce();
			const rows = await rowsOf(separate, range);
			expect(inside.v).toEqual(rows.map(([, value]) => (Number.isNaN(value) ? null : value)));
			expect(around).toEqual(await separate.neighbours(inside, options));
		}
	}));

it("measures a rate again only after another process has changed the samples, or for other readable times", async () => {
	const descriptor = {
		attributeId: "paced",
		attributeType: "numeric",
		unit: null,
		provenance: "real",
	} as const;
	const series = history.pool
		.known("rig")!
		.series({ ...descriptor, samplingRateHz: 50, precision: 64, stride: 1 });
	const append = (fromS: number, hz: number) => {
		for (let n = 0; n < 9_000; n++) series.append(at(fromS) + (1_000 * n) / hz, n);
		return history.pool.drain();
	};
	const reader = new HistoryReader(history.temporary);
	const reads = vi.spyOn(reader, "read");
	const rateHz = async (readable = ALWAYS) => (await samplingOf(stored("paced", readable, reader))).rateHz;
	const expectCached = async (hz: number) => {
		expect([await rateHz(), await rateHz()]).toEqual([hz, hz]);
		reads.mockClear();
		expect(await rateHz()).toBe(hz);
		expect(reads).not.toHaveBeenCalled();
	};
	await append(0, 50);
	await expectCached(50);
	await append(1_000, 100);
	await expectCached(100);
	expect(await rateHz([{ from: -Infinity, to: at(500) }])).toBe(50);
	await history.temporary.database.pool.query(
		"delete from sensor_attribute_chunks where series_id = $1 and t0 >= $2",
		[series.seriesId, new Date(at(1_000))],
	);
	await expectCached(50);
});
