import { HOUR_MS } from "@sensocto/protocol";
import { waitUntil } from "@sensocto/testkit";
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { CONNECTIONS } from "../../../infrastructure/database/database.ts";
import { ALL_TIME, HISTORY } from "../history-limits.ts";
import { RunningHistory } from "../testing/running-history.ts";
import type { SeriesDescriptor } from "../write/descriptors.ts";
import type { SensorHandle } from "../write/sensor-handle.ts";
import { HistoryReader, type HistoryResponse } from "./history-reader.ts";
import { MinMaxCollector } from "./point-collector.ts";
import { findSignals, readSignal } from "./stored-signals.ts";

const T = Date.UTC(2026, 0, 1, 23, 59);
const ECG: SeriesDescriptor = {
	attributeId: "ecg",
	attributeType: "ecg",
	unit: "mV",
	samplingRateHz: 250,
	provenance: "replayed",
	precision: 32,
	stride: 1,
};

describe("HistoryReader", () => {
	let history: RunningHistory;
	let reader: HistoryReader;

	beforeAll(async () => {
		history = await RunningHistory.start();
		reader = new HistoryReader(history.temporary);
	});
	afterAll(() => history.stop());

	async function read(
		sensor: SensorHandle,
		attributeId: string,
		from: number,
		to: number,
		maxPoints = 1_000,
	) {
		await history.pool.drain();
		const query = { sensorId: sensor.descriptor.sensorId, attributeId, fromMs: from, toMs: to, maxPoints };
		return (await reader.read(query)) as HistoryResponse;
	}

	it("returns undefined for an unknown attribute", async () => {
		const query = { sensorId: "nobody", attributeId: "ecg", fromMs: 0, toMs: T, maxPoints: 10 };
		await expect(reader.read(query)).resolves.toBeUndefined();
	});

	it("continues a series of 32 bits with 64, and keeps its unit and its earlier values", async () => {
		const sensor = history.newSensor();
		const memory = { ...ECG, attributeId: "memory", attributeType: "memory", unit: "B" };
		sensor.series(memory).append(T, 41.3);
		await history.pool.drain();
		sensor.series({ ...memory, unit: null, precision: 64 }).append(T + 4, 17_179_869_185);
		expect(await read(sensor, "memory", T, T + 4)).toMatchObject({ unit: "B", v: [41.3, 17_179_869_185] });
	});

	it("returns no points for an empty range", async () => {
		const sensor = history.newSensor();
		sensor.series(ECG).append(T, 1);
		const answer = await read(sensor, "ecg", T + 1, T + 1_000);
		expect(answer).toMatchObject({ samples: 0, decimated: false, t0: 0, dt: [], v: [], gaps: [] });
	});

	it("keeps the times of chunks with equal and nearly equal offsets apart", async () => {
		const sensor = history.newSensor();
		const chunks = [4, 4, 4.5, 4.5, 4.25, 4, 5].map((step, at) => [at * 10, at * 10 + step]);
		for (const offsets of chunks) {
			for (const offset of offsets) sensor.series(ECG).append(T + offset, 1);
			await history.pool.drain();
		}
		expect((await read(sensor, "ecg", T, T + 1_000)).dt).toEqual(chunks.flat());
	});

	it("returns every sample of an inclusive range across midnight, as written", async () => {
		const sensor = history.newSensor();
		for (let index = 0; index < 30_000; index += 1) sensor.series(ECG).append(T + index * 4, index / 10);
		const answer = await read(sensor, "ecg", T + 4, T + 29_998 * 4, 20_000);
		expect(answer).toMatchObject({ samples: 29_998, decimated: true, attribute_type: "ecg", unit: "mV" });
		const near = await read(sensor, "ecg", T + 59_992, T + 60_008);
		expect(near).toEqual({
			sensor_id: sensor.descriptor.sensorId,
			attribute_id: "ecg",
			attribute_type: "ecg",
			unit: "mV",
			fields: ["value"],
			from: T + 59_992,
			to: T + 60_008,
			samples: 5,
			decimated: false,
			t0: T + 59_992,
			dt: [0, 4, 8, 12, 16],
			v: [1499.8, 1499.9, 1500, 1500.1, 1500.2],
			gaps: [],
			clock_offset_ms: null,
		});
	});

	it("limits counted pages, although the stored rate is too low", async () => {
		const sensor = history.newSensor();
		const series = sensor.series({ ...ECG, samplingRateHz: 1 });
		// The signal starts shortly before midnight, pauses, and has fractional times.
		const times = Array.from({ length: 40_000 }, (_, n) => T + n * 20.25 + (n < 30_000 ? 0 : 5 * HOUR_MS));
		for (const [index, time] of times.entries()) series.append(time, index);
		await history.pool.drain();
		const [signal] = await findSignals(reader, sensor.descriptor.sensorId, undefined);
		const pages = await Array.fromAsync(
			readSignal(reader, signal!, ALL_TIME, { samples: 5_000, isStrict: true }),
		);
		expect(Math.max(...pages.map((page) => page.times.length))).toBeLessThan(
			5_000 + 2 * HISTORY.chunkSamples,
		);
		expect(pages.flatMap((page) => [...page.times])).toEqual(times);
		expect(pages.flatMap((page) => [...page.values])).toEqual(times.map((_, index) => index));
	});

	it("decimates chunks that are longer than half a bucket as it would their single samples", async () => {
		const sensor = history.newSensor();
		const samples = new Map<number, number>();
		for (let index = 0; index < 12 * HISTORY.chunkSamples; index += 1) {
			// Some samples replace the one before them.
			const time = T + 4 * (index % 5_000 === 99 ? index - 1 : index);
			const value = Math.round(20 * Math.sin(index * index));
			sensor.series(ECG).append(time, value);
			samples.set(time, value);
		}
		const starts = fc.integer({ min: T - 100, max: T + 10_000 });
		const ends = fc.integer({ min: T + 20_000, max: T + 50_000 });
		await fc.assert(
			fc.property(starts, ends, fc.integer({ min: 20, max: 200 }), async (from, to, maxPoints) => {
				const collector = new MinMaxCollector({ from, to, maxPoints });
				const inside = [...samples].filter(([time]) => time >= from && time <= to);
				for (const [time, value] of inside) collector.add(time, [value], 0);
				const { t, v } = collector.points();
				const answer = await read(sensor, "ecg", from, to, maxPoints);
				expect(answer).toMatchObject({ samples: inside.length, dt: t.map((time) => time - answer.t0), v });
			}),
			{ numRuns: 20 },
		);
	});

	it("keeps every peak when it decimates", async () => {
		const sensor = history.newSensor();
		for (let index = 0; index < 100_000; index += 1)
			sensor.series(ECG).append(T + index * 4, index % 9_973 === 0 ? 5 : Math.sin(index / 20));
		const answer = await read(sensor, "ecg", T, T + 400_000, 500);
		expect(answer.samples).toBe(100_000);
		expect(answer.v.length).toBeLessThanOrEqual(500);
		expect(answer.v.filter((value) => value === 5)).toHaveLength(11);
		expect(answer.dt).toEqual(answer.dt.toSorted((a, b) => a - b));
	});

	it("lets the last sample written win, even if it was stored by another flush", async () => {
		const sensor = history.newSensor();
		for (const value of [1, 2, 3]) sensor.series(ECG).append(T + value * 4, value);
		await history.pool.drain();
		sensor.series(ECG).append(T + 8, 20);
		sensor.series(ECG).append(T + 6, 15);
		await history.pool.drain();
		// This chunk starts before the correction that it overrides.
		sensor.series(ECG).append(T + 2, 0);
		sensor.series(ECG).append(T + 8, 21);
		const { dt, v, samples } = await read(sensor, "ecg", T, T + 1_000);
		expect({ dt, v, samples }).toEqual({ dt: [0, 2, 4, 6, 10], v: [0, 1, 15, 21, 3], samples: 5 });
	});

	it("reports gaps longer than three of the intervals around them", async () => {
		const sensor = history.newSensor();
		const run = (from: number) => Array.from({ length: 10 }, (_, index) => from + 4 * index);
		for (const at of [...run(0), ...run(48), ...run(97), 1_000]) sensor.series(ECG).append(T + at, 1);
		const { gaps } = await read(sensor, "ecg", T, T + 1_000);
		expect(gaps).toEqual([
			{ from: T + 84, to: T + 97 },
			{ from: T + 133, to: T + 1_000 },
		]);
		sensor.series({ ...ECG, delivery: "event" });
		await expect(read(sensor, "ecg", T, T + 1_000)).resolves.toMatchObject({ gaps: [] });
	});

	it("limits the number of gaps and points", async () => {
		const sensor = history.newSensor();
		for (let index = 0; index < 6_000; index += 1)
			sensor.series(ECG).append(T + 2 * index + 20 * Math.floor(index / 5), index);
		expect((await read(sensor, "ecg", T, T + 40_000)).gaps).toHaveLength(HISTORY.gaps);
		expect((await read(sensor, "ecg", T, T + 40_000, -5)).dt).toHaveLength(2);
	});

	it("returns the same overview of a long range as a read of all samples", async () => {
		const sensor = history.newSensor();
		const series = sensor.series(ECG);
		const written = new Map<number, number>();
		const put = (t: number, value: number) => {
			series.append(t, value);
			if (!Number.isNaN(value)) written.set(t, value);
		};
		for (let index = 0; index < 60_000; index += 1) {
			// Flushes of 62 samples. Some chunks contain a gap, repeated timestamps, some NaN, or only NaN.
			const inGap = index % 7_001 > 6_980;
			const value =
				index % 997 < 3 || (index > 30_000 && index < 30_200) ? Number.NaN : Math.sin(index / 300) * 2;
			if (!inGap) put(T + index * 4, index === 12_345 ? 9 : index === 45_678 ? -9 : value);
			if (index % 5_003 === 0) put(T + index * 4, 0.5);
			if (index % 62 === 61) series.seal();
		}
		const [from, to] = [T + 1_001, T + 239_000];
		const overview = await read(sensor, "ecg", from, to, 300);
		expect(overview.decimated).toBe(true);
		for (const [index, dt] of overview.dt.entries())
			if (overview.v[index] !== null)
				expect(overview.v[index]).toBeCloseTo(written.get(overview.t0 + dt)!, 5);
		expect(overview.v).toContain(9);
		expect(overview.v).toContain(-9);
		// A correction makes chunks overlap, so that every sample is read.
		sensor.series(ECG).append(T + 2_000, 0.25);
		const exact = await read(sensor, "ecg", from, to, 300);
		expect(overview.samples).toBe(exact.samples);
		expect(overview.gaps).toEqual(exact.gaps);
		expect(overview.gaps.length).toBeGreaterThan(5);
		const span = (answer: HistoryResponse) =>
			Math.max(...answer.v.map(Number)) - Math.min(...answer.v.map(Number));
		expect(span(overview)).toBe(span(exact));
		expect(exact.v).toContain(0.25);
	});

	it("flattens vectors by their fields, with null where a number is missing", async () => {
		const sensor = history.newSensor();
		const place: SeriesDescriptor = {
			...ECG,
			attributeId: "place",
			attributeType: "geolocation",
			precision: 64,
			stride: 3,
		};
		sensor.series(place).append(T, new Float64Array([48.123456789, 16.1, Number.NaN]));
		sensor.series(place).append(T + 1_000, new Float64Array([48.2, 16.2]));
		const { fields, v, dt } = await read(sensor, "place", T, T + 5_000);
		expect(fields).toEqual(["latitude", "longitude", expect.any(String)]);
		expect({ dt, v }).toEqual({ dt: [0, 1_000], v: [48.123456789, 16.1, null, 48.2, 16.2, null] });
	});

	it("omits non-numeric samples from a numeric series and returns structured series unchanged", async () => {
		const sensor = history.newSensor();
		sensor.series(ECG).append(T, 1);
		sensor.series(ECG).append(T + 4, { odd: true });
		sensor.series({ ...ECG, attributeId: "pose", precision: "json" }).append(T, { joints: [[1, 2]] });
		sensor.series({ ...ECG, attributeId: "pose", precision: "json" }).append(T + 4, [3]);
		await expect(read(sensor, "ecg", T, T + 10)).resolves.toMatchObject({ v: [1], samples: 1 });
		await expect(read(sensor, "pose", T, T + 10)).resolves.toMatchObject({
			fields: [],
			v: [{ joints: [[1, 2]] }, [3]],
		});
	});

	it("accepts ranges beyond the valid timestamps", async () => {
		const sensor = history.newSensor();
		sensor.series(ECG).append(T, 1);
		await expect(read(sensor, "ecg", -1e300, 1e300)).resolves.toMatchObject({ samples: 1, v: [1] });
	});

	it("coalesces many concurrent reads while writes continue and the database stays healthy", async () => {
		const sensor = history.newSensor();
		const series = sensor.series(ECG);
		for (let index = 0; index < 10_000; index += 1) series.append(T + index * 4, index);
		await history.pool.drain();
		const { database } = history.temporary;
		let reads = 0;
		const stored = Promise.withResolvers<void>();
		const use: typeof database.use = (work) =>
			database.use(async (client) => {
				reads += 1;
				await stored.promise;
				return work(client);
			});
		const crowded = new HistoryReader({
			get: () => ({ pool: database.pool, kysely: database.kysely, use }),
		});
		const query = { sensorId: sensor.descriptor.sensorId, attributeId: "ecg", fromMs: T, maxPoints: 20_000 };
		const crowd = Array.from({ length: 200 }, (_, n) =>
			crowded.read({ ...query, toMs: T + 30_000 + 4 * (n % 50) }),
		);
		series.append(T + 100_000, 1);
		await history.pool.drain();
		await expect(database.health()).resolves.toMatchObject({ healthy: true });
		await expect(database.kysely.selectFrom("sensors").select("id").execute()).resolves.not.toHaveLength(0);
		await waitUntil(() => reads === CONNECTIONS.reads);
		stored.resolve();
		for (const [n, answer] of (await Promise.all(crowd)).entries())
			expect(answer).toMatchObject({ to: T + 30_000 + 4 * (n % 50), samples: 7_501 + (n % 50) });
		expect(reads).toBe(50);
	});
});
