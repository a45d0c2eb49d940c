import { Writable } from "node:stream";
import { Supervisor, systemClock } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import type pg from "pg";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { DatabaseAccess } from "../../../infrastructure/database/database.ts";
import { silentLogger } from "../../../infrastructure/database/temporary-database.ts";
import { ALL_TIME, HISTORY } from "../history-limits.ts";
import type { SeriesDescriptor } from "./descriptors.ts";
import { RepoReplicatorPool } from "./repo-replicator-pool.ts";
import type { SensorHandle } from "./sensor-handle.ts";

const HEART: SeriesDescriptor = {
	attributeId: "heartrate",
	attributeType: "heartrate",
	unit: "bpm",
	samplingRateHz: 1,
	provenance: "simulated",
	precision: 32,
	stride: 1,
};
/** Duration of one clock step, in ms. A flush starts within one step of its due time. */
const STEP_MS = 10;
/** Memory limit of the shard. */
const SHARD_BYTES = 64 * 1024;

let clock: FakeClock;
let supervisor: Supervisor;
let pool: RepoReplicatorPool;
let sensor: SensorHandle;
/** Start times of transactions, in ms since the last call of `forget`. */
let begun: number[] = [];
let since = 0;
let database: "up" | "down" | "frozen";

/** A fake database that accepts everything immediately. */
const client = {
	query(text: unknown) {
		if (typeof text === "string" && text.startsWith("begin; set local"))
			begun.push(clock.monotonic() - since);
		const rows = [
			{ id: "s", external_id: "one", sensor_id: "s", attribute_id: "heartrate", series_id: 1, claim: 1 },
		];
		return typeof text === "string" ? Promise.resolve({ rows, rowCount: 1 }) : sink();
	},
	release() {},
};

/** A fake COPY stream. */
const sink = (): Writable => new Writable({ write: (_chunk, _encoding, done) => done() });

async function pass(ms: number): Promise<void> {
	for (let at = 0; at < ms; at += STEP_MS) {
		await clock.advance(STEP_MS);
		for (let turn = 0; turn < 10; turn++) await clock.flush();
	}
}

function forget(): void {
	begun = [];
	since = clock.monotonic();
}

beforeEach(async () => {
	clock = new FakeClock();
	database = "up";
	const connect = async () => {
		while (database === "frozen") await new Promise<void>((resolve) => clock.setTimeout(resolve, STEP_MS));
		if (database === "down") throw new Error("the database is down");
		return client;
	};
	const access = { pool: { connect, query: client.query } as unknown as pg.Pool } as DatabaseAccess;
	pool = new RepoReplicatorPool({
		database: { get: () => access },
		clock,
		logger: silentLogger,
		shards: 1,
		shardBytes: SHARD_BYTES,
	});
	supervisor = new Supervisor("test", { strategy: "one_for_one", clock }, [pool.spec()]);
	await supervisor.start();
	sensor = pool.sensor({
		sensorId: "one",
		name: "One",
		type: "heartrate",
		connectorId: "c",
		connectorName: "C",
		provenance: "simulated",
	});
	sensor.persist().series(HEART);
	await pass(2 * HISTORY.lingerMs);
	forget();
});

afterEach(async () => {
	database = "up";
	const stopped = supervisor.stop();
	await pass(1_000);
	await stopped;
});

const append = (): void => pool.append(sensor.series(HEART), clock.now(), 60);

describe("flush timing", () => {
	it("batches samples for a while if no caller is waiting", async () => {
		for (let at = 0; at < 3 * HISTORY.lingerMs; at += 50) {
			append();
			await pass(50);
		}
		expect(begun.length).toBeGreaterThanOrEqual(2);
		expect(begun.length).toBeLessThanOrEqual(3);
		expect(begun[0]).toBeGreaterThanOrEqual(HISTORY.lingerMs);
		expect(begun[0]).toBeLessThanOrEqual(HISTORY.lingerMs + 2 * STEP_MS);
	});

	it("flushes immediately if a caller is waiting for a confirmation", async () => {
		append();
		await pass(100);
		let confirmed = 0;
		pool.barrier(sensor, "session", 1, () => confirmed++);
		await pass(2 * STEP_MS);
		expect(confirmed).toBe(1);
		expect(begun).toHaveLength(1);
	});

	it("flushes again immediately for an import that started waiting during a flush", async () => {
		let isStored = false;
		append();
		pool.barrier(sensor, "session", 1, async () => {
			append();
			await pool.stored(sensor);
			isStored = true;
		});
		await pass(4 * STEP_MS);
		expect(isStored).toBe(true);
	});

	it("lets many waiting callers share a flush", async () => {
		let confirmed = 0;
		for (let seq = 1; seq <= 100; seq++) {
			append();
			pool.barrier(sensor, "session", seq, () => confirmed++);
			await pass(STEP_MS);
		}
		await pass(HISTORY.flushMs);
		expect(confirmed).toBe(100);
		expect(begun.length).toBeLessThanOrEqual(1 + Math.ceil((100 * STEP_MS) / HISTORY.flushMs));
	});

	it("flushes immediately when the queue is large", async () => {
		const most = HISTORY.chunkSamples - 1;
		for (let left = HISTORY.flushSamples; left > 0; left -= most) {
			const series = sensor.series({ ...HEART, attributeId: `heartrate_${left}` });
			for (let k = 0; k < Math.min(left, most); k++) pool.append(series, clock.now(), 60);
		}
		await pass(2 * STEP_MS);
		expect(begun).toHaveLength(1);
	});

	it("flushes early when much of the shard's memory is in use", async () => {
		const samples = (SHARD_BYTES * HISTORY.lingerShare) / HISTORY.openSampleBytes;
		for (let k = 0; k <= samples; k++) append();
		await pass(HISTORY.flushMs + 2 * STEP_MS);
		expect(begun).toHaveLength(1);
	});

	it("writes an offline event before the samples are due", async () => {
		append();
		sensor.offline(clock.now());
		await pass(HISTORY.flushMs + 2 * STEP_MS);
		expect(begun.length).toBeGreaterThanOrEqual(1);
		expect(begun[0]).toBeLessThan(HISTORY.lingerMs);
	});
});

describe("a read", () => {
	beforeEach(() => {
		vi.spyOn(systemClock, "monotonic").mockImplementation(() => clock.monotonic());
		vi.spyOn(systemClock, "setTimeout").mockImplementation((fn, ms) => clock.setTimeout(fn, ms));
		vi.spyOn(systemClock, "clearTimeout").mockImplementation((timer) => clock.clearTimeout(timer));
		return () => vi.restoreAllMocks();
	});

	/** Returns how long a read waits, in ms. */
	async function delayMs(): Promise<number> {
		const start = clock.monotonic();
		let end: number | undefined;
		void pool.flushForRead("one", [ALL_TIME]).then(() => (end = clock.monotonic()));
		while (end === undefined) await pass(STEP_MS);
		return end - start;
	}

	it("starts a flush only for queued samples of its sensor and range", async () => {
		expect(await pool.flushForRead("one", [ALL_TIME])).toBe(false);
		append();
		expect(await pool.flushForRead("one", [{ from: 0, to: clock.now() - 1 }])).toBe(false);
		expect(await pool.flushForRead("another", [ALL_TIME])).toBe(false);
		expect(await delayMs()).toBeLessThanOrEqual(STEP_MS);
		expect(pool.metrics()).toMatchObject({ depth: 0, written: 1 });
	});

	it.each([
		[1, 2_000 / HISTORY.reads.minPauseMs + 1],
		[200, 2],
	])("of a shard with %i series causes at most %i flushes in two seconds", async (count, flushes) => {
		const all = Array.from({ length: count }, (_, n) => sensor.series({ ...HEART, attributeId: `h${n}` }));
		await pass(2 * HISTORY.lingerMs);
		forget();
		const reads: Promise<boolean>[] = [];
		for (let at = 0; at < 2_000; at += 50) {
			if (at % 1_000 === 0 || count === 1) for (const series of all) pool.append(series, clock.now(), 60);
			reads.push(pool.flushForRead("one", [ALL_TIME]));
			await pass(50);
		}
		expect(begun.length).toBeLessThanOrEqual(flushes);
		if (count > 1) expect(begun[0]).toBeGreaterThanOrEqual(HISTORY.lingerMs);
		await pass(HISTORY.lingerMs);
		expect(await Promise.all(reads)).toContain(true);
		expect(pool.metrics().depth).toBe(0);
	});

	it("stops waiting when a flush fails, and does not wait during the outage", async () => {
		database = "down";
		append();
		expect(await delayMs()).toBeLessThanOrEqual(STEP_MS);
		expect(await pool.flushForRead("one", [ALL_TIME])).toBe(false);
		expect(pool.metrics().depth).toBe(1);
	});

	it("waits only once for a frozen database, and for a limited time", async () => {
		database = "frozen";
		append();
		expect(await delayMs()).toBe(HISTORY.reads.waitMs);
		expect(await pool.flushForRead("one", [ALL_TIME])).toBe(false);
	});
});
