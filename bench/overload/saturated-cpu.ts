import { get } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { BIO_MODULES } from "../../apps/server/src/bio/decision-log.ts";
import type { BenchContext, Metric, Result } from "../benchmark.ts";
import type { AgeReport } from "../load/attention/shown-ages.ts";
import { SensoctoServer } from "../sensocto-server.ts";
import { interleave, ratioOf, spreadOf } from "../statistics.ts";
import { Crowd, type CrowdSize } from "./crowd.ts";
import { overrideLoad, switchOff } from "./switches.ts";
import { whileThrottled } from "./throttle.ts";

/** The load. At full rates, it needs about a quarter of an AMD EPYC core, and about half of that for the samples alone. */
export const CROWD: CrowdSize = { sensors: 240, viewers: 120, shown: 12, rateHz: 50 };

/** Shares of a core, in percent. */
const SHARES = [25, 18, 12];

const ARMS = ["all on", "monitor alone", "neither"] as const;
type Arm = (typeof ARMS)[number];

const WARM_UP_MS = 8_000;
const SETTLE_MS = 3_000;

/**
 * A turn covers the longest batch window, 25 s, so that no arm can postpone samples past its end. Without any control,
 * the backlog only grows, so a short turn is enough.
 */
const MEASURE_MS: Readonly<Record<Arm, number>> = {
	"all on": 25_000,
	"monitor alone": 25_000,
	neither: 5_000,
};

/** Between turns, the server runs freely until focused values are this fresh, in ms. */
const RECOVERED_MS = 600;
const RECOVERY_CHECK_MS = 1_200;
const MAX_RECOVERY_CHECKS = 50;

const REQUEST_INTERVAL_MS = 500;

interface Sample extends AgeReport {
	/** Mean time to connect and get an HTTP response, in ms. */
	readonly responseMs: number;
}

const labelOf = (share: number, arm: Arm): string => `${share} % of a core, ${arm}`;

/** Measures a server with too little CPU time: with all modules, with the load monitor alone, and with neither. */
export async function saturatedCpu({ log, repeats, root }: BenchContext): Promise<Result> {
	const server = await SensoctoServer.start(root, { HOST_SENSOR: "false" });
	try {
		const crowd = await Crowd.open(server.port, CROWD);
		try {
			await sleep(WARM_UP_MS);
			const turns: Record<string, () => Promise<Sample>> = {};
			for (const share of SHARES) {
				for (const arm of ARMS) {
					turns[labelOf(share, arm)] = async () => {
						const sample = await measure(server, crowd, share, arm);
						log(`${labelOf(share, arm)}: ${describe(sample)}`);
						return sample;
					};
				}
			}
			return judge(await interleave(turns, repeats));
		} finally {
			crowd.close();
		}
	} finally {
		await server.stop();
	}
}

async function measure(
	{ pid, port }: SensoctoServer,
	crowd: Crowd,
	share: number,
	arm: Arm,
): Promise<Sample> {
	await switchOff(port, arm === "all on" ? [] : BIO_MODULES);
	await overrideLoad(port, arm === "neither" ? "normal" : null);
	await recover(crowd);
	const [ages, responseMs] = await whileThrottled(pid, share / 100, async () => {
		await sleep(SETTLE_MS);
		return Promise.all([crowd.measure(MEASURE_MS[arm]), meanResponseMs(port, MEASURE_MS[arm])]);
	});
	return { ...ages, responseMs };
}

async function recover(crowd: Crowd): Promise<void> {
	for (let check = 0; check < MAX_RECOVERY_CHECKS; check++) {
		const { high } = await crowd.measure(RECOVERY_CHECK_MS);
		if (high.meanMs < RECOVERED_MS) return;
	}
	throw new Error("the server did not catch up after the throttle had ended");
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

function judge(samples: Readonly<Record<string, readonly Sample[]>>): Result {
	const metrics: Record<string, Metric> = {};
	for (const share of SHARES) {
		const turnsOf = (arm: Arm): readonly Sample[] => samples[labelOf(share, arm)] ?? [];
		const ratio = ratioOf(turnsOf("all on"), turnsOf("monitor alone"), ({ high }) => high.meanMs);
		metrics[`${share} % of a core: focused age, all on / monitor alone`] = ratio;
		for (const arm of ARMS) {
			const label = labelOf(share, arm);
			const of = (read: (sample: Sample) => number): Metric => spreadOf(turnsOf(arm).map(read), "ms");
			metrics[`${label}: focused age`] = of(({ high }) => high.meanMs);
			metrics[`${label}: focused age p95`] = of(({ high }) => high.p95Ms);
			metrics[`${label}: background age`] = of(({ medium }) => medium.meanMs);
			metrics[`${label}: HTTP response`] = of(({ responseMs }) => responseMs);
		}
	}
	return {
		metrics,
		notes: [
			"The CPU limit applies to the server's main thread, and not to the database. The load level and the controller's state carry over from turn to turn.",
			"With neither the modules nor the monitor, a turn lasts 8 s instead of 28 s. Where the server cannot keep up, its ages grow with the duration.",
		],
	};
}
