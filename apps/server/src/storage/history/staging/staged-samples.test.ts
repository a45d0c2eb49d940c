import { systemClock } from "@sensocto/supervision";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { silentLogger } from "../../../infrastructure/database/temporary-database.ts";
import { uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import { processHours } from "../hours/process-hours.ts";
import { HistoryReader } from "../read/history-reader.ts";
import { SensorStore } from "../sensor-store.ts";
import { RunningHistory } from "../testing/running-history.ts";
import type { AdoptedSensor } from "./adopt-series.ts";
import { IMPORTER, StagedSamples } from "./staged-samples.ts";
import { StagingCleaner } from "./staging-cleaner.ts";

let history: RunningHistory;
beforeAll(async () => {
	history = await RunningHistory.start();
});
afterAll(() => history?.stop());

const START = Date.UTC(2020, 0, 1);

/** Stages ten samples, one second apart. */
async function stage(id: string, from = START) {
	const context = {
		pool: history.pool,
		reader: new HistoryReader(history.temporary),
		database: history.temporary,
		obtain: async () => undefined,
		written: undefined,
	};
	const staged = new StagedSamples(context, id);
	const { handle, key } = staged.series({
		attributeType: "numeric",
		unit: null,
		samplingRateHz: 1,
		provenance: "replayed",
		precision: 64,
		stride: 1,
	});
	for (let k = 0; k < 10; k++) handle.append(from + k * 1_000, k);
	await staged.waitForCapacity(10);
	const sensor: AdoptedSensor = {
		...IMPORTER,
		sensorId: "night",
		name: "Night",
		type: "recording",
		source: "a file",
		ownerId: null,
		visibility: "public",
		lastMs: from + 9_000,
		newId: () => uuidV7(Date.now()),
		attributes: [{ key, attributeId: "x" }],
	};
	return { handle, staged, sensor };
}

const read = async () =>
	(
		await new HistoryReader(history.temporary).read({
			sensorId: "night",
			attributeId: "x",
			fromMs: START - 1,
			toMs: START + 60_000,
			maxPoints: 1_000,
		})
	)?.v;

const rows = async () =>
	(
		await history.rows(
			`select (select count(*)::int from sensor_attribute_chunks) as chunks, (select count(*)::int from history_hours) as hours,
				(select count(*)::int from sensors) as sensors`,
		)
	)[0];

it("hides staged samples until they are adopted, then adds them to the sensor's history", async () => {
	const store = new SensorStore(history.temporary);
	const first = await stage("a");
	await history.pool.drain();
	expect([await store.loadRecent(10), await read()]).toEqual([[], undefined]);
	await first.staged.adopt([first.sensor], async () => {});
	const second = await stage("b", START + 10_000);
	await second.staged.adopt([second.sensor], async () => {});
	expect(await read()).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
	expect(await store.loadRecent(10)).toMatchObject([
		{ sensorId: "night", provenance: "replayed", lastSeenMs: START + 19_000 },
	]);
});

it("leaves no staged samples after a discard, a failed adoption or a crash", async () => {
	const before = await rows();
	await (await stage("c")).staged.discard();
	expect(await rows()).toEqual(before);

	const failing = await stage("d", START + 30_000);
	await expect(
		failing.staged.adopt([failing.sensor], async () => {
			throw new Error("not noted");
		}),
	).rejects.toThrow("not noted");
	expect(await read()).toHaveLength(20);
	await failing.staged.discard();
	expect(await rows()).toEqual(before);

	await stage("e");
	await history.pool.drain();
	const cleaner = new StagingCleaner({
		clock: systemClock,
		database: history.temporary,
		log: silentLogger as never,
	});
	expect(await cleaner.clean()).toBe(0);
	await history.rows(
		"update sensors set created_at = now() - interval '2 hours', last_seen_at = null where external_id like 'staging:e%'",
	);
	expect(await cleaner.clean()).toBe(1);
	expect(await rows()).toEqual(before);
});

it("rebuilds the rollups of an hour that receives a second import", async () => {
	const hour = START + 3_600_000;
	for (const [index, id] of ["f", "g"].entries()) {
		const { sensor, staged } = await stage(id, hour + index * 10_000);
		await staged.adopt([sensor], async () => {});
		const [row] = await history.rows("select series_id from sensor_attributes where attribute_id = 'x'");
		const client = await history.temporary.database.pool.connect();
		await processHours(client, { hour, seriesIds: [row!.series_id as number] }).finally(() =>
			client.release(true),
		);
	}
	expect(await history.rows("select level, n from sensor_attribute_rollups order by level")).toEqual([
		{ level: 60, n: [20] },
		{ level: 3_600, n: [20] },
	]);
});

it.for(["delete from sensor_attribute_chunks", "commit"])(
	"adopts all samples while a merge of their hour is about to %s",
	async (statement) => {
		const sensorId = uuidV7(Date.now());
		const first = await stage(`${sensorId}-first`, START - 7_200_000);
		await first.staged.adopt([{ ...first.sensor, sensorId }], async () => {});
		const { handle, sensor, staged } = await stage(sensorId);
		// Each read stores a chunk, and a merge rewrites only an hour that has several.
		await Array.fromAsync(staged.read(sensor.attributes[0]));
		handle.append(START + 10_000, 10);
		await Array.fromAsync(staged.read(sensor.attributes[0]));
		const [{ id }] = await history.rows("select max(series_id) as id from sensor_attributes");
		const waiting = () => history.rows("select from pg_locks where not granted");
		const client = await history.temporary.get().pool.connect();
		onTestFinished(() => client.release(true));
		let adoption: Promise<void> | undefined;
		const query = (text, values) => {
			if (!String(text).startsWith(statement)) return client.query(text, values);
			adoption = staged.adopt([{ ...sensor, sensorId }], async () => {});
			return expect
				.poll(waiting, { timeout: 20_000 })
				.not.toEqual([])
				.then(() => client.query(text, values));
		};
		expect(await processHours({ query }, { hour: START, seriesIds: [id] })).toBe(1);
		await adoption;
		const range = { sensorId, attributeId: "x", fromMs: START, toMs: START + 60_000, maxPoints: 1_000 };
		expect((await new HistoryReader(history.temporary).read(range))?.v).toHaveLength(11);
	},
);
