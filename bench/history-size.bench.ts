import { DAY_MS } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import { silentLogger } from "../apps/server/src/infrastructure/database/temporary-database.ts";
import { HistoryMaintenance } from "../apps/server/src/storage/history/hours/maintenance.ts";
import { RunningHistory } from "../apps/server/src/storage/history/testing/running-history.ts";
import { unpackHistory } from "../apps/server/src/storage/history/testing/unpack-history.ts";
import type { BenchContext, Metric, Result } from "./benchmark.ts";
import { moveToFiles } from "./day-files.ts";
import { LEAD_INTERVAL_MS, readLeads } from "./mit-bih.ts";
import { median, significant } from "./statistics.ts";

export const name = "history-size";
export const description =
	"Stores eight MIT-BIH leads as live 250 Hz ECGs, and a week of heart rates at 1 Hz, once as arrays (the form of release 1.1) and once packed. Measures the size of the ECGs in the database and in day files, and the documented Grafana query";

const LEADS = 8;
const SAMPLES_PER_FLUSH = 250;
const HEART_RATES = 7 * 86_400;

/** The view of release 1.1, for the columns that the query uses. */
const ARRAY_VIEW = `create view array_data as
	select a.sensor_id, a.attribute_id,
		c.t0 + (d.ms + coalesce(c.dt_fraction[d.n], 0) / 1024.0) * interval '1 millisecond' as ts,
		case when coalesce(cardinality(c.v), cardinality(c.w)) = cardinality(c.dt)
			then coalesce(c.v[d.n]::float8, c.w[d.n]) end as value
	from sensor_attribute_chunks c join sensor_attributes a on a.series_id = c.series_id
	cross join lateral unnest(c.dt) with ordinality as d (ms, n)`;

interface Measured {
	readonly databaseBytes: number;
	readonly fileBytes: number;
	readonly queryMs: number;
}

export async function run({ repeats, root }: BenchContext): Promise<Result> {
	const leads = readLeads(root, LEADS);
	const arrays = await measure(leads, false, repeats);
	const packed = await measure(leads, true, repeats);
	const metric = (value: number, unit: string): Metric => ({ value: significant(value, 3), unit });
	const queryRatio = packed.queryMs / arrays.queryMs;
	return {
		metrics: {
			database: metric(packed.databaseBytes, "B"),
			"database, arrays": metric(arrays.databaseBytes, "B"),
			files: metric(packed.fileBytes, "B"),
			"files, arrays": metric(arrays.fileBytes, "B"),
			"query ratio": metric(queryRatio, ""),
			query: metric(packed.queryMs, "ms"),
			"query, arrays": metric(arrays.queryMs, "ms"),
		},
		notes: [
			"Sizes are per sample, after merging. The database includes summaries and indexes, but no free space.",
		],
	};
}

async function measure(
	leads: readonly Float64Array[],
	isPacked: boolean,
	repeats: number,
): Promise<Measured> {
	const history = await RunningHistory.start();
	const context = { database: history.temporary, clock: systemClock };
	const compact = async (): Promise<void> => {
		const retention = { waveform: 0, scalar: 0, rollup: 0 };
		await new HistoryMaintenance({ ...context, logger: silentLogger, waiting: () => 0, retention }).runOnce();
		if (!isPacked) await unpackHistory(history.temporary.database.pool);
		await history.rows("vacuum full analyze");
	};
	try {
		const from = (Math.floor(Date.now() / DAY_MS) - 10) * DAY_MS;
		const samples = leads.reduce((sum, { length }) => sum + length, 0);
		for (const lead of leads) await write(history, "ecg", from, LEAD_INTERVAL_MS, lead);
		await compact();
		const databaseBytes = (await historyBytes(history)) / samples;

		const files = await moveToFiles(history.temporary);

		const rates = Float64Array.from({ length: HEART_RATES }, (_, k) => Math.round(70 + 9 * Math.sin(k / 9)));
		await write(history, "heartrate", from, 1_000, rates);
		await compact();
		await history.rows(ARRAY_VIEW);
		const times: number[] = [];
		for (let turn = 0; turn < repeats; turn++)
			times.push(await timeQuery(history, isPacked ? "sensor_attribute_data" : "array_data", from));
		return { databaseBytes, fileBytes: files.bytes / samples, queryMs: median(times) };
	} finally {
		await history.stop();
	}
}

async function write(
	history: RunningHistory,
	attributeId: string,
	from: number,
	intervalMs: number,
	values: Float64Array,
): Promise<void> {
	const series = history.newSensor({ name: attributeId }).series({
		attributeId,
		attributeType: attributeId,
		unit: null,
		samplingRateHz: 1_000 / intervalMs,
		provenance: "replayed",
		precision: 32,
		stride: 1,
	});
	for (const [index, value] of values.entries()) {
		const time = from + index * intervalMs;
		series.append(time, value, time);
		if (index % SAMPLES_PER_FLUSH === SAMPLES_PER_FLUSH - 1) series.seal();
		if (index % (400 * SAMPLES_PER_FLUSH) === 0) await history.pool.drain();
	}
	// The last day of a series never moves into a file.
	series.append(from + 8 * DAY_MS, 0);
	await history.pool.drain();
}

async function historyBytes(history: RunningHistory): Promise<number> {
	const [row] = await history.rows(`select sum(pg_total_relation_size(oid))::float8 as bytes from pg_class
		where relkind = 'r' and relname ~ '^(sensor_attribute_(chunks|rollups)|history_hours)'`);
	return row!.bytes as number;
}

/** Runs the query of docs/integrations.md for one day, as Grafana expands it. */
async function timeQuery(history: RunningHistory, view: string, from: number): Promise<number> {
	const startedAt = performance.now();
	const rows = await history.rows(
		`select floor(extract(epoch from d.ts) / 60) * 60 as time, avg(d.value) as heartrate
		from ${view} d join sensors s on s.id = d.sensor_id
		where s.name = 'heartrate' and s.removed_at is null and d.attribute_id = 'heartrate'
			and d.value <> 'NaN' and d.ts between $1 and $2
		group by 1 order by 1`,
		[new Date(from), new Date(from + DAY_MS - 1)],
	);
	if (rows.length !== 1_440) throw new Error(`Expected 1440 minutes, got ${rows.length}.`);
	return performance.now() - startedAt;
}
