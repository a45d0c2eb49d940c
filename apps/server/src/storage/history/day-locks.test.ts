import { HOUR_MS } from "@sensocto/protocol";
import type pg from "pg";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { processHours } from "./hours/process-hours.ts";
import { HistoryReader } from "./read/history-reader.ts";
import { SensorStore } from "./sensor-store.ts";
import { RunningHistory } from "./testing/running-history.ts";
import { partitionName } from "./write/chunk-partitions.ts";
import type { SensorHandle } from "./write/sensor-handle.ts";

const DAY_MS = 24 * HOUR_MS;

/**
 * A query for one day must not open other partitions. Opening a year of them makes a ten-minute read 30 times slower.
 *
 * Opening a partition takes a lock on it, so these tests hold conflicting locks in another connection.
 */
describe("with the other days locked", () => {
	let history: RunningHistory;
	let sensor: SensorHandle;
	let holder: pg.PoolClient;
	const today = Math.floor(Date.now() / DAY_MS);
	const noon = (today - 1) * DAY_MS + 12 * HOUR_MS;

	beforeAll(async () => {
		history = await RunningHistory.start();
		sensor = history.newSensor();
		const series = sensor.series({
			attributeId: "x",
			attributeType: "x",
			unit: null,
			samplingRateHz: 1,
			provenance: "real",
			precision: 32,
			stride: 1,
		});
		for (const days of [5, 4, 3, 2]) series.append((today - days) * DAY_MS, -days);
		for (let second = 0; second < 60; second += 1) series.append(noon + second * 1_000, second);
		await history.pool.drain();
		holder = await history.temporary.database.pool.connect();
		await holder.query("begin");
		for (const days of [5, 4, 3, 2])
			await holder.query(`lock table ${partitionName(today - days)} in access exclusive mode`);
	});
	afterAll(async () => {
		await holder.query("rollback");
		holder.release();
		await history.stop();
	});

	it("reads the last minutes of a series", async () => {
		const answer = await new HistoryReader(history.temporary).read({
			sensorId: sensor.descriptor.sensorId,
			attributeId: "x",
			fromMs: noon - 600_000,
			toMs: noon + 29_000,
			maxPoints: 100,
		});
		expect(answer?.v).toEqual(Array.from({ length: 30 }, (_, second) => second));
	});

	it("reads a long range that starts after those days", async () => {
		const answer = await new HistoryReader(history.temporary).read({
			sensorId: sensor.descriptor.sensorId,
			attributeId: "x",
			fromMs: (today - 1) * DAY_MS,
			toMs: (today + 1) * DAY_MS,
			maxPoints: 10,
		});
		expect(answer).toMatchObject({ samples: 60, decimated: true });
	});

	it("finds the newest sample of a sensor", async () => {
		const [stored] = await new SensorStore(history.temporary).find([sensor.descriptor.sensorId]);
		expect(stored?.attributes[0]?.last).toEqual({ timestamp: noon + 59_000, sample: 59 });
	});

	it("merges an hour", async () => {
		const { pool } = history.temporary.database;
		const { rows } = await pool.query<{ series_id: number }>("select series_id from sensor_attributes");
		const client = await pool.connect();
		await expect(processHours(client, { hour: noon, seriesIds: [rows[0]!.series_id] })).resolves.toBe(1);
		client.release();
	});
});
