import { Supervisor, systemClock } from "@sensocto/supervision";
import type pg from "pg";
import type { GuardedAccess } from "../apps/server/src/infrastructure/database/database.ts";
import {
	silentLogger,
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../apps/server/src/infrastructure/database/temporary-database.ts";
import { HistoryReader } from "../apps/server/src/storage/history/read/history-reader.ts";
import { ChunkPartitions } from "../apps/server/src/storage/history/write/chunk-partitions.ts";
import { RepoReplicatorPool } from "../apps/server/src/storage/history/write/repo-replicator-pool.ts";
import type { BenchContext, Result } from "./benchmark.ts";
import { interleave, median, ratioOf, significant } from "./statistics.ts";

export const name = "history-days";
export const description =
	"Reads the last 10 minutes of one 25 Hz series with 0, 365 and 1 095 days stored, in one partition per day";

const DAY_MS = 86_400_000;
const SPAN_MS = 600_000;
const INTERVAL_MS = 40;
const DAYS = [0, 365, 1_095] as const;
/** Number of untimed reads. Each connection has to load the partition list once. */
const WARM_READS = 20;
const READS = 60;

interface Subject {
	temporary: TemporaryDatabase;
	read(): Promise<void>;
	locks(): Promise<number>;
}

export async function run({ log, repeats }: BenchContext): Promise<Result> {
	const subjects: Subject[] = [];
	try {
		for (const days of DAYS) subjects.push(await prepare(days));
		log("databases are filled");
		const runs = DAYS.map((days, index) => [`${days} days`, () => timed(subjects[index]!.read)] as const);
		for (const { read } of subjects) for (let turn = 0; turn < WARM_READS; turn += 1) await read();
		const times = await interleave(Object.fromEntries(runs), 3 * repeats);
		const ms = DAYS.map((days) => median(times[`${days} days`]!));
		const locks = await Promise.all(subjects.map((subject) => subject.locks()));
		const slowest = DAYS[ms.lastIndexOf(Math.max(...ms.slice(1)))]!;
		const ratio = ratioOf(times[`${slowest} days`]!, times["0 days"]!, (time) => time);
		return {
			metrics: {
				ratio,
				...Object.fromEntries(
					DAYS.flatMap((days, index) => [
						[`${days} days`, { value: significant(ms[index]!, 3), unit: "ms" }],
						[`${days} days, locks`, { value: locks[index]!, unit: "" }],
					]),
				),
			},
		};
	} finally {
		for (const { temporary } of subjects) await temporary.stop();
	}
}

/** Creates a database with the last ten minutes of the series and the given number of earlier days. */
async function prepare(days: number): Promise<Subject> {
	const temporary = await startTemporaryDatabase();
	const to = Math.floor(Date.now() / DAY_MS) * DAY_MS + DAY_MS / 2;
	await write(temporary, to);
	await addDays(temporary, to, days);
	const query = { sensorId: "bench", attributeId: "x", fromMs: to - SPAN_MS, toMs: to, maxPoints: 1_000 };
	const read = async (reader: HistoryReader) => {
		const result = await reader.read(query);
		if (result?.samples !== SPAN_MS / INTERVAL_MS)
			throw new Error(`Expected ${SPAN_MS / INTERVAL_MS} samples, got ${result?.samples}.`);
	};
	const reader = new HistoryReader(temporary);
	return { temporary, read: () => read(reader), locks: () => countLocks(temporary, read) };
}

async function write(database: TemporaryDatabase, to: number): Promise<void> {
	const replicators = new RepoReplicatorPool({ database, clock: systemClock, logger: silentLogger });
	const supervisor = new Supervisor("bench", { strategy: "one_for_one" }, [replicators.spec()]);
	await supervisor.start();
	const series = replicators
		.sensor({
			sensorId: "bench",
			name: "Bench",
			type: "x",
			provenance: "simulated",
			connectorId: "bench",
			connectorName: "Bench",
		})
		.series({
			attributeId: "x",
			attributeType: "x",
			unit: null,
			samplingRateHz: 1_000 / INTERVAL_MS,
			provenance: "simulated",
			precision: 32,
			stride: 1,
		});
	for (let at = to - SPAN_MS; at < to; at += INTERVAL_MS) {
		series.append(at, Math.sin(at / 1_000));
		if (at % 1_000 === 0) series.seal();
	}
	await replicators.drain();
	await supervisor.stop();
}

/** Inserts one chunk per hour, in the merged and summarised state that compaction produces. */
async function addDays({ database }: TemporaryDatabase, to: number, days: number): Promise<void> {
	const client = await database.pool.connect();
	for (let day = 1; day <= days; day += 1) {
		const at = to - day * DAY_MS;
		await new ChunkPartitions({ ...systemClock, now: () => at }).ensure(client, [at]);
	}
	await client.query(
		`insert into sensor_attribute_chunks (series_id, t0, dt, v)
		select series_id, hour, '{0,1000}', '{1,2}' from sensor_attributes, generate_series(
			$1::timestamptz - $2 * interval '24 hours', $1::timestamptz - interval '13 hours', interval '1 hour') as hour`,
		[new Date(to), days],
	);
	await client.query(
		`insert into history_hours (series_id, hour, dirty)
		select series_id, date_trunc('hour', t0, 'UTC'), false from sensor_attribute_chunks
		on conflict do nothing`,
	);
	client.release();
	await database.pool.query("vacuum analyze");
}

async function timed(read: () => Promise<void>): Promise<number> {
	const times: number[] = [];
	for (let turn = 0; turn < READS; turn += 1) {
		const startedAt = performance.now();
		await read();
		times.push(performance.now() - startedAt);
	}
	return median(times);
}

/** Returns the number of table and index locks that a read holds just before it commits. */
async function countLocks(
	{ database }: TemporaryDatabase,
	read: (reader: HistoryReader) => Promise<void>,
): Promise<number> {
	let locks = 0;
	const watched = (client: pg.PoolClient): pg.PoolClient => {
		const query = client.query.bind(client) as (...args: unknown[]) => Promise<unknown>;
		const counting = async (...args: unknown[]) => {
			const { rows } = await client.query<{ count: number }>(
				"select count(*)::int as count from pg_locks where pid = pg_backend_pid() and locktype = 'relation'",
			);
			locks = rows[0]!.count;
			return query(...args);
		};
		return Object.create(client, {
			query: { value: (...args: unknown[]) => (args[0] === "commit" ? counting(...args) : query(...args)) },
		}) as pg.PoolClient;
	};
	const use: GuardedAccess["use"] = (work) => database.use((client) => work(watched(client)));
	const access: GuardedAccess = { pool: database.pool, kysely: database.kysely, use };
	await read(new HistoryReader({ get: () => access }));
	return locks;
}
