import { get } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { BIO_MODULES } from "../../apps/server/src/bio/decision-log.ts";
import type { BenchContext, Metric, Result } from "../benchmark.ts";
import { mainThreadMs } from "../process-tree.ts";
import { SensoctoServer } from "../sensocto-server.ts";
import { interleave, median, ratioOf, spreadOf } from "../statistics.ts";
import { Crowd, type CrowdReport, type CrowdSize } from "./crowd.ts";
import { overrideLoad, switchOff } from "./switches.ts";
import { whileThrottled } from "./throttle.ts";

export const CROWD: CrowdSize = { sensors: 240, viewers: 120, shown: 12, rateHz: 50 };

/** The server's CPU time, in percent of what the load needs at full rates on this machine. */
const SHARES = [120, 80, 60];

const ARMS = ["all on", "monitor alone", "neither"] as const;
type Arm = (typeof ARMS)[number];

const WARM_UP_MS = 6_000;
const CALIBRATION_MS = 10_000;

/** Together, these cover the longest batch window, so that no arm can postpone samples past the end of its turn. */
const SETTLE_MS = 5_000;
const MEASURE_MS = 20_000;

const REQUEST_INTERVAL_MS = 500;
const STORAGE_CHECK_MS = 200;
const MAX_STORAGE_MS = 30_000;

interface Sample extends CrowdReport {
	/** Mean time to connect and get an HTTP response, in ms. */
	readonly responseMs: number;
	/** Number of samples that the devices took and the history did not get. */
	readonly unstored: number;
}

const labelOf = (share: number, arm: Arm): string => `${share} % of the CPU need, ${arm}`;

/** Measures a server with too little CPU time: with all modules, with the load monitor alone, and with neither. */
export async function saturatedCpu({ log, repeats, root }: BenchContext): Promise<Result> {
	const needs: number[] = [];
	while (needs.length < repeats) needs.push(await withNewServer(root, "all on", measureNeed));
	const need = median(needs);
	log(`the load needs ${Math.round(need)} % of a core`);
	const turns: Record<string, () => Promise<Sample>> = {};
	for (const share of SHARES) {
		const cores = (need / 100) * (share / 100);
		for (const arm of ARMS) {
			turns[labelOf(share, arm)] = async () => {
				const sample = await withNewServer(root, arm, (server, crowd) => measure(server, crowd, cores));
				log(`${labelOf(share, arm)}: ${describe(sample)}`);
				return sample;
			};
		}
	}
	return judge(needs, await interleave(turns, repeats));
}

/** Each turn has its own server and crowd, so that it inherits no backlog, load level or learned capacity. */
async function withNewServer<T>(
	root: string,
	arm: Arm,
	task: (server: SensoctoServer, crowd: Crowd) => Promise<T>,
): Promise<T> {
	const server = await SensoctoServer.start(root, { HOST_SENSOR: "false" });
	let crowd: Crowd | undefined;
	try {
		await switchOff(server.port, arm === "all on" ? [] : BIO_MODULES);
		await overrideLoad(server.port, arm === "neither" ? "normal" : null);
		crowd = await Crowd.open(server.port, CROWD);
		await sleep(WARM_UP_MS);
		return await task(server, crowd);
	} finally {
		crowd?.close();
		await server.stop();
	}
}

/** Returns the CPU usage of the main thread without a limit, in percent of a core. */
async function measureNeed({ pid }: SensoctoServer): Promise<number> {
	await sleep(SETTLE_MS);
	const beforeMs = mainThreadMs(pid);
	await sleep(CALIBRATION_MS);
	return (100 * (mainThreadMs(pid) - beforeMs)) / CALIBRATION_MS;
}

async function measure({ pid, port }: SensoctoServer, crowd: Crowd, cores: number): Promise<Sample> {
	const [report, responseMs] = await whileThrottled(pid, cores, async () => {
		await sleep(SETTLE_MS);
		return Promise.all([crowd.measure(MEASURE_MS), meanResponseMs(port, MEASURE_MS)]);
	});
	return { ...report, responseMs, unstored: await countUnstored(port, crowd.finish()) };
}

async function countUnstored(port: number, sent: number): Promise<number> {
	const end = performance.now() + MAX_STORAGE_MS;
	let stored = 0;
	while (stored < sent && performance.now() < end) {
		await sleep(STORAGE_CHECK_MS);
		const metrics = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
		stored = Number(/^sensocto_history_samples_total (\d+)$/m.exec(metrics)?.[1]);
	}
	if (!(stored <= sent))
		throw new Error(`the server reports ${stored} stored samples, but ${sent} were sent`);
	return sent - stored;
}

/** Sends requests one at a time, each on a new connection. One that is unanswered at the end counts until then. */
async function meanResponseMs(port: number, durationMs: number): Promise<number> {
	const signal = AbortSignal.timeout(durationMs);
	const times: number[] = [];
	while (!signal.aborted) {
		const start = performance.now();
		await new Promise<void>((resolve, reject) => {
			const request = get({ host: "127.0.0.1", port, path: "/health/live", agent: false, signal });
			request.on("response", (response) => response.resume().on("close", resolve));
			request.on("error", (error) => (signal.aborted ? resolve() : reject(error)));
		});
		times.push(performance.now() - start);
		await sleep(REQUEST_INTERVAL_MS);
	}
	return times.reduce((sum, ms) => sum + ms, 0) / times.length;
}

function describe({ high, medium, responseMs }: Sample): string {
	const [focused, background, response] = [high.meanMs, medium.meanMs, responseMs].map(Math.round);
	return `focused ${focused} ms, background ${background} ms, HTTP ${response} ms`;
}

function judge(needs: readonly number[], samples: Readonly<Record<string, readonly Sample[]>>): Result {
	const turns = Object.values(samples).flat();
	const unstored = turns.reduce((sum, turn) => sum + turn.unstored, 0);
	const metrics: Record<string, Metric> = {
		"CPU need": spreadOf(needs, "%"),
		"samples not stored": { value: unstored, unit: "" },
	};
	for (const share of SHARES) {
		const turnsOf = (arm: Arm): readonly Sample[] => samples[labelOf(share, arm)] ?? [];
		const ratio = ratioOf(turnsOf("all on"), turnsOf("monitor alone"), ({ high }) => high.meanMs);
		metrics[`${share} % of the CPU need: focused age, all on / monitor alone`] = ratio;
		for (const arm of ARMS) {
			const label = labelOf(share, arm);
			const of = (read: (sample: Sample) => number, unit = "ms"): Metric =>
				spreadOf(turnsOf(arm).map(read), unit);
			metrics[`${label}: focused age`] = of(({ high }) => high.meanMs);
			metrics[`${label}: focused age p95`] = of(({ high }) => high.p95Ms);
			metrics[`${label}: background age`] = of(({ medium }) => medium.meanMs);
			metrics[`${label}: focused samples`] = of(({ completeness }) => 100 * completeness.high, "%");
			metrics[`${label}: background samples`] = of(({ completeness }) => 100 * completeness.medium, "%");
			metrics[`${label}: HTTP response`] = of(({ responseMs }) => responseMs);
		}
	}
	return {
		metrics,
		notes: [
			"The CPU limit applies to the server's main thread, and not to the database.",
			"Each turn limits a new server for 25 s, and measures the last 20 s. Where the server cannot keep up, its ages grow with the duration.",
		],
	};
}
