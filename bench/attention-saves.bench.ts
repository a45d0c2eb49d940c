import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { BenchContext, Metric, Result } from "./benchmark.ts";
import { NORMAL_LOAD } from "./comparison.ts";
import type { AudienceReport, WatchPlan } from "./load/attention/audience.ts";
import type { DeviceReport } from "./load/attention/device-crowd.ts";
import { DeviceProcesses } from "./load/attention/device-processes.ts";
import { LoadChild } from "./load/attention/load-child.ts";
import { raisePriority } from "./load/attention/raise-priority.ts";
import { unpacedDevices } from "./load/attention/unpaced-devices.ts";
import type { Behaviour } from "./load/attention/watcher.ts";
import { GENERATOR_BUSY_SHARE } from "./load/load-generator.ts";
import { cpuUsedUs, isDatabase, treeUsage } from "./process-tree.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { interleave, median, significant, spreadOf } from "./statistics.ts";

export const name = "attention-saves";
export const description =
	"1 000 sensors (50 ECGs at 100 Hz, 950 numbers at 10 Hz) and 20 viewers that replay a recorded attention trace. The baseline (“everything”) is the same server with every viewer watching every sensor closely. The load level is fixed at normal. Measures traffic, the CPU time of server and database, and the freshness of watched values. A second case has 200 devices that ignore `backpressure_config`, with and without a viewer";

const SENSORS = 1_000;
const VIEWERS = 20;
const DEVICE_PROCESSES = 2;

/** Time for subscriptions to take effect and for the JIT compiler to adapt to the new workload, in ms. */
const SETTLE_MS = 12_000;
const WARM_MS = 20_000;
const MEASURE_MS = 15_000;
/** Maximum number of attempts to get a measurement in which devices dropped no samples. */
const MAX_ATTEMPTS = 3;
/** Each repeat replays a different part of the trace. Both viewer behaviours get the same part. */
const FIRST_PART_MS = 30_000;
const NEXT_PART_MS = 45_000;

/** Result of one measurement. */
interface Sample {
	bytesPerSecond: number;
	fromDevices: number;
	samplesToViewers: number;
	listToViewers: number;
	core: number;
	databaseCore: number;
	freshness: number;
	p95High: number;
	p95Medium: number;
	samplesPerSecond: number;
	/** Number of samples that devices dropped because the server reported high load. */
	dropped: number;
	/** Fraction of a core used by the busiest load process. */
	generator: number;
}

interface Rig {
	server: SensoctoServer;
	devices: DeviceProcesses;
	audience: LoadChild;
}

async function withRig<T>(root: string, use: (rig: Rig) => Promise<T>): Promise<T> {
	const server = await SensoctoServer.start(root, { ...NORMAL_LOAD, RATE_LIMIT: "0", HOST_SENSOR: "false" });
	raisePriority(server.pid);
	let devices: DeviceProcesses | undefined;
	const file = join(root, "bench", "load", "attention", "audience-process.ts");
	const audience = new LoadChild(file, [server.port, "mixed", SENSORS, VIEWERS].map(String));
	try {
		devices = await DeviceProcesses.start(server.port, "mixed", SENSORS, DEVICE_PROCESSES);
		return await use({ server, devices, audience });
	} finally {
		await audience.stop();
		await devices?.stop();
		await server.stop();
	}
}

async function watched(rig: Rig, behaviour: Behaviour, fromMs: number): Promise<Sample> {
	const { audience } = rig;
	const plan: WatchPlan = { behaviour, fromMs, settleMs: SETTLE_MS };
	await audience.request("watch", plan);
	try {
		let sample = await measured(rig);
		for (let attempt = 1; attempt < MAX_ATTEMPTS && sample.dropped > 0; attempt++)
			sample = await measured(rig);
		return sample;
	} finally {
		await audience.request("leave");
	}
}

/** Warms up the server's JIT compiler for a viewer behaviour. */
async function warm({ audience }: Rig, behaviour: Behaviour): Promise<void> {
	await audience.request("watch", { behaviour, fromMs: 0, settleMs: WARM_MS } satisfies WatchPlan);
	await audience.request("leave");
}

async function measured(rig: Rig): Promise<Sample> {
	const { audience, devices, server } = rig;
	const [before, reportsBefore, startedAt] = [
		treeUsage(server.pid),
		await devices.reports(),
		performance.now(),
	];
	const seen = await audience.request<AudienceReport>("measure", MEASURE_MS);
	const [after, reportsAfter] = [treeUsage(server.pid), await devices.reports()];
	const seconds = (performance.now() - startedAt) / 1_000;
	const perSecond = (amount: number): number => amount / seconds;
	const sent = (key: "bytes" | "samples" | "dropped"): number =>
		sum(reportsAfter, key) - sum(reportsBefore, key);
	const generators = reportsAfter.map(({ cpuUs }, k) => cpuUs - reportsBefore[k]!.cpuUs);
	return {
		bytesPerSecond: perSecond(sent("bytes") + seen.bytes),
		fromDevices: perSecond(sent("bytes")),
		samplesToViewers: perSecond(seen.sampleBytes),
		listToViewers: perSecond(seen.directoryBytes),
		core: perSecond(cpuUsedUs(before, after)) / 1e6,
		databaseCore: perSecond(cpuUsedUs(before, after.filter(isDatabase))) / 1e6,
		freshness: seen.freshness,
		p95High: seen.high.p95Ms,
		p95Medium: seen.medium.p95Ms,
		samplesPerSecond: perSecond(sent("samples")),
		dropped: sent("dropped"),
		generator: perSecond(Math.max(seen.cpuUs, ...generators)) / 1e6,
	};
}

/**
 * Returns the fraction of a core that the server and its database use without viewers. Attention cannot reduce this
 * baseline.
 */
async function unwatched(rig: Rig): Promise<number> {
	const [before, startedAt] = [treeUsage(rig.server.pid), performance.now()];
	await sleep(MEASURE_MS);
	return cpuUsedUs(before, treeUsage(rig.server.pid)) / (performance.now() - startedAt) / 1_000;
}

const sum = (reports: readonly DeviceReport[], key: "bytes" | "samples" | "dropped"): number =>
	reports.reduce((total, report) => total + report[key], 0);

export async function run(context: BenchContext): Promise<Result> {
	const unpaced = await unpacedDevices(context);
	const result = await pacedDevices(context);
	return { ...result, metrics: { ...result.metrics, ...unpaced } };
}

function pacedDevices({ log, repeats, root }: BenchContext): Promise<Result> {
	return withRig(root, async (rig) => {
		const turns: Record<Behaviour, number> = { attention: 0, everything: 0 };
		const measure = async (behaviour: Behaviour): Promise<Sample> => {
			const sample = await watched(rig, behaviour, FIRST_PART_MS + NEXT_PART_MS * turns[behaviour]++);
			const { bytesPerSecond, core, dropped, freshness } = sample;
			const left = dropped > 0 ? `, ${dropped} samples dropped` : "";
			log(
				`${behaviour}: ${significant(bytesPerSecond / 1e6, 3)} MB/s, ${significant(core, 3)} of a core, freshness ${significant(freshness)}${left}`,
			);
			return sample;
		};
		for (const behaviour of ["attention", "everything"] as const) await warm(rig, behaviour);
		await sleep(SETTLE_MS);
		const idleCore = await unwatched(rig);
		log(`no viewers: ${significant(idleCore, 3)} of a core`);
		const samples = await interleave<Behaviour, Sample>(
			{ attention: () => measure("attention"), everything: () => measure("everything") },
			repeats,
		);
		return judge(samples, idleCore);
	});
}

function judge({ attention, everything }: Record<Behaviour, readonly Sample[]>, idleCore: number): Result {
	const saved = (key: "bytesPerSecond" | "core"): Metric =>
		spreadOf(
			attention.map((sample, turn) => 100 * (1 - sample[key] / everything[turn]![key])),
			"%",
		);
	const lost = median(attention.map(({ freshness }, turn) => everything[turn]!.freshness - freshness));
	const [bytesSaved, cpuSaved] = [saved("bytesPerSecond"), saved("core")];
	const all = [...attention, ...everything];
	const busiest = Math.max(...all.map(({ generator }) => generator));
	const dropped = all.filter((sample) => sample.dropped > 0).length;
	return {
		metrics: {
			"bytes saved": bytesSaved,
			"CPU time saved": cpuSaved,
			"freshness lost": { value: significant(lost, 2), unit: "" },
			"no viewers: server": { value: significant(idleCore, 3), unit: "of a core" },
			...metrics("attention", attention),
			...metrics("everything", everything),
		},
		notes: [
			"Traffic includes frame headers. Viewers receive binary frames in both runs. The directory is the list of all sensors.",
			"Freshness is measured at every fourth viewer, starting 1 s after the viewer begins to watch a value.",
			...(dropped > 0
				? [
						`In ${dropped} of ${all.length} runs the server was busy at times and had devices leave samples out.`,
					]
				: []),
			...(busiest > GENERATOR_BUSY_SHARE
				? [`A load process used ${significant(busiest, 2)} of a core.`]
				: []),
		],
	};
}

function metrics(label: Behaviour, samples: readonly Sample[]): Record<string, Metric> {
	const of = (key: keyof Sample): number => median(samples.map((sample) => sample[key]));
	const bytes = (key: keyof Sample): Metric => ({ value: significant(of(key) / 1e3, 3), unit: "kB/s" });
	const plain = (key: keyof Sample, unit: string): Metric => ({ value: significant(of(key), 3), unit });
	return {
		[`${label}: from devices`]: bytes("fromDevices"),
		[`${label}: samples to viewers`]: bytes("samplesToViewers"),
		[`${label}: directory to viewers`]: bytes("listToViewers"),
		[`${label}: server`]: plain("core", "of a core"),
		[`${label}: database`]: plain("databaseCore", "of a core"),
		[`${label}: freshness`]: { value: significant(of("freshness")), unit: "" },
		[`${label}: age p95 high`]: plain("p95High", "ms"),
		[`${label}: age p95 medium`]: plain("p95Medium", "ms"),
		[`${label}: samples`]: plain("samplesPerSecond", "/s"),
	};
}
