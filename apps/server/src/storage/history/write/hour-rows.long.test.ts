import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import * as fc from "fast-check";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { silentLogger } from "../../../infrastructure/database/temporary-database.ts";
import { uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import { NO_FILES } from "../files/restore-day.ts";
import { HISTORY } from "../history-limits.ts";
import { HistoryMaintenance } from "../hours/maintenance.ts";
import type { Minute } from "../hours/minute-summaries.ts";
import { findSeries, HistoryReader } from "../read/history-reader.ts";
import { MinuteReader } from "../read/minute-reader.ts";
import type { TimeRange } from "../read/stored-hours.ts";
import { decodeRecord, encodeRecord } from "../spill/spill-record.ts";
import { IMPORTER, StagedSamples } from "../staging/staged-samples.ts";
import { RunningHistory } from "../testing/running-history.ts";
import type { SeriesDescriptor } from "./descriptors.ts";
import { SensorHandle } from "./sensor-handle.ts";
import type { HistorySample, SeriesHandle } from "./series-handle.ts";
import { ShardQueue } from "./shard-queue.ts";

const START = Date.UTC(2020, 0, 1, 22);
const NUMBERS: SeriesDescriptor = {
	attributeId: "x",
	attributeType: "x",
	unit: null,
	provenance: "real",
	samplingRateHz: 1 / 60,
	precision: 64,
	stride: 1,
};

/** The kinds of series, each with its sample for a number. */
const KINDS: Record<string, { descriptor: SeriesDescriptor; sample: (n: number) => HistorySample }> = {
	numbers: { descriptor: NUMBERS, sample: (n) => n / 10 },
	vectors: { descriptor: { ...NUMBERS, stride: 3 }, sample: (n) => Float64Array.of(n, -n - 1, n / 4) },
	texts: { descriptor: { ...NUMBERS, precision: "json" }, sample: (n) => `state ${n}` },
};

let history: RunningHistory;
let reader: HistoryReader;
let allowsLongRows = true;

beforeAll(async () => {
	history = await RunningHistory.start({ allowsLongRows: () => allowsLongRows });
	reader = new HistoryReader(history.temporary);
});
beforeEach(async () => {
	allowsLongRows = true;
	await history.rows("truncate sensor_attribute_chunks, sensor_attribute_rollups, history_hours");
});
afterAll(() => history?.stop());

function maintain(scalar = 0): Promise<void> {
	return new HistoryMaintenance({
		database: history.temporary,
		clock: systemClock,
		logger: silentLogger,
		retention: { waveform: 0, scalar, rollup: 0 },
		retainsSlowSamples: () => scalar === 0,
		waiting: () => 0,
	}).runOnce();
}

/** Returns the times and the flattened values of a range. */
async function read(sensorId: string, { from, to }: TimeRange) {
	const query = { sensorId, attributeId: "x", fromMs: from, toMs: to, maxPoints: HISTORY.points };
	const { dt, t0, v } = (await reader.read(query))!;
	return { times: dt.map((ms) => t0 + ms), values: v.flat() };
}

function expected(model: ReadonlyMap<number, HistorySample>, { from, to }: TimeRange) {
	const times = [...model.keys()].filter((t) => t >= from && t < to + 1).sort((a, b) => a - b);
	const samples = times.map((t) => model.get(t));
	return { times, values: samples.flatMap((each) => (each instanceof Float64Array ? [...each] : [each])) };
}

function minutesOf(sensorId: string, range: TimeRange): Promise<Minute[]> {
	return reader.runQueued(sensorId, async (client) => {
		const series = (await findSeries(client, { sensorId, attributeId: "x" }))!;
		const minutes: Minute[] = [];
		await new MinuteReader(client, NO_FILES, series, 0).read(range, (minute) => minutes.push({ ...minute }));
		return minutes;
	});
}

const countRows = async () => (await history.rows("select from sensor_attribute_chunks")).length;

const minuteTimes = (count: number, from = START) =>
	Array.from({ length: count }, (_, n) => from + n * MINUTE_MS + ((n * 7_919) % 9_000));

/** Stores samples as the next process does after a kill: from the journal's copies, which are taken every few samples. */
function appendThroughJournal(series: SeriesHandle, samples: [number, HistorySample][], every: number): void {
	const killed = new SensorHandle(series.sensor.descriptor, new ShardQueue(() => {}));
	const handles = { sensor: () => series.sensor.persist(), series: () => series.persist() };
	for (const [index, [t, sample]] of samples.entries()) {
		killed.series(series.descriptor).append(t, sample);
		if ((index + 1) % every !== 0 && index < samples.length - 1) continue;
		killed.queue.copyForJournal(killed, (rows) => {
			const [, ...payload] = encodeRecord(0, { rows, sessions: [] });
			for (const row of decodeRecord(Buffer.concat(payload), handles).rows) series.sensor.queue.enqueue(row);
			return 1;
		});
	}
}

/** Samples that arrive together: some runs of evenly spaced times, in either direction. They often repeat a time. */
const arrivals = fc.record({
	runs: fc.array(
		fc.record({
			first: fc.nat(360).map((n) => START + n * 30_000),
			stepMs: fc.constantFrom(0, 0.25, 1_000, 30_000, 60_000, 61_000.5, 900_000),
			direction: fc.constantFrom(1, -1),
			count: fc.oneof(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 130 })),
		}),
		{ minLength: 1, maxLength: 4 },
	),
	journalEvery: fc.constantFrom(0, 0, 2, 17, 1_000),
	isGateOpen: fc.constantFrom(true, true, false),
	isMerged: fc.constantFrom(false, false, true),
});

const ranges = fc
	.tuple(fc.nat(3 * HOUR_MS), fc.nat(HOUR_MS))
	.map(([ms, lengthMs]) => ({ from: START + ms, to: START + ms + lengthMs }));

it.for(Object.keys(KINDS))("returns the last of the %s written at each time, in any range", async (kind) => {
	const { descriptor, sample } = KINDS[kind]!;
	const all = { from: START - 2 * DAY_MS, to: START + 2 * DAY_MS };
	const property = fc.property(
		fc.array(arrivals, { minLength: 1, maxLength: 4 }),
		fc.array(ranges, { minLength: 3, maxLength: 3 }),
		async (steps, parts) => {
			await history.rows("delete from history_hours");
			const series = history.newSensor().series(descriptor);
			const model = new Map<number, HistorySample>();
			let written = 0;
			for (const { isGateOpen, isMerged, journalEvery, runs } of steps) {
				allowsLongRows = isGateOpen;
				const samples = runs.flatMap(({ count, direction, first, stepMs }) =>
					Array.from({ length: Math.min(count, (2 * HOUR_MS) / stepMs) }, (_, n): [number, HistorySample] => [
						first + n * direction * stepMs,
						sample(written++),
					]),
				);
				if (journalEvery > 0) appendThroughJournal(series, samples, journalEvery);
				else for (const [t, value] of samples) series.append(t, value);
				for (const [t, value] of samples) model.set(t, value);
				await history.pool.drain();
				if (isMerged) await maintain();
				for (const range of [all, ...parts])
					expect(await read(series.sensor.descriptor.sensorId, range)).toEqual(expected(model, range));
			}
		},
	);
	await fc.assert(property, { numRuns: 25 });
});

it.for(Object.keys(KINDS))("stores a backlog of %s in one row per hour, also newest first", async (kind) => {
	const { descriptor, sample } = KINDS[kind]!;
	for (const times of [minuteTimes(180), minuteTimes(180).reverse()]) {
		const series = history.newSensor().series(descriptor);
		for (const [n, t] of times.entries()) series.append(t, sample(n));
	}
	await history.pool.drain();
	expect(await countRows()).toBe(2 * 3);
});

it("finds a long row in the current hour, which an earlier flush has marked", async () => {
	const hour = Math.floor(Date.now() / HOUR_MS) * HOUR_MS;
	const series = history.newSensor().series(NUMBERS);
	for (const times of [[hour], [hour + 1, hour + 30 * MINUTE_MS]]) {
		for (const t of times) series.append(t, 7);
		await history.pool.drain();
	}
	const { values } = await read(series.sensor.descriptor.sensorId, {
		from: hour + 2 * MINUTE_MS,
		to: hour + HOUR_MS,
	});
	expect(values).toEqual([7]);
});

it("keeps a device's rows within a minute while long rows are not allowed", async () => {
	allowsLongRows = false;
	const series = history.newSensor().series(NUMBERS);
	for (const t of [...minuteTimes(60), ...minuteTimes(60).reverse()]) series.append(t, 1);
	await history.pool.drain();
	const [longest] = await history.rows("select max(dt[cardinality(dt)]) as ms from sensor_attribute_chunks");
	expect(longest!.ms).toBeLessThanOrEqual(HISTORY.chunkSpanMs);
});

it("imports shuffled samples into an existing signal, with few rows per hour", async () => {
	allowsLongRows = false;
	const context = {
		pool: history.pool,
		reader,
		database: history.temporary,
		obtain: NO_FILES,
		written: undefined,
	};
	const shuffled = fc.shuffledSubarray(minuteTimes(120), { minLength: 100 });
	const property = fc.property(shuffled, ranges, async (times, range) => {
		await history.rows("delete from sensor_attribute_chunks");
		const series = history.newSensor().series(NUMBERS);
		const { sensorId } = series.sensor.descriptor;
		const model = new Map<number, HistorySample>([
			[START + 1, -1],
			[times[0]!, -2],
		]);
		for (const [t, value] of model) series.append(t, value);
		await history.pool.drain();
		const staged = new StagedSamples(context, sensorId);
		const { handle, key } = staged.series(NUMBERS);
		for (const [n, t] of times.entries()) {
			handle.append(t, n);
			model.set(t, n);
		}
		const about = { name: "S", type: "t", source: "a file", ownerId: null, lastMs: START };
		const attributes = [{ key, attributeId: "x", overlap: "separate" as const }];
		const newId = () => uuidV7(Date.now());
		await staged.adopt(
			[{ ...IMPORTER, ...about, sensorId, visibility: "public", newId, attributes }],
			async () => {},
		);
		expect(await countRows()).toBeLessThanOrEqual(2 * 8 + 1);
		for (const each of [range, { from: START, to: START + DAY_MS }])
			expect(await read(sensorId, each)).toEqual(expected(model, each));
	});
	await fc.assert(property, { numRuns: 10 });
});

it("summarises the minutes of a sparse hour only near a full hour, or before its samples expire", async () => {
	const series = history.newSensor().series(NUMBERS);
	const { sensorId } = series.sensor.descriptor;
	const full = Array.from({ length: 200 }, (_, n) => START + HOUR_MS + n * 1_000);
	const times = [
		...minuteTimes(60),
		...full,
		...[1, 9].flatMap((day) => minuteTimes(60, START + day * DAY_MS)),
	];
	for (const [n, t] of times.entries()) series.append(t, n);
	await history.pool.drain();
	const range = { from: START, to: START + 10 * DAY_MS - 1 };
	const minutes = await minutesOf(sensorId, range);
	expect(minutes).toHaveLength(3 * 60 + 4);

	await maintain();
	const hours = await history.rows("select levels from history_hours order by hour");
	expect(hours.map(({ levels }) => levels)).toEqual([[3_600], [60, 3_600], [60, 3_600], [3_600]]);
	expect(await minutesOf(sensorId, range)).toEqual(minutes);

	for (let run = 0; run < 3; run++) await maintain(1);
	expect(await countRows()).toBe(0);
	expect(await minutesOf(sensorId, range)).toEqual(minutes);
});

it("reads more unsummarised hours than the limit of chunks, if each has one row", async () => {
	const hours = HISTORY.readChunks + 10;
	const series = history.newSensor().series(NUMBERS);
	const range = { from: START - hours * HOUR_MS, to: START };
	for (let t = range.from; t < range.to; t += HOUR_MS) {
		series.append(t, 1);
		if (series.sensor.queue.isFilling) await history.pool.drain();
	}
	await history.pool.drain();
	expect((await minutesOf(series.sensor.descriptor.sensorId, range)).length).toBe(hours);
});
