import { DAY_MS } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import type pg from "pg";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { silentLogger } from "../../../infrastructure/database/temporary-database.ts";
import { DatabaseSnapshot } from "../../backup/database-snapshot.ts";
import { reclaimSpace } from "../testing/reclaim-space.ts";
import { RunningHistory } from "../testing/running-history.ts";
import { partitionName } from "../write/chunk-partitions.ts";
import { requestRewrite, SpaceReclaimer } from "./space-reclaimer.ts";

const DAY = Math.floor(Date.now() / DAY_MS) - 3;
const PARTITION = partitionName(DAY);
const SIGNAL = { attributeId: "x", attributeType: "x", unit: null, provenance: "real" } as const;

let history: RunningHistory;
let reader: pg.PoolClient;
beforeAll(async () => {
	history = await RunningHistory.start();
});
afterAll(() => history.stop());
beforeEach(async () => {
	const series = history.newSensor().series({ ...SIGNAL, samplingRateHz: 1, precision: 32, stride: 1 });
	series.append(DAY * DAY_MS, 1);
	await history.pool.drain();
	reader = await history.temporary.database.pool.connect();
	return () => reader.release(true);
});

const run = () =>
	new SpaceReclaimer({ database: history.temporary, clock: systemClock, log: silentLogger }).run();
const bytes = async () => (await history.rows("select pg_relation_size($1)::int as n", [PARTITION]))[0]!.n;

/** Deletes the day's samples, and requests a rewrite that is long overdue. */
async function deleteDay(): Promise<void> {
	await history.rows(`delete from ${PARTITION}`);
	await requestRewrite(history.temporary.database.pool, PARTITION, -DAY_MS);
}

async function expectSpaceAfterReader(): Promise<void> {
	expect(await bytes()).toBeGreaterThan(0);
	await reader.query("rollback");
	await reclaimSpace(history.temporary);
	expect(await bytes()).toBe(0);
}

it("waits for a backup without reporting a failure", async () => {
	await deleteDay();
	await DatabaseSnapshot.take(reader);
	expect(await run()).toBe(0);
	await expectSpaceAfterReader();
});

it("reports a lock, and returns the space afterwards", async () => {
	await deleteDay();
	await reader.query(`begin; lock table ${PARTITION} in access share mode`);
	await expect(run()).rejects.toThrow(PARTITION);
	await expectSpaceAfterReader();
});

it("waits for a transaction that holds no lock, but could still read the deleted rows", async () => {
	await reader.query("begin isolation level repeatable read; select 1");
	await deleteDay();
	await expect(run()).rejects.toThrow("long transaction");
	await expectSpaceAfterReader();
});

it("drops the request for a partition that no longer exists", async () => {
	await requestRewrite(history.temporary.database.pool, partitionName(0));
	await reclaimSpace(history.temporary);
	expect(await history.rows("select from partition_rewrites")).toEqual([]);
});
