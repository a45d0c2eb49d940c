import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { BIO_MODULES } from "../apps/server/src/bio/decision-log.ts";
import type { BenchContext, Metric, Result } from "./benchmark.ts";
import type { WatchPlan } from "./load/attention/audience.ts";
import { DeviceProcesses } from "./load/attention/device-processes.ts";
import { LoadChild } from "./load/attention/load-child.ts";
import { type Part, partShares } from "./load/attention/module-share.ts";
import { monitorCost } from "./load/attention/monitor-cost.ts";
import { raisePriority } from "./load/attention/raise-priority.ts";
import { inspectorSettings, profile } from "./load/attention/server-profile.ts";
import { processUsage } from "./process-tree.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { interleave, median, significant } from "./statistics.ts";

export const name = "adaptive-cost";
export const description =
	"1 000 sensors that each send ten numbers per second, and 5 viewers that replay a recorded attention trace. Measures the CPU time of the adaptive modules in a server profile, and of the load monitor in isolation. Also compares the server's CPU time with all modules on and off";

const SENSORS = 1_000;
const VIEWERS = 5;

const SETTLE_MS = 5_000;
const MEASURE_MS = 15_000;
const PROFILE_MS = 10_000;
/** The NoveltyDetector does less work until it has seen 120 samples of a stream. */
const WARM_UP_MS = 125_000;

type Mode = "on" | "off";

async function switchModules(port: number, mode: Mode): Promise<void> {
	for (const module of BIO_MODULES) {
		const response = await fetch(`http://127.0.0.1:${port}/api/admin/modules/${module}`, {
			method: "PUT",
			headers: { "content-type": "application/json" },
			body: JSON.stringify({ mode }),
		});
		if (!response.ok) throw new Error(`${module} ${mode}: ${response.status} ${await response.text()}`);
	}
}

interface Rig {
	server: SensoctoServer;
	audience: LoadChild;
	inspectorPort: number;
}

async function withRig<T>(root: string, use: (rig: Rig) => Promise<T>): Promise<T> {
	const { env, port: inspectorPort } = await inspectorSettings();
	const server = await SensoctoServer.start(root, { RATE_LIMIT: "0", HOST_SENSOR: "false", ...env });
	raisePriority(server.pid);
	let devices: DeviceProcesses | undefined;
	const file = join(root, "bench", "load", "attention", "audience-process.ts");
	const audience = new LoadChild(file, [server.port, "slow", SENSORS, VIEWERS].map(String));
	try {
		devices = await DeviceProcesses.start(server.port, "slow", SENSORS, 1);
		return await use({ server, audience, inspectorPort });
	} finally {
		await audience.stop();
		await devices?.stop();
		await server.stop();
	}
}

/** The server's CPU usage in one mode, broken down by part if the modules were on. */
interface Sample {
	core: number;
	shares: Record<Part, number> | null;
}

async function measureMode(rig: Rig, mode: Mode): Promise<Sample> {
	const { audience, server } = rig;
	await switchModules(server.port, mode);
	// Replay the same part of the trace each time, so that both modes get the same attention.
	const plan: WatchPlan = { behaviour: "attention", fromMs: 60_000, settleMs: SETTLE_MS };
	await audience.request("watch", plan);
	const core = await coreUsed(server, () => sleep(MEASURE_MS));
	const shares = mode === "on" ? await profiled(rig) : null;
	await audience.request("leave");
	return { core, shares };
}

/** Returns the fraction of a core that the server process uses while a callback runs. */
async function coreUsed(server: SensoctoServer, work: () => Promise<unknown>): Promise<number> {
	const [before, startedAt] = [processUsage(server.pid), performance.now()];
	await work();
	return (processUsage(server.pid).cpuUs - before.cpuUs) / 1e3 / (performance.now() - startedAt);
}

/**
 * Returns the fraction of a core used by each part. A profile samples wall-clock time, which includes time when the
 * process was descheduled, so its shares are scaled to the CPU time used during profiling.
 */
async function profiled({ inspectorPort, server }: Rig): Promise<Record<Part, number>> {
	let shares: Record<Part, number> | undefined;
	const core = await coreUsed(server, async () => {
		shares = partShares(await profile(inspectorPort, PROFILE_MS));
	});
	const { idle, ...busy } = shares!;
	const scale = core / Object.values(busy).reduce((sum, share) => sum + share, 0);
	const scaled = Object.entries(busy).map(([part, share]) => [part, share * scale]);
	return { idle, ...Object.fromEntries(scaled) };
}

export async function run({ log, repeats, root }: BenchContext): Promise<Result> {
	const monitors: number[] = [];
	for (let turn = 0; turn < repeats; turn++) monitors.push(await monitorCost(SENSORS));
	return withRig(root, async (rig) => {
		await sleep(WARM_UP_MS);
		const measure = async (mode: Mode): Promise<Sample> => {
			const sample = await measureMode(rig, mode);
			const part = sample.shares === null ? "" : `, modules ${percent(sample.shares.modules)} %`;
			log(`modules ${mode}: ${percent(sample.core)} % of a core${part}`);
			return sample;
		};
		const samples = await interleave<Mode, Sample>(
			{ on: () => measure("on"), off: () => measure("off") },
			repeats,
		);
		return judge(samples, median(monitors));
	});
}

function judge({ off, on }: Record<Mode, readonly Sample[]>, monitor: number): Result {
	const differences = on.map(({ core }, turn) => core - off[turn]!.core);
	const parts = (part: Part): number[] => on.flatMap(({ shares }) => (shares === null ? [] : [shares[part]]));
	const modules = median(parts("modules"));
	const core = (value: number): Metric => ({ value: percent(value), unit: "% of a core" });
	return {
		metrics: {
			"modules, by profile": core(modules),
			"load monitor, by profile": core(median(parts("monitor"))),
			"load monitor in isolation": core(monitor),
			"garbage collection, whole server": core(median(parts("garbage collection"))),
			"rest of the server": core(median(parts("rest"))),
			"server, modules on": core(median(on.map((sample) => sample.core))),
			"server, modules off": core(median(off.map((sample) => sample.core))),
			"difference, on minus off": core(median(differences)),
		},
		notes: [
			`The target applies to the profile (${spread(parts("modules"))} %): the modules' functions and their callees, excluding garbage collection.`,
			`The difference between on and off was ${spread(differences)} % of a core, which is similar in size to the machine's background load.`,
		],
	};
}

const percent = (share: number): number => significant(100 * share, 3);

const spread = (values: readonly number[]): string =>
	`${percent(Math.min(...values))} to ${percent(Math.max(...values))}`;
