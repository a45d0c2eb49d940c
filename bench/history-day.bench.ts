import { Supervisor, systemClock } from "@sensocto/supervision";
import {
	silentLogger,
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../apps/server/src/infrastructure/database/temporary-database.ts";
import type { FetchFile } from "../apps/server/src/storage/history/files/restore-day.ts";
import { HISTORY } from "../apps/server/src/storage/history/history-limits.ts";
import { HistoryMaintenance } from "../apps/server/src/storage/history/hours/maintenance.ts";
import { HistoryReader } from "../apps/server/src/storage/history/read/history-reader.ts";
import { RepoReplicatorPool } from "../apps/server/src/storage/history/write/repo-replicator-pool.ts";
import type { BenchContext, Result } from "./benchmark.ts";
import { moveToFiles } from "./day-files.ts";
import { median, significant } from "./statistics.ts";

export const name = "history-day";
export const description =
	"Reads 24 hours of a 250 Hz waveform and of a 25 Hz three-component vector, reduced to 1 000 points, after completed hours have been merged and summarised, and again after the day has been moved to files. Also measures the cost of both steps";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const POINTS = 1_000;
const READS = 7;
/** Signal duration per flush, and the number of flushes after which the benchmark waits for the writer. */
const FLUSH_MS = 250;
const DRAIN_FLUSHES = 1_200;

const SERIES = [
	{ attributeId: "ecg", intervalMs: 4, stride: 1 },
	{ attributeId: "accelerometer", intervalMs: 40, stride: 3 },
] as const;

export async function run({ log }: BenchContext): Promise<Result> {
	const temporary = await startTemporaryDatabase();
	try {
		const from = (Math.floor(Date.now() / DAY_MS) - 2) * DAY_MS;
		const samples = await write(temporary, from);
		const size = () => chunkBytes(temporary);
		const before = await size();
		const maintenance = new HistoryMaintenance({
			database: temporary,
			clock: systemClock,
			logger: silentLogger,
			waiting: () => 0,
			retention: { waveform: 0, scalar: 0, rollup: 0 },
		});
		const cpu = process.cpuUsage();
		const startedAt = performance.now();
		await maintenance.runOnce();
		const compactionMs = performance.now() - startedAt;
		const used = process.cpuUsage(cpu);
		await temporary.database.pool.query("vacuum full sensor_attribute_chunks");
		const after = await size();
		const [waveform, vector] = [
			await timed(temporary, from, "ecg"),
			await timed(temporary, from, "accelerometer"),
		];
		const hour = await timed(temporary, from, "ecg", HOUR_MS);
		const { bytes, moved, moveMs, obtain } = await moveToFiles(temporary);
		if (moved !== SERIES.length) throw new Error(`Moved ${moved} series-days, expected ${SERIES.length}.`);
		const left = await size();
		const [fileWaveform, fileVector, fileHour] = [
			await timed(temporary, from, "ecg", DAY_MS, obtain),
			await timed(temporary, from, "accelerometer", DAY_MS, obtain),
			await timed(temporary, from, "ecg", HOUR_MS, obtain),
		];
		log(`${samples} samples, ${maintenance.processed} series-hours`);
		const metric = (value: number, unit: string) => ({ value: significant(value, 3), unit });
		return {
			metrics: {
				"24 h of the waveform": metric(waveform, "ms"),
				"24 h of the vector": metric(vector, "ms"),
				"bytes per sample as written": metric(before / samples, "B"),
				"bytes per sample merged": metric(after / samples, "B"),
				"1 h of the waveform, every sample read": metric(hour, "ms"),
				"24 h of the waveform, from files": metric(fileWaveform, "ms"),
				"24 h of the vector, from files": metric(fileVector, "ms"),
				"1 h of the waveform, every sample read, from files": metric(fileHour, "ms"),
				"bytes per sample in files": metric(bytes / samples, "B"),
				"bytes per sample left in the database": metric(left / samples, "B"),
				"moving a sample to files, elapsed time": metric((moveMs * 1_000) / samples, "µs"),
				"maintenance per sample, elapsed time": metric((compactionMs * 1_000) / samples, "µs"),
				"maintenance per sample, CPU time of this process": metric((used.user + used.system) / samples, "µs"),
			},
			notes: ["All database pages are cached. A vector sample has three numbers. Sizes exclude summaries."],
		};
	} finally {
		await temporary.stop();
	}
}

async function write({ database }: TemporaryDatabase, from: number): Promise<number> {
	const replicators = new RepoReplicatorPool({
		database: { get: () => database },
		clock: systemClock,
		logger: silentLogger,
	});
	const supervisor = new Supervisor("bench", { strategy: "one_for_one" }, [replicators.spec()]);
	await supervisor.start();
	const sensor = replicators.sensor({
		sensorId: "bench",
		name: "Bench",
		type: "ecg",
		provenance: "simulated",
		connectorId: "bench",
		connectorName: "Bench",
	});
	const handles = SERIES.map(({ attributeId, intervalMs, stride }) =>
		sensor.series({
			attributeId,
			attributeType: attributeId,
			unit: null,
			samplingRateHz: 1_000 / intervalMs,
			provenance: "simulated",
			precision: 32,
			stride,
		}),
	);
	for (let at = 0, flush = 0; at < DAY_MS; at += FLUSH_MS, flush += 1) {
		for (const [index, { intervalMs, stride }] of SERIES.entries()) {
			const first = Math.ceil(at / intervalMs);
			for (let n = first; n * intervalMs < at + FLUSH_MS; n += 1) {
				const value = Math.sin(n / 17) * 1.2;
				handles[index]!.append(
					from + n * intervalMs,
					stride === 1 ? value : Float64Array.of(value, 1, -value),
				);
			}
			handles[index]!.seal();
		}
		if (flush % DRAIN_FLUSHES === 0) await replicators.drain();
	}
	// The last day of a series never moves into files.
	for (const [index, { stride }] of SERIES.entries())
		handles[index]!.append(from + DAY_MS + HOUR_MS, stride === 1 ? 0 : Float64Array.of(0, 1, 0));
	await replicators.drain();
	await supervisor.stop();
	await database.pool.query("vacuum analyze sensor_attribute_chunks");
	return replicators.metrics().written;
}

async function chunkBytes({ database }: TemporaryDatabase): Promise<number> {
	const { rows } = await database.pool.query<{ size: number }>(
		"select sum(pg_total_relation_size(relid))::float8 as size from pg_partition_tree('sensor_attribute_chunks')",
	);
	return rows[0]?.size ?? Number.NaN;
}

/**
 * Returns the median duration of a read, in ms. A one-hour range is read from raw samples.
 *
 * @throws Error if a read returns less than 90 % of the requested points
 */
async function timed(
	temporary: TemporaryDatabase,
	from: number,
	attributeId: string,
	lengthMs = DAY_MS,
	obtain?: FetchFile,
): Promise<number> {
	const reader = new HistoryReader(temporary, obtain);
	const maxPoints = lengthMs === DAY_MS ? POINTS : HISTORY.points;
	const times: number[] = [];
	for (let turn = 0; turn < READS; turn += 1) {
		// Like most real ranges, this one is not aligned to hours, minutes or seconds.
		const fromMs = from + 1_234_567 + turn;
		const toMs = Math.min(fromMs + lengthMs, from + DAY_MS - 765_433);
		const query = { sensorId: "bench", attributeId, fromMs, toMs, maxPoints };
		const startedAt = performance.now();
		const result = await reader.read(query);
		times.push(performance.now() - startedAt);
		if ((result?.dt.length ?? 0) < maxPoints * 0.9) throw new Error(`Got only ${result?.dt.length} points.`);
	}
	return median(times);
}
