import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { Readable } from "node:stream";
import { HOUR_MS } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { silentLogger } from "../../../infrastructure/database/temporary-database.ts";
import { type Blob, BlobFiles } from "../../blobs/blob-files.ts";
import { BlobStore } from "../../blobs/blob-store.ts";
import { HistoryMaintenance } from "../hours/maintenance.ts";
import { edgeSample, edgeTime } from "../read/edge-sample.ts";
import { HistoryReader } from "../read/history-reader.ts";
import { findSignals } from "../read/stored-signals.ts";
import { Removals, UNDO_MS } from "../removal/removals.ts";
import { rescaleSamples, undoRescale } from "../removal/rescale-samples.ts";
import { reclaimSpace } from "../testing/reclaim-space.ts";
import { RunningHistory } from "../testing/running-history.ts";
import type { SensorHandle } from "../write/sensor-handle.ts";
import type { HistorySample } from "../write/series-handle.ts";
import { DayMover } from "./day-mover.ts";
import { restoreDay } from "./restore-day.ts";

const DAY_MS = 24 * HOUR_MS;
const TODAY = Math.floor(Date.now() / DAY_MS) * DAY_MS;
const OLD = TODAY - 5 * DAY_MS;
const MINUTE = 60_000;

let history: RunningHistory;
let folder: string;
let files: BlobFiles;
let blobs: BlobStore;
let aheadMs = 0;
const clock = { ...systemClock, now: () => Date.now() + aheadMs };

beforeAll(async () => {
	history = await RunningHistory.start();
	folder = mkdtempSync(path.join(tmpdir(), "sensocto-days-"));
	files = new BlobFiles(folder);
	await files.open(0);
	blobs = new BlobStore({ clock, files, database: history.temporary, log: { debug: () => {} } });
});
afterAll(async () => {
	await history?.stop();
	rmSync(folder, { recursive: true });
});

const obtain = async ({ hash }: Blob) =>
	(await files.has(hash)) ? path.join(folder, files.relativePath(hash)) : undefined;

const maintenance = (scalar = 0, waveform = 0) =>
	new HistoryMaintenance({
		database: history.temporary,
		clock,
		logger: silentLogger,
		waiting: () => 0,
		retention: { waveform, scalar, rollup: 0 },
		obtain,
	}).runOnce();

const move = (store = (body: AsyncIterable<Uint8Array>) => blobs.store(body)) =>
	new DayMover({ database: history.temporary, clock, log: silentLogger, afterDays: 2, store }).run();

const removals = () =>
	new Removals({
		clock,
		database: history.temporary,
		log: silentLogger as never,
		obtain,
		eraseUnusedFiles: () => blobs.eraseUnusedDayFiles(),
		stored: () => history.pool.drain(),
	});

function read(sensor: SensorHandle, attributeId: string, from: number, to: number, maxPoints: number) {
	const query = { sensorId: sensor.descriptor.sensorId, attributeId, fromMs: from, toMs: to, maxPoints };
	return new HistoryReader(history.temporary, obtain).read(query);
}

/** Ranges at fine and coarse resolution: within an hour, around a day, and up to today. */
const RANGES = [
	[OLD + 30_000, OLD + 50_000, 20_000],
	[OLD - 1, OLD + 30 * MINUTE, 200],
	[OLD + 10 * MINUTE, OLD + 5 * HOUR_MS + 1, 20_000],
	[OLD - DAY_MS, OLD + 2 * DAY_MS, 500],
	[OLD - DAY_MS, TODAY, 20_000],
] as const;

const readAll = async (sensor: SensorHandle, attributeId: string) =>
	Promise.all(RANGES.map(([from, to, points]) => read(sensor, attributeId, from, to, points)));

/** Records 40 minutes of samples at the start of the old day, 40 more from 04:00, and one sample yesterday. */
function record(
	sensor: SensorHandle,
	attributeId: string,
	{
		intervalMs = 10_000,
		stride = 1,
		precision = 32 as 32 | 64 | "json",
		value = (k: number): HistorySample => Math.sin(k / 50) + (k === 77 ? 9 : 0),
	} = {},
): void {
	const rate = { samplingRateHz: 1_000 / intervalMs, provenance: "real" } as const;
	const series = sensor.series({ attributeId, attributeType: "x", unit: null, precision, stride, ...rate });
	for (const start of [OLD, OLD + 4 * HOUR_MS])
		for (let k = 0; k * intervalMs < 40 * MINUTE; k++) series.append(start + k * intervalMs, value(k));
	series.append(TODAY - HOUR_MS, value(0));
}

const rowsOf = (sensor: SensorHandle) =>
	history.rows(
		`select t0 from sensor_attribute_chunks c join sensor_attributes a on a.series_id = c.series_id
		where a.sensor_id = $1 and t0 < $2`,
		[sensor.rowId, new Date(OLD + DAY_MS)],
	);

it("moves old days of every series type, returns the same responses, and frees the disk space", async () => {
	const sensor = history.newSensor();
	sensor.clockOffset = () => 12.3;
	record(sensor, "wave", { intervalMs: 40 });
	record(sensor, "fine", { intervalMs: 1_000.25, precision: 64 });
	record(sensor, "vector", { stride: 3, value: (k) => Float64Array.of(k, -k, Number.NaN) });
	record(sensor, "text", { precision: "json", value: (k) => ({ text: `no. ${k}` }) });
	const attributes = ["wave", "fine", "vector", "text"];
	await history.pool.drain();
	await maintenance();
	const readEach = () => Promise.all(attributes.map((attributeId) => readAll(sensor, attributeId)));
	const before = await readEach();
	expect(before.map(([, , , all]) => all?.samples)).toEqual([120_000, 4_800, 480, 480]);
	expect(await move()).toBe(4);
	expect(await rowsOf(sensor)).toEqual([]);
	await reclaimSpace(history.temporary);
	const name = `sensor_attribute_chunks_p${new Date(OLD).toISOString().slice(0, 10).replaceAll("-", "")}`;
	expect(await history.rows("select pg_relation_size($1)::int as bytes", [name])).toEqual([{ bytes: 0 }]);
	expect(await readEach()).toEqual(before);
	expect(await move()).toBe(0);
	aheadMs = 2 * DAY_MS;
	await blobs.collectGarbage();
	aheadMs = 0;
	expect(await readEach()).toEqual(before);
});

it("stores the samples exactly once if the server is killed between writing the file and its row", async () => {
	const sensor = history.newSensor();
	record(sensor, "x");
	await history.pool.drain();
	await maintenance();
	const before = await readAll(sensor, "x");
	const killed = async (body: AsyncIterable<Uint8Array>) => {
		const blob = await blobs.store(body);
		// To the database, a killed server is just a closed connection.
		await history.rows(
			"select pg_terminate_backend(pid) from pg_stat_activity where state = 'idle in transaction'",
		);
		return blob;
	};
	let isKilled = true;
	const store = (body: AsyncIterable<Uint8Array>) => (isKilled ? killed(body) : blobs.store(body));
	const mover = new DayMover({ database: history.temporary, clock, log: silentLogger, afterDays: 2, store });
	await expect(mover.run()).rejects.toThrow("Days that could not be moved: 1.");
	expect(await rowsOf(sensor)).not.toEqual([]);
	expect(await readAll(sensor, "x")).toEqual(before);
	isKilled = false;
	expect(await mover.run()).toBe(1);
	expect(await readAll(sensor, "x")).toEqual(before);
});

it("accepts late samples for a moved day", async () => {
	const sensor = history.newSensor();
	record(sensor, "x");
	await history.pool.drain();
	await maintenance();
	await move();
	sensor.known("x")!.append(OLD + 5_000, 500);
	sensor.known("x")!.append(OLD + 10_000, 600);
	await history.pool.drain();
	const answer = await read(sensor, "x", OLD, OLD + 20_000, 100);
	expect(answer?.dt).toEqual([0, 5_000, 10_000, 20_000]);
	expect(answer?.v.slice(1, 3)).toEqual([500, 600]);
	const all = await readAll(sensor, "x");
	await maintenance();
	expect((await rowsOf(sensor)).length).toBeGreaterThan(0);
	expect((await readAll(sensor, "x")).map((each) => each?.samples)).toEqual(all.map((each) => each?.samples));
	expect(await move()).toBe(1);
	expect(await read(sensor, "x", OLD, OLD + 20_000, 100)).toEqual(answer);
});

it("removes samples of moved days, restores them, and permanently deletes them with their file", async () => {
	const sensor = history.newSensor();
	record(sensor, "x");
	await history.pool.drain();
	await maintenance();
	const before = await readAll(sensor, "x");
	await move();
	const request = { sensorId: sensor.descriptor.sensorId, attributeId: null, actorId: null };
	for (const [fromMs, toMs, left] of [
		[0, TODAY + DAY_MS, 0],
		[OLD + 20 * MINUTE, OLD + 4 * HOUR_MS - 1, 361],
	] as const) {
		const removal = await removals().remove({ ...request, fromMs, toMs });
		expect((await read(sensor, "x", 0, TODAY, 20_000))?.samples).toBe(left);
		await removals().undo(request.sensorId, removal.id);
		await maintenance();
		expect(await readAll(sensor, "x")).toEqual(before);
		await move();
	}
	const stored = () =>
		history.rows(
			"select hash from history_files f join sensor_attributes a using (series_id) where a.sensor_id = $1",
			[sensor.rowId],
		);
	const [file] = await stored();
	await removals().remove({ ...request, fromMs: OLD, toMs: OLD + 10_000 });
	const upload = await blobs.store(Readable.from([Buffer.from("awaits its reference")]));
	aheadMs = UNDO_MS + 1;
	await removals().purge();
	aheadMs = 0;
	expect(await stored()).toEqual([]);
	expect(await files.has(file!.hash as string)).toBe(false);
	expect(await files.has(upload.hash)).toBe(true);
	expect((await read(sensor, "x", OLD, TODAY, 20_000))?.samples).toBe(479);
});

it("keeps removed samples hidden when their day is loaded from its file for an edit", async () => {
	const sensor = history.newSensor();
	record(sensor, "x");
	await history.pool.drain();
	await maintenance();
	const before = await readAll(sensor, "x");
	await move();
	const request = { sensorId: sensor.descriptor.sensorId, attributeId: null, actorId: null };
	const removal = await removals().remove({ ...request, fromMs: 0, toMs: TODAY + DAY_MS });
	const [series] = await history.rows("select series_id, kept_as from removed_series where removal_id = $1", [
		removal.id,
	]);
	const client = await history.temporary.database.pool.connect();
	await restoreDay(client, [series!.kept_as as number], OLD, obtain).finally(() => client.release());
	expect(
		await history.rows("select from sensor_attribute_chunks where series_id = $1", [series!.series_id]),
	).toEqual([]);
	await removals().undo(request.sensorId, removal.id);
	await maintenance();
	expect(await readAll(sensor, "x")).toEqual(before);
});

it("reports a missing file", async () => {
	const sensor = history.newSensor();
	record(sensor, "x");
	await history.pool.drain();
	await maintenance();
	await move();
	const read = new HistoryReader(history.temporary).read({
		sensorId: sensor.descriptor.sensorId,
		attributeId: "x",
		fromMs: OLD,
		toMs: OLD + 20_000,
		maxPoints: 100,
	});
	await expect(read).rejects.toMatchObject({ code: "history_file_missing" });
});

it("unregisters files when their samples expire, and keeps the rollups", async () => {
	const sensor = history.newSensor();
	record(sensor, "x");
	record(sensor, "wave", { intervalMs: 40 });
	const wave = sensor.known("wave")!;
	await history.pool.drain();
	await maintenance();
	await move();
	const left = () =>
		history.rows(
			"select series_id from history_files join sensor_attributes a using (series_id) where a.sensor_id = $1",
			[sensor.rowId],
		);
	await maintenance(3);
	await maintenance(3);
	expect(await left()).toEqual([{ series_id: wave.seriesId }]);
	await maintenance(3, 3);
	expect(await left()).toEqual([]);
	for (const attributeId of ["x", "wave"]) {
		const answer = await read(sensor, attributeId, OLD, OLD + DAY_MS, 100);
		expect(answer).toMatchObject({ samples: attributeId === "x" ? 480 : 120_000, decimated: true });
	}
});

it("rescales packed waveforms and vectors in files, with their summaries, and undoes it exactly", async () => {
	const [sensor, expected] = [history.newSensor(), history.newSensor()];
	const { sensorId } = sensor.descriptor;
	const tenths = (k: number): number => 200 + (k % 97);
	for (const [each, divisor] of [[sensor, 1] as const, [expected, 10] as const]) {
		record(each, "wave", { intervalMs: 200, value: (k) => tenths(k) / divisor });
		record(each, "vector", { stride: 2, value: (k) => Float64Array.of(tenths(k) / divisor, Number.NaN) });
	}
	await history.pool.drain();
	const archive = async (): Promise<void> => {
		await maintenance();
		await move();
	};
	const values = async (of: SensorHandle, attributeId: string) =>
		(await readAll(of, attributeId)).map((each) => ({ ...each, sensor_id: "" }));
	await archive();
	for (const attributeId of ["wave", "vector"]) {
		const before = await values(sensor, attributeId);
		const rescale = { attributeId, fromMs: 0, toMs: TODAY, factor: 0.1, offset: 0 };
		const edit = await removals().edit(sensorId, (each) => rescaleSamples(each, rescale, each.now + UNDO_MS));
		await archive();
		expect(await values(sensor, attributeId)).toEqual(await values(expected, attributeId));
		await removals().edit(sensorId, (each) => undoRescale(each, edit));
		await archive();
		expect(await values(sensor, attributeId)).toEqual(before);
	}
});

it("finds the edges of a range and a vector's spikes in chunks, summaries and files", async () => {
	const sensor = history.newSensor();
	const { sensorId } = sensor.descriptor;
	const described = {
		attributeType: "accelerometer",
		unit: null,
		samplingRateHz: 10,
		displayName: null,
		provenance: "real",
		precision: 32,
		stride: 3,
		delivery: "every",
	} as const;
	const dense = Array.from({ length: 9_000 }, (_, index) => OLD + 50 * MINUTE + index * 100 + 0.5);
	const sparse = [OLD - 400 * DAY_MS, OLD + 49 * MINUTE, OLD + 66 * MINUTE, OLD + 70 * MINUTE];
	for (const [attributeId, times] of Object.entries({ dense, sparse })) {
		const series = sensor.series({ ...described, attributeId });
		for (const [index, time] of [...times, TODAY].entries())
			series.append(time, Float64Array.of(index, index === 4_321 ? 9 : 0, index === 4_322 ? -9 : 0));
	}
	await history.pool.drain();
	const reader = new HistoryReader(history.temporary, obtain);
	const signals = await findSignals(reader, sensorId, undefined);
	const all = [...dense, ...sparse].sort((a, b) => a - b);
	const minutes = fc.noBias(fc.integer({ min: 45 * MINUTE, max: 75 * MINUTE }));
	const checkEdges = (from: number, to: number) =>
		reader.runQueued(sensorId, async (client) => {
			const inside = (times: number[]) => times.filter((time) => time >= from && time < to + 1);
			for (const [edge, at] of [
				["first", 0],
				["last", -1],
			] as const) {
				expect(await edgeTime({ client, obtain }, signals, [{ from, to }], edge)).toBe(inside(all).at(at));
				const sample = await edgeSample(
					{ client, obtain },
					signals.find((each) => each.attribute_id === "dense")!,
					{ from, to },
					edge,
				);
				expect(sample && dense[sample.values[0] as number]).toBe(inside(dense).at(at));
			}
		});
	const checkSpikes = async () => {
		const query = { sensorId, attributeId: "dense", fromMs: OLD, toMs: OLD + 2 * HOUR_MS, maxPoints: 40 };
		const { dt, v } = (await reader.read({ ...query, keepsExtremes: true }))!;
		expect(dt.length).toBeLessThanOrEqual(40);
		expect(v.filter((value, index) => index % 3 > 0 && value !== 0).sort()).toEqual([-9, 9]);
		expect((await reader.read(query))!.v).not.toContain(-9);
	};
	for (const step of [async () => {}, maintenance, move]) {
		await step();
		await checkSpikes();
		await checkEdges(0, TODAY - 1);
		await checkEdges(OLD + 55 * MINUTE + 10, OLD + 55 * MINUTE + 300);
		await fc.assert(
			fc.property(minutes, minutes, (a, b) => checkEdges(OLD + Math.min(a, b), OLD + Math.max(a, b))),
			{ numRuns: 15 },
		);
	}
	await maintenance(1, 1);
	await checkSpikes();
	const summarised = await reader.runQueued(sensorId, (client) =>
		edgeTime({ client, obtain }, signals, [{ from: OLD, to: TODAY }], "first"),
	);
	expect(summarised).toBeLessThan(OLD + HOUR_MS);
});
