import { setTimeout as sleep } from "node:timers/promises";
import type { BenchContext, Result } from "./benchmark.ts";
import { cpuUsedUs, isDatabase, sleepCount, treeUsage } from "./process-tree.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { significant, spreadOf } from "./statistics.ts";

export const name = "idle";
export const description =
	"A server without clients, simulator and host sensor. Measures how often its threads wake up, and its CPU time. A second server has the host sensor, which is on by default";

/** Time for startup work, compilation and the first garbage collections to finish, in ms. */
const SETTLE_MS = 45_000;
const MEASURE_MS = 10_000;

interface Sample {
	wakeUps: number;
	percent: number;
	databasePercent: number;
}

async function measure(pid: number): Promise<Sample> {
	const [before, sleepsBefore, startedAt] = [treeUsage(pid), sleepCount(pid), performance.now()];
	await sleep(MEASURE_MS);
	const after = treeUsage(pid);
	const seconds = (performance.now() - startedAt) / 1_000;
	const databaseUs = cpuUsedUs(before, after.filter(isDatabase));
	return {
		wakeUps: (sleepCount(pid) - sleepsBefore) / seconds,
		percent: (cpuUsedUs(before, after) - databaseUs) / seconds / 1e4,
		databasePercent: databaseUs / seconds / 1e4,
	};
}

async function measureServer(
	{ log, repeats, root }: BenchContext,
	hasHostSensor: boolean,
): Promise<(key: keyof Sample, unit: string) => ReturnType<typeof spreadOf>> {
	const server = await SensoctoServer.start(root, { HOST_SENSOR: String(hasHostSensor) });
	const samples: Sample[] = [];
	try {
		await sleep(SETTLE_MS);
		for (let turn = 0; turn < repeats; turn++) {
			const sample = await measure(server.pid);
			const figures = `${significant(sample.wakeUps, 3)} wake-ups/s, ${significant(sample.percent, 2)} % of a core`;
			log(hasHostSensor ? `with the host sensor: ${figures}` : figures);
			samples.push(sample);
		}
	} finally {
		await server.stop();
	}
	return (key, unit) =>
		spreadOf(
			samples.map((sample) => sample[key]),
			unit,
		);
}

export async function run(context: BenchContext): Promise<Result> {
	const [of, ofHost] = await Promise.all([measureServer(context, false), measureServer(context, true)]);
	const [wakeUps, cpu] = [of("wakeUps", "/s"), of("percent", "% of a core")];
	return {
		metrics: {
			"wake-ups": wakeUps,
			"CPU time": cpu,
			database: of("databasePercent", "% of a core"),
			"wake-ups with the host sensor": ofHost("wakeUps", "/s"),
			"CPU time with the host sensor": ofHost("percent", "% of a core"),
		},
	};
}
