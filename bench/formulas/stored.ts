import { Supervisor, systemClock } from "@sensocto/supervision";
import { filtered } from "../../apps/server/src/domain/reading/computed/filtered-signal.ts";
import { INPUT_PAGE_SAMPLES } from "../../apps/server/src/domain/reading/computed/input-source.ts";
import { openerOver } from "../../apps/server/src/domain/reading/testing/opener-over.ts";
import {
	silentLogger,
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../apps/server/src/infrastructure/database/temporary-database.ts";
import { UNRESTRICTED } from "../../apps/server/src/policy/identity.ts";
import { HistoryMaintenance } from "../../apps/server/src/storage/history/hours/maintenance.ts";
import { HistoryReader } from "../../apps/server/src/storage/history/read/history-reader.ts";
import { RepoReplicatorPool } from "../../apps/server/src/storage/history/write/repo-replicator-pool.ts";
import type { Metric } from "../benchmark.ts";
import { ratioOf, spreadOf } from "../statistics.ts";

const HOUR_MS = 3_600_000;
const STEP_MS = 4;
const HOURS = 10;

interface Read {
	readonly ms: number;
	/** The largest size of the heap and of the array buffers, in bytes. */
	readonly peakBytes: number;
}

/** Compares a filtered overview of a stored EEG channel with a read of its raw samples. */
export async function storedMetrics(expression: string, repeats: number): Promise<Record<string, Metric>> {
	const temporary = await startTemporaryDatabase();
	try {
		const from = (Math.floor(Date.now() / HOUR_MS) - 2 * HOURS) * HOUR_MS;
		await write(temporary, from);
		const opener = openerOver(new HistoryReader(temporary));
		const open = () => opener.open(UNRESTRICTED, "bench", "eeg");
		const range = (hours: number) => ({ from, to: from + hours * HOUR_MS - 1 });
		const readRaw = async (): Promise<void> => {
			for await (const _ of (await open()).pages(range(1), { samples: INPUT_PAGE_SAMPLES }));
		};
		const readFiltered = async (hours: number): Promise<void> => {
			const signal = await filtered(await open(), expression, { nowMs: Date.now() });
			const { samples } = await signal.overview(range(hours), { maxPoints: 2_000 });
			if (samples !== (hours * HOUR_MS) / STEP_MS) throw new Error(`${hours} h have ${samples} results`);
		};
		await readFiltered(1);
		const [raw, hour, long]: Read[][] = [[], [], []];
		for (let turn = 0; turn < repeats; turn++) {
			raw!.push(await measure(readRaw));
			hour!.push(await measure(() => readFiltered(1)));
			long!.push(await measure(() => readFiltered(HOURS)));
		}
		return {
			"filtered overview of 1 h": spreadOf(
				hour!.map(({ ms }) => ms),
				"ms",
			),
			"1 h, time relative to reading the raw samples": ratioOf(hour!, raw!, ({ ms }) => ms),
			"10 h, time relative to 1 h": ratioOf(long!, hour!, ({ ms }) => ms),
			"10 h, memory relative to 1 h": ratioOf(long!, hour!, ({ peakBytes }) => peakBytes),
		};
	} finally {
		await temporary.stop();
	}
}

async function measure(read: () => Promise<void>): Promise<Read> {
	let peakBytes = 0;
	const timer = setInterval(() => {
		const { arrayBuffers, heapUsed } = process.memoryUsage();
		peakBytes = Math.max(peakBytes, arrayBuffers + heapUsed);
	}, 20);
	const startMs = performance.now();
	await read().finally(() => clearInterval(timer));
	return { ms: performance.now() - startMs, peakBytes };
}

async function write(temporary: TemporaryDatabase, from: number): Promise<void> {
	const common = { clock: systemClock, logger: silentLogger };
	const replicators = new RepoReplicatorPool({ ...common, database: { get: () => temporary.database } });
	const supervisor = new Supervisor("bench", { strategy: "one_for_one" }, [replicators.spec()]);
	await supervisor.start();
	const names = { sensorId: "bench", name: "Bench", connectorId: "bench", connectorName: "Bench" };
	const series = replicators.sensor({ ...names, type: "eeg", provenance: "simulated" }).series({
		attributeId: "eeg",
		attributeType: "eeg",
		unit: "µV",
		samplingRateHz: 1_000 / STEP_MS,
		provenance: "simulated",
		precision: 32,
		stride: 1,
	});
	for (let ms = 0; ms < HOURS * HOUR_MS; ms += STEP_MS) {
		series.append(from + ms, 4_000 + 20 * Math.sin(ms / 16) + 100 * Math.sin(ms / 3.183));
		if (ms % 600_000 === 0) await replicators.drain();
	}
	await replicators.drain();
	await supervisor.stop();
	const retention = { waveform: 0, scalar: 0, rollup: 0 };
	await new HistoryMaintenance({ ...common, retention, database: temporary, waiting: () => 0 }).runOnce();
	await temporary.database.pool.query("vacuum analyze sensor_attribute_chunks");
}
