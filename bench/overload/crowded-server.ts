import { get } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { MINUTE_MS } from "@sensocto/protocol";
import { BIO_MODULES } from "../../apps/server/src/bio/decision-log.ts";
import { Unavailable } from "../benchmark.ts";
import { SensoctoServer } from "../sensocto-server.ts";
import { Crowd, type CrowdReport, type Mix } from "./crowd.ts";
import { overrideLoad, switchOff } from "./switches.ts";
import { type Limit, USED_MS } from "./throttle.ts";

/** The cost of an ECG rises for a minute, until its variability, its breathing estimate and its ring's eviction have started. */
const WARM_UP = { minMs: MINUTE_MS, checkMs: 2_000, maxChecks: 30, focusedMs: 300 } as const;

/** Covers the longest batch window three times. */
const CALIBRATION_MS = 15_000;

const REQUEST_INTERVAL_MS = 500;

/** What the clients experience during one measurement. */
export interface Sample extends CrowdReport {
	/** Mean time to connect and get an HTTP response, in ms. */
	readonly responseMs: number;
}

/** The shares of a core that a mix needs, without a limit and with the modules off. */
export type Need = Readonly<Record<Limit["threads"], number>>;

/** Runs a task on a new server and crowd, so that it inherits no backlog, load level or learned capacity. */
export async function withCrowdedServer<T>(
	checkout: string,
	mix: Mix,
	task: (server: SensoctoServer, crowd: Crowd, need: Need) => Promise<T>,
): Promise<T> {
	const server = await SensoctoServer.start(
		checkout,
		{ HOST_SENSOR: "false" },
		{ readyPath: "/health/serving" },
	);
	let crowd: Crowd | undefined;
	try {
		// The joins and the warm-up must not count as load.
		await switchOff(server.port, BIO_MODULES);
		await overrideLoad(server.port, "normal");
		crowd = await Crowd.open(server.port, mix);
		await warmUp(crowd);
		const need = await measureNeed(server.pid);
		await Promise.all([switchOff(server.port, []), overrideLoad(server.port, null)]);
		return await task(server, crowd, need);
	} finally {
		crowd?.close();
		await server.stop();
	}
}

/** Waits until the server has caught up with a new crowd. */
async function warmUp(crowd: Crowd): Promise<void> {
	await sleep(WARM_UP.minMs);
	for (let check = 0; check < WARM_UP.maxChecks; check++) {
		const { high } = await crowd.measure(WARM_UP.checkMs);
		if (high.meanMs < WARM_UP.focusedMs) return;
	}
	throw new Unavailable("the machine is too slow or too busy for the load, even without a limit");
}

async function measureNeed(pid: number): Promise<Need> {
	const before = { main: USED_MS.main(pid), all: USED_MS.all(pid) };
	await sleep(CALIBRATION_MS);
	return {
		main: (USED_MS.main(pid) - before.main) / CALIBRATION_MS,
		all: (USED_MS.all(pid) - before.all) / CALIBRATION_MS,
	};
}

export async function takeSample(
	{ port }: SensoctoServer,
	crowd: Crowd,
	durationMs: number,
): Promise<Sample> {
	const [report, responseMs] = await Promise.all([
		crowd.measure(durationMs),
		meanResponseMs(port, durationMs),
	]);
	return { ...report, responseMs };
}

export function describeSample({ high, medium, paused, responseMs }: Sample): string {
	const [focused, visible, response] = [high.meanMs, medium.meanMs, responseMs].map(Math.round);
	return `focused ${focused} ms, visible ${visible} ms, HTTP ${response} ms, ${paused} paused`;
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
