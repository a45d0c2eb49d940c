import { systemClock } from "@sensocto/supervision";
import {
	silentLogger,
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../apps/server/src/infrastructure/database/temporary-database.ts";
import {
	HistoryMaintenance,
	maintenanceShare,
} from "../apps/server/src/storage/history/hours/maintenance.ts";
import type { BenchContext, Result } from "./benchmark.ts";
import { processUsage, total, treeUsage } from "./process-tree.ts";
import { significant } from "./statistics.ts";

export const name = "history-maintenance";
export const description =
	"Merges and summarises one hour of 1 000 sensors with four attributes at 1 Hz, sent every ten seconds. The results are extrapolated to 10 000 sensors";

const SENSORS = 1_000;
const ATTRIBUTES = 4;
const HOURS = SENSORS * ATTRIBUTES;
const TIMES = 10;
const HOUR_MS = 3_600_000;

export async function run({ log }: BenchContext): Promise<Result> {
	const temporary = await startTemporaryDatabase();
	try {
		await fill(temporary);
		log("stored one hour of samples");
		const maintenance = new HistoryMaintenance({
			database: temporary,
			clock: systemClock,
			logger: silentLogger,
			waiting: () => 0,
			retention: { waveform: 0, scalar: 0, rollup: 0 },
		});
		const server = await postmaster(temporary);
		const cpu = () => total([...treeUsage(server), processUsage(process.pid)], "cpuUs");
		const [startedAt, cpuBefore] = [performance.now(), cpu()];
		await maintenance.runOnce();
		const minutes = ((performance.now() - startedAt) / 60_000 / HOURS) * restFactor(TIMES * HOURS);
		const core = (TIMES * (cpu() - cpuBefore)) / 1_000 / HOUR_MS;
		if (maintenance.processed !== HOURS) throw new Error(`Only ${maintenance.processed} hours were merged.`);
		return {
			metrics: {
				"10 000 sensors, CPU": { value: significant(100 * core, 3), unit: "% of a core" },
				"10 000 sensors, with pauses": { value: significant(minutes, 3), unit: "min" },
				"CPU time per series and hour": {
					value: significant((core * HOUR_MS) / TIMES / HOURS, 3),
					unit: "ms",
				},
			},
			notes: ["CPU time includes this process and all PostgreSQL processes."],
		};
	} finally {
		await temporary.stop();
	}
}

/**
 * Returns the time needed to clear a backlog, in units of one task's working time. Compaction pauses after each task,
 * and the pauses get longer as the backlog shrinks.
 */
function restFactor(backlog: number): number {
	let duration = 0;
	for (let left = backlog; left > 0; left -= 1) duration += 1 / maintenanceShare(left);
	return duration;
}

async function postmaster({ database }: TemporaryDatabase): Promise<number> {
	const { rows } = await database.pool.query<{ pid: number }>(
		"select split_part(pg_read_file('postmaster.pid'), E'\\n', 1)::int as pid",
	);
	return rows[0]!.pid;
}

/** Inserts rows in time order, as the writer does, so the rows of each series are scattered across the hour. */
async function fill({ database }: TemporaryDatabase): Promise<void> {
	const hour = new Date((Math.floor(Date.now() / HOUR_MS) - 3) * HOUR_MS);
	await database.pool.query(
		`insert into sensors (id, external_id, name, sensor_type, provenance)
		select gen_random_uuid(), n, n, 'bench', 'simulated' from generate_series(1, $1::int) n`,
		[SENSORS],
	);
	await database.pool.query(
		`insert into sensor_attributes (id, sensor_id, attribute_id, attribute_type, sampling_rate_hz, value_kind, stride,
			provenance)
		select gen_random_uuid(), id, 'a' || n, 'temperature', 1, 'float4', 1, 'simulated'
		from sensors, generate_series(1, $1::int) n`,
		[ATTRIBUTES],
	);
	await database.pool.query(
		`insert into sensor_attribute_chunks (series_id, lo, hi, t0, dt, v)
		select series_id, 0, 9, $1::timestamptz + n * interval '10 seconds',
			'{0,1000,2000,3000,4000,5000,6000,7000,8000,9000}', array[n, 1, 2, 3, 4, 5, 6, 7, 8, 1000]::float4[]
		from generate_series(0, 359) n, sensor_attributes order by n, series_id`,
		[hour],
	);
	await database.pool.query(
		"insert into history_hours (series_id, hour) select series_id, $1 from sensor_attributes",
		[hour],
	);
	await database.pool.query("vacuum analyze");
}
