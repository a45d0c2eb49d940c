import { DAY_MS } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import { openerOver } from "../apps/server/src/domain/reading/testing/opener-over.ts";
import { readStatistics } from "../apps/server/src/domain/statistics/read-statistics.ts";
import { silentLogger } from "../apps/server/src/infrastructure/database/temporary-database.ts";
import { UNRESTRICTED } from "../apps/server/src/policy/identity.ts";
import { HistoryMaintenance } from "../apps/server/src/storage/history/hours/maintenance.ts";
import { HistoryReader } from "../apps/server/src/storage/history/read/history-reader.ts";
import { RunningHistory } from "../apps/server/src/storage/history/testing/running-history.ts";
import type { BenchContext, Result } from "./benchmark.ts";
import { interleave, median, ratioOf, significant } from "./statistics.ts";

export const name = "history-statistics";
export const description =
	"Computes a year of daily statistics of a meter, and reads the same year's history with a minimum and a maximum per day";

const YEAR = { from: "2025-01-01", to: "2025-12-31", every: "day", zone: "Europe/Berlin" } as const;
const START = Date.parse("2025-01-01T00:00+01:00");
const DAYS = 365;

/** The cost grows until a minute has several samples, and no further. */
const INTERVALS_S = [300, 60, 20];

export async function run({ log, repeats }: BenchContext): Promise<Result> {
	const history = await RunningHistory.start();
	try {
		for (const seconds of INTERVALS_S) await write(history, seconds);
		await summarise(history);
		log("the year is summarised");
		const metrics: Result["metrics"] = {};
		for (const seconds of INTERVALS_S) {
			const reads = readsOf(new HistoryReader(history.temporary), seconds);
			await interleave(reads, 2);
			const times = await interleave(reads, 3 * repeats);
			metrics[`every ${seconds} s, ratio`] = ratioOf(times.statistics!, times.history!, (ms) => ms);
			for (const [read, ms] of Object.entries(times))
				metrics[`every ${seconds} s, ${read}`] = { value: significant(median(ms), 3), unit: "ms" };
		}
		return {
			metrics,
			notes: ["The history reads summaries of hours, and the statistics read those of minutes."],
		};
	} finally {
		await history.stop();
	}
}

async function write(history: RunningHistory, seconds: number): Promise<void> {
	const series = history.newSensor({ sensorId: `meter-${seconds}` }).series({
		attributeId: "energy",
		attributeType: "numeric",
		unit: "kWh",
		samplingRateHz: 1 / seconds,
		provenance: "simulated",
		precision: 64,
		stride: 1,
	});
	let wattHours = 0;
	for (let ms = 0; ms < DAYS * DAY_MS; ms += seconds * 1_000) {
		wattHours += (seconds * (1 + Math.sin(ms / 1e7))) / 10;
		series.append(START + ms, Math.round(wattHours) / 1_000);
		if (ms % DAY_MS === 0) await history.pool.drain();
	}
	await history.pool.drain();
}

async function summarise(history: RunningHistory): Promise<void> {
	const retention = { waveform: 0, scalar: 0, rollup: 0 };
	await new HistoryMaintenance({
		database: history.temporary,
		clock: systemClock,
		logger: silentLogger,
		waiting: () => 0,
		retention,
	}).runOnce();
	const dirty = await history.rows("select from history_hours where dirty");
	if (dirty.length > 0) throw new Error(`${dirty.length} hours have no summaries.`);
	await history.rows("vacuum analyze history_hours, sensor_attribute_rollups");
}

/** Returns both reads. Each checks that it has covered all samples, and returns its duration in ms. */
function readsOf(reader: HistoryReader, seconds: number): Record<string, () => Promise<number>> {
	const signal = { sensorId: `meter-${seconds}`, attributeId: "energy" };
	const opener = openerOver(reader);
	const range = { fromMs: START, toMs: START + DAYS * DAY_MS - 1, maxPoints: 2 * DAYS };
	const timed = (countSamples: () => Promise<number | undefined>) => async () => {
		const startedAt = performance.now();
		const samples = await countSamples();
		if (samples !== (DAYS * DAY_MS) / (seconds * 1_000)) throw new Error(`Read ${samples} samples.`);
		return performance.now() - startedAt;
	};
	return {
		history: timed(async () => (await reader.read({ ...signal, ...range }))?.samples),
		statistics: timed(async () => {
			const opened = await opener.open(UNRESTRICTED, signal.sensorId, signal.attributeId);
			const statistics = await readStatistics(opened, { ...YEAR, meter: "lifetime" });
			return statistics.periods.reduce((sum, { count }) => sum + count, 0);
		}),
	};
}
