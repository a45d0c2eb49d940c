import { ClockMap, type ClockPeriod, DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { type Rng, withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { HistoryReader } from "../../../storage/history/read/history-reader.ts";
import { RunningHistory } from "../../../storage/history/testing/running-history.ts";
import { timesOf } from "../computed/last-sample.ts";
import { ALL_TIME, type Minute, type TimeRange } from "../signal.ts";
import { HistorySignal } from "../stored/history-signal.ts";
import { openerOver } from "../testing/opener-over.ts";
import { EditClock } from "./edit-clock.ts";
import { ServerClockSignal } from "./server-clock-signal.ts";

const START = Date.parse("2025-06-01");
const NOW = START + DAY_MS;
const ALWAYS = [{ from: -Infinity, to: Infinity }];
const POINTS = { maxPoints: 5_000 };

let history: RunningHistory;
beforeAll(async () => {
	history = await RunningHistory.start();
});
afterAll(() => history?.stop());

/** Stores a sample at each device time, whose value is its index. */
async function open(times: readonly number[], timeline: ClockMap, readable: TimeRange[] = ALWAYS) {
	const sensor = history.newSensor();
	const described = { attributeType: "numeric", unit: null, samplingRateHz: 0.1, provenance: "real" };
	const series = sensor.series({ ...described, attributeId: "level", precision: 64, stride: 1 });
	for (const [index, time] of times.entries()) series.append(time, index);
	await history.pool.drain();
	const reader = new HistoryReader(history.temporary);
	const catalogue = openerOver(reader, { database: history.temporary }).catalogue();
	const context = { reader, given: { of: () => undefined }, registry: { lookup: () => undefined } };
	const opening = { attributeId: "level", catalogue, readable, sensorId: sensor.descriptor.sensorId };
	return new ServerClockSignal(new HistorySignal(context, opening), timeline);
}

function randomPeriods(rng: Rng): ClockPeriod[] {
	const periods: ClockPeriod[] = [];
	for (let from = START; periods.length < 4; from += rng.int(20, 60) * MINUTE_MS) {
		const previous = periods.at(-1);
		const size = previous?.drifts ? 500 : rng.pick([20, 50_000, 40 * MINUTE_MS]);
		const offset_ms = (previous?.offset_ms ?? 0) + rng.int(-size, size);
		periods.push({ from, offset_ms, source: "measured", ...(rng.chance(0.25) && { drifts: true }) });
	}
	return periods;
}

const contains = ({ from, to }: TimeRange, time: number) => time >= from && time < to + 1;

it("finds each readable sample at its server time, through every method and for an edit", () =>
	withSeed(async (rng) => {
		for (let run = 0; run < 6; run++) {
			const timeline = new ClockMap(randomPeriods(rng), NOW);
			// The device times that a clock has skipped get samples too, so that periods overlap.
			const stored: number[] = [];
			for (let time = START - HOUR_MS; time < START + 4 * HOUR_MS;) {
				stored.push(time);
				time += rng.chance(0.01) ? 30 * MINUTE_MS : rng.int(1_000, 30_000);
			}
			const pause = START + rng.int(0, 2 * HOUR_MS);
			const withPause = [
				{ from: -Infinity, to: pause },
				{ from: pause + 10 * MINUTE_MS, to: Infinity },
			];
			const readable = run % 2 === 0 ? ALWAYS : withPause;
			const signal = await open(stored, timeline, readable);
			const samples = stored
				.flatMap((device, value) =>
					readable.some((range) => contains(range, device)) ? { value, time: timeline.toServer(device) } : [],
				)
				.sort((a, b) => a.time - b.time);
			const extent = { from: Math.floor(samples[0].time), to: Math.ceil(samples.at(-1).time) };
			expect(await signal.extent()).toEqual(extent);
			if (readable === ALWAYS) expect(signal.readable).toEqual(ALWAYS);

			for (const length of [0, 2 * MINUTE_MS, HOUR_MS, 8 * HOUR_MS]) {
				const from = START - HOUR_MS + rng.int(0, 4 * HOUR_MS) - length / 2;
				const range = { from, to: from + length };
				const inside = samples.filter(({ time }) => contains(range, time));
				const values = inside.map(({ value }) => value);

				const pages = await Array.fromAsync(signal.pages(range, { samples: 200 }));
				expect(pages.flatMap((page) => [...page.values])).toEqual(values);
				expect(pages.flatMap(({ times }) => [...times])).toEqual(inside.map(({ time }) => time));

				const overview = await signal.overview(range, POINTS);
				expect(overview).toMatchObject({ ...range, samples: values.length, v: values, clock_offset_ms: 0 });
				for (const [index, time] of timesOf(overview).entries())
					expect(time).toBeCloseTo(inside[index].time, 2);
				for (const gap of overview.gaps)
					expect(inside.filter(({ time }) => time > gap.from + 1 && time < gap.to)).toEqual([]);
				expect((await signal.overview(range, { maxPoints: 100 })).dt.length).toBeLessThanOrEqual(110);

				const around = await signal.neighbours(overview, { ...POINTS, neighbours: true, outages: true });
				const beside = (edge: number) => (time: number) =>
					signal.readable.some((part) => contains(part, edge) && contains(part, time));
				const before = samples.findLast(({ time }) => time < from && beside(from)(time));
				const after = samples.find(({ time }) => time >= range.to + 1 && beside(range.to)(time));
				expect(around.v).toEqual([before?.value ?? [], values, after?.value ?? []].flat());

				await signal.minutes(undefined, async (minutes) => {
					const each: number[] = [];
					await minutes.readSamples(range, (_, value) => each.push(value));
					expect(each).toEqual(values);
					const edges = Array.from({ length: 40 }, (_, index) => START + (index - 8) * 15 * MINUTE_MS);
					const periodOf = (time: number) => edges.findLastIndex((edge) => edge <= time);
					const read: Minute[] = [];
					await minutes.read(range, (minute) => read.push(minute), edges);
					const periods = read.flatMap(({ firstMs, n }) => Array(n).fill(periodOf(firstMs)));
					expect(periods).toEqual(inside.map(({ time }) => periodOf(time)));
					const first = await minutes.findKnown("first", [range]);
					expect(first).toBe(inside[0]?.time);
				});

				if (readable !== ALWAYS) continue;
				const clock = new EditClock(timeline, async (part) => stored.some((time) => contains(part, time)));
				const edited = await clock.toDeviceRanges({ fromMs: range.from, toMs: range.to });
				const isEdited = (time: number) => edited.some(({ fromMs, toMs }) => time >= fromMs && time <= toMs);
				expect(stored.flatMap((time, value) => (isEdited(time) ? value : []))).toEqual(
					values.toSorted((a, b) => a - b),
				);
			}
		}
	}));

it("has a gap only where the samples pause, and not where the clock was set", async () => {
	const setAt = START + HOUR_MS;
	const periods: ClockPeriod[] = [
		{ from: START, offset_ms: HOUR_MS, source: "measured" },
		{ from: setAt, offset_ms: 0, source: "measured" },
	];
	const timeline = new ClockMap(periods, NOW);
	const steady = Array.from({ length: 720 }, (_, index) => START + 10_000 * index);
	const gapsOf = async (times: number[], range: TimeRange) => {
		const signal = await open(
			times.map((time) => timeline.toDevice(time)),
			timeline,
		);
		const overview = await signal.overview(range, POINTS);
		const { gaps } = await signal.neighbours(overview, { ...POINTS, neighbours: true, outages: false });
		return gaps.map(({ from, to }) => ({ from, to }));
	};
	const paused = steady.filter((time) => Math.abs(time - setAt) >= 10 * MINUTE_MS);
	const pause = { from: setAt - 10 * MINUTE_MS, to: setAt + 10 * MINUTE_MS };
	for (const range of [ALL_TIME, { from: START, to: NOW }, { from: setAt, to: NOW }]) {
		expect(await gapsOf(steady, range)).toEqual([]);
		expect(await gapsOf(paused, range)).toEqual([pause]);
	}
});

it("plots the samples of 500 periods with a few reads, and without gaps", async () => {
	const periods = Array.from(
		{ length: 500 },
		(_, index): ClockPeriod => ({
			from: START + index * HOUR_MS,
			offset_ms: -index * MINUTE_MS,
			source: "measured",
		}),
	);
	const timeline = new ClockMap(periods, START + 500 * HOUR_MS);
	const times = Array.from({ length: 1_440 }, (_, index) => START + 200 * HOUR_MS + 10_000 * index);
	const signal = await open(
		times.map((time) => timeline.toDevice(time)),
		timeline,
	);
	const methods = ["overview", "neighbours", "extent"] as const;
	const reads = methods.map((method) => vi.spyOn(HistorySignal.prototype, method));
	onTestFinished(() => void vi.restoreAllMocks());
	const overview = await signal.overview({ from: START, to: START + 500 * HOUR_MS }, POINTS);
	const around = await signal.neighbours(overview, { ...POINTS, neighbours: true, outages: true });
	expect(await signal.extent()).toEqual({ from: times[0], to: times.at(-1) });
	expect([timesOf(around), around.gaps]).toEqual([times, []]);
	expect(reads.flatMap(({ mock }) => mock.calls).length).toBeLessThan(10);
});
