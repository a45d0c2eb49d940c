import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import { afterAll, beforeAll, expect, it } from "vitest";
import { packHistoryMigration } from "../../../infrastructure/database/migrations/0752-pack-history.ts";
import { silentLogger } from "../../../infrastructure/database/temporary-database.ts";
import { BlobFiles } from "../../blobs/blob-files.ts";
import { BlobStore } from "../../blobs/blob-store.ts";
import { DayMover } from "../files/day-mover.ts";
import { restoreDay } from "../files/restore-day.ts";
import { HistoryMaintenance } from "../hours/maintenance.ts";
import { HistoryReader } from "../read/history-reader.ts";
import { reclaimSpace } from "../testing/reclaim-space.ts";
import { RunningHistory } from "../testing/running-history.ts";
import { unpackHistory } from "../testing/unpack-history.ts";

const TODAY = Math.floor(Date.now() / DAY_MS) * DAY_MS;
/** The first day is in the default partition. */
const DAYS = [90, 6, 5, 4].map((age) => TODAY - age * DAY_MS);
const wave = (k) => Math.round(150 * Math.sin(k / 40) + 20 * Math.sin(k / 3)) / 200;
const SIGNALS = {
	ecg: {
		stepMs: 1_000 / 360,
		samples: 4_000,
		precision: 32,
		stride: 1,
		value: (k) => (k % 999 ? wave(k) : -0),
	},
	noise: { stepMs: 1_000, samples: 600, precision: 64, stride: 1, value: Math.sin },
	motion: {
		stepMs: 20,
		samples: 600,
		precision: 32,
		stride: 3,
		value: (k) => Float64Array.of(wave(k), Number.NaN, 9.81),
	},
	text: { stepMs: 60_000, samples: 40, precision: "json", stride: 1, value: (k) => ({ k }) },
};

let history: RunningHistory;
let folder: string;
let files: BlobFiles;
let sensorId: string;
let expected: unknown;
let arrayBytes: number;

const obtain = async ({ hash }) => path.join(folder, files.relativePath(hash));
const context = () => ({ database: history.temporary, clock: systemClock, log: silentLogger });
const one = async (text) => Object.values((await history.rows(text))[0])[0];
const packedRows = () => one("select count(samples)::int from sensor_attribute_chunks");
const bytes = () =>
	one("select sum(pg_total_relation_size(relid))::int from pg_partition_tree('sensor_attribute_chunks')");
const inView = () =>
	one(`select md5(string_agg(concat_ws(' ', attribute_id, ts, value, payload), ',' order by attribute_id, ts))
		from sensor_attribute_data`);

const retention = { waveform: 0, scalar: 0, rollup: 0 };
const merge = () =>
	new HistoryMaintenance({ ...context(), logger: silentLogger, waiting: () => 0, retention }).runOnce();

async function migrateAfter(packedUntil) {
	await history.rows("update history_packing set packed_until = $1", [new Date(packedUntil)]);
	await packHistoryMigration.up(history.temporary.database.kysely);
}

async function responses() {
	const reader = new HistoryReader(history.temporary, obtain);
	const all = [];
	for (const attributeId of Object.keys(SIGNALS))
		for (const [fromMs, toMs, maxPoints] of [
			[DAYS[0], DAYS[0] + HOUR_MS - 1, 20_000],
			[DAYS[1] + 1_100_000, DAYS[1] + 1_200_000, 20_000],
			[DAYS[2] + 7_777, DAYS[2] + 30_000, 20_000],
			[DAYS[0], TODAY, 500],
		])
			all.push(await reader.read({ sensorId, attributeId, fromMs, toMs, maxPoints }));
	return all;
}

beforeAll(async () => {
	history = await RunningHistory.start();
	folder = mkdtempSync(path.join(tmpdir(), "sensocto-packing-"));
	files = new BlobFiles(folder);
	await files.open(0);
	const sensor = history.newSensor();
	sensorId = sensor.descriptor.sensorId;
	for (const [attributeId, { precision, samples, stepMs, stride, value }] of Object.entries(SIGNALS)) {
		const described = { attributeType: "x", unit: null, provenance: "real", samplingRateHz: 1_000 / stepMs };
		const series = sensor.series({ ...described, attributeId, precision, stride });
		for (const start of DAYS.flatMap((day) => [day, day + 3 * HOUR_MS]))
			for (let k = 0; k < samples; k++)
				series.append(start + Math.round(k * stepMs * 1_024) / 1_024, value(k));
		await history.pool.drain();
	}
	await merge();
	await unpackHistory(history.temporary.database.pool);
	expect(await packedRows()).toBe(0);
	await history.rows("vacuum full sensor_attribute_chunks");
	arrayBytes = await bytes();
	expected = { view: await inView(), responses: await responses() };
});
afterAll(async () => {
	await history?.stop();
	rmSync(folder, { recursive: true });
});

it("leaves the days that were packed before the migration", async () => {
	await migrateAfter(DAYS[2]);
	expect(await one("select count(*)::int from history_hours where dirty")).toBe(12);
	expect(await one("select count(*)::int from partition_rewrites")).toBe(2);
});

it("packs the arrays after the migration, with the same samples, and returns the space", async () => {
	await migrateAfter(DAYS[0]);
	await merge();
	expect(
		await one("select count(*)::int from sensor_attribute_chunks where j is null and samples is null"),
	).toBe(0);
	expect({ view: await inView(), responses: await responses() }).toEqual(expected);
	await history.rows("update partition_rewrites set due_at = now()");
	await reclaimSpace(history.temporary);
	expect(await bytes()).toBeLessThan(arrayBytes * 0.7);
});

it("moves packed days into files and back without a change", async () => {
	const blobs = new BlobStore({ ...context(), files, log: { debug: () => {} } });
	const mover = new DayMover({ ...context(), afterDays: 1, store: (body) => blobs.store(body) });
	expect(await mover.run()).toBe(12);
	expect(await responses()).toEqual(expected.responses);
	const series = (await history.rows("select series_id from sensor_attributes")).map((row) => row.series_id);
	const client = await history.temporary.database.pool.connect();
	for (const day of DAYS) await restoreDay(client, series, day, obtain);
	client.release();
	expect(await inView()).toBe(expected.view);
});
