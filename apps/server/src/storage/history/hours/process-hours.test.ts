import { waitUntil } from "@sensocto/testkit";
import type pg from "pg";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { TemporaryDatabase } from "../../../infrastructure/database/temporary-database.ts";
import { RunningHistory } from "../testing/running-history.ts";
import type { RepoReplicatorPool } from "../write/repo-replicator-pool.ts";
import type { SeriesHandle } from "../write/series-handle.ts";
import { processHours } from "./process-hours.ts";

const HOUR = Date.UTC(2026, 0, 1, 5);
const SAMPLES = 200;

describe("processHours", () => {
	let history: RunningHistory;
	let temporary: TemporaryDatabase;
	let pool: RepoReplicatorPool;
	/** Most tests use only the first series. */
	let all: SeriesHandle[];
	let series: SeriesHandle;

	beforeAll(async () => {
		history = await RunningHistory.start();
		({ pool, temporary } = history);
	});
	beforeEach(async () => {
		const sensor = history.newSensor();
		all = ["x", "y"].map((attributeId) =>
			sensor.series({
				attributeId,
				attributeType: "x",
				unit: null,
				samplingRateHz: 1,
				provenance: "real",
				precision: 32,
				stride: 1,
			}),
		);
		series = all[0]!;
		for (const each of all)
			for (let n = 0; n < SAMPLES; n += 1) {
				each.append(HOUR + n * 1_000, n);
				each.seal();
			}
		await pool.drain();
	});
	afterAll(() => history.stop());

	async function work(around?: (text: string, client: pg.PoolClient) => Promise<void>) {
		const client = await temporary.database.pool.connect();
		const query = client.query.bind(client) as (...args: unknown[]) => Promise<unknown>;
		const watched = Object.create(client, {
			query: {
				value: (...args: unknown[]) => {
					if (typeof args[0] !== "string" || !around) return query(...args);
					return around(args[0], client).then(() => query(...args));
				},
			},
		}) as pg.PoolClient;
		let failure: Error | undefined;
		try {
			return await processHours(watched, { hour: HOUR, seriesIds: all.map(({ seriesId }) => seriesId) });
		} catch (error) {
			failure = error as Error;
			throw error;
		} finally {
			client.release(failure);
		}
	}

	async function state({ seriesId } = series) {
		const { rows } = await temporary.database.pool.query(
			`select (select count(*)::int from sensor_attribute_chunks where series_id = $1) as chunks,
				(select array_agg(value order by ts) from sensor_attribute_data where series_id = $1) as values,
				(select count(*)::int from sensor_attribute_rollups where series_id = $1) as rollups,
				(select dirty from history_hours where series_id = $1) as dirty`,
			[seriesId],
		);
		return rows[0];
	}

	const values = Array.from({ length: SAMPLES }, (_, n) => n);

	it("changes nothing if its connection dies before the commit, and succeeds on the next attempt", async () => {
		const states = () => Promise.all(all.map(state));
		const before = await states();
		expect(before).toEqual(all.map(() => ({ chunks: SAMPLES, values, rollups: 0, dirty: true })));
		const dying = work(async (text, client) => {
			if (text !== "commit") return;
			const { processID } = client as unknown as { processID: number };
			await temporary.database.pool.query("select pg_terminate_backend($1)", [processID]);
		});
		await expect(dying).rejects.toThrow();
		expect(await states()).toEqual(before);
		await expect(work()).resolves.toBe(2);
		expect(await states()).toEqual(all.map(() => ({ chunks: 1, values, rollups: 2, dirty: false })));
	});

	it("keeps a sample that arrives during processing, and leaves the hour dirty", async () => {
		let late: Promise<void> | undefined;
		await work(async (text) => {
			if (text !== "commit") return;
			series.append(HOUR + 5_500, -1);
			late = pool.drain();
			await waitUntil(async () => {
				const { rows } = await temporary.database.pool.query(
					"select count(*)::int as n from pg_locks where not granted",
				);
				return rows[0].n > 0;
			});
		});
		await late;
		expect(await state()).toMatchObject({
			chunks: 2,
			dirty: true,
			values: [...values.slice(0, 6), -1, ...values.slice(6)],
		});
		await work();
		expect(await state()).toMatchObject({ chunks: 1, dirty: false });
	});

	it("does not overlook a sample that is committed between its snapshot and its lock", async () => {
		const racing = work(async (text, client) => {
			if (!text.includes("for update of h")) return;
			await client.query("select");
			series.append(HOUR + 5_500, -1);
			await pool.drain();
		});
		await expect(racing).rejects.toThrow("could not serialize");
		await work();
		expect(await state()).toMatchObject({ chunks: 1, dirty: false, values: expect.arrayContaining([-1]) });
	});

	it("skips an hour that is locked by another process or is not dirty", async () => {
		let second: unknown = "not asked";
		await work(async (text) => {
			if (text === "commit") second = await work();
		});
		expect(second).toBe(0);
		await expect(work()).resolves.toBe(0);
	});
});
