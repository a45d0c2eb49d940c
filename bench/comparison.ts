import type { BenchContext, Metric, Result } from "./benchmark.ts";
import { Unavailable } from "./benchmark.ts";
import { GENERATOR_BUSY_SHARE, LoadGenerator, type LoadReport, type Pace } from "./load/load-generator.ts";
import { type Crowd, sensocto } from "./load/subjects.ts";
import type { PeerStarter, Subject } from "./peers/peer.ts";
import { RELEASES, releaseDirectory } from "./peers/releases.ts";
import { cpuUsedUs, isDatabase, type ProcessUsage, treeUsage } from "./process-tree.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { interleave, median, ratioOf, significant } from "./statistics.ts";

/** A workload, and the peers whose CPU time per delivery is compared with Sensocto's. */
export interface Comparison {
	crowd: Crowd;
	pace: Pace;
	peers: readonly { start: PeerStarter; name: string }[];
	/** Whether every message must reach every viewer. */
	allDelivered?: boolean;
	/**
	 * The highest median delay of a valid turn, in ms. On a busy machine, Sensocto widens its windows, and so does less
	 * work per delivery than the workload describes.
	 */
	maxMedianMs?: number;
	/** Further settings of Sensocto. */
	settings?: Readonly<Record<string, string>>;
}

/** Time that each server runs under load before measuring, so that it is as warm as a long-running server. */
const WARM_UP_MS = 3_000;

export const OURS = "Sensocto";

interface Sample extends LoadReport {
	/** CPU time of the server's process tree per delivery, in µs. */
	usPerDelivery: number;
	core: number;
	/** The database's share of `core`. */
	databaseCore: number;
}

async function startSensocto(
	name: string,
	root: string,
	settings?: Comparison["settings"],
): Promise<Subject> {
	const env = { RATE_LIMIT: "0", HOST_SENSOR: "false", ...settings };
	const server = await SensoctoServer.start(root, env);
	const { pid, port } = server;
	return { name, version: "", pid, port, plan: sensocto, stop: () => server.stop() };
}

/** The joins at the start of a turn overload the server, which would then widen its windows for about 20 s. */
export const NORMAL_LOAD = { LOAD_OVERRIDE: "normal" } as const;

/** The previous releases as peers, with {@link NORMAL_LOAD}. */
export const RELEASE_PEERS: Comparison["peers"] = Object.entries(RELEASES).map(([name, commit]) => ({
	name,
	start: async () => startSensocto(name, await releaseDirectory(commit), NORMAL_LOAD),
}));

async function measure(
	generator: LoadGenerator,
	subject: Subject,
	{ crowd, pace }: Comparison,
): Promise<Sample> {
	let before: ProcessUsage[] = [];
	let after: ProcessUsage[] = [];
	const report = await generator.run(subject.plan(crowd, subject.port), subject.port, pace, {
		measuring: () => {
			before = treeUsage(subject.pid);
		},
		measured: () => {
			after = treeUsage(subject.pid);
		},
	});
	const cpuUs = cpuUsedUs(before, after);
	return {
		...report,
		usPerDelivery: cpuUs / report.received,
		core: cpuUs / (1e6 * report.seconds),
		databaseCore: cpuUsedUs(before, after.filter(isDatabase)) / (1e6 * report.seconds),
	};
}

/** Starts Sensocto and the selected peers that are available. Appends each other peer to `missing`, with the reason. */
export async function startAll(
	{ peers: chosen, root }: BenchContext,
	comparison: Pick<Comparison, "peers" | "settings">,
	missing: string[],
): Promise<Subject[]> {
	const subjects = [await startSensocto(OURS, root, comparison.settings)];
	for (const { name, start } of comparison.peers) {
		try {
			if (chosen?.includes(name) ?? true) subjects.push(await start(root));
			else missing.push(`${name} (not selected)`);
		} catch (error) {
			if (!(error instanceof Unavailable)) throw error;
			missing.push(`${name} (${error.message})`);
		}
	}
	return subjects;
}

/** Runs a workload against Sensocto and its peers in alternation, and compares their CPU time per delivery. */
export async function compare(context: BenchContext, comparison: Comparison): Promise<Result> {
	const { log, repeats, root } = context;
	const missingPeers: string[] = [];
	const subjects: Subject[] = [];
	const generator = LoadGenerator.build(root);
	try {
		subjects.push(...(await startAll(context, comparison, missingPeers)));
		const warmUp = { ...comparison.pace, warmMs: 0, measureMs: WARM_UP_MS };
		for (const subject of subjects) await measure(generator, subject, { ...comparison, pace: warmUp });
		const runs = subjects.map((subject) => [
			subject.name,
			async () => {
				const sample = await measure(generator, subject, comparison);
				if (sample.received === 0) throw new Error(`${subject.name} delivered nothing`);
				log(line(subject.name, sample));
				return sample;
			},
		]);
		const { maxMedianMs = Number.POSITIVE_INFINITY } = comparison;
		const isValid = (name: string, { p50 }: Sample): boolean => {
			const isWidened = (name === OURS || name in RELEASES) && p50 > maxMedianMs;
			if (isWidened) log(`The turn is rejected, because ${name} has widened its windows.`);
			return !isWidened;
		};
		const samples = await interleave(
			Object.fromEntries(runs) as Record<string, () => Promise<Sample>>,
			repeats,
			isValid,
		);
		const result = summarise(comparison, subjects, samples);
		const notes = [
			...(generator.fallbackReason === null ? [] : [generator.fallbackReason]),
			...(result.notes ?? []),
		];
		return { ...result, notes, missingPeers };
	} finally {
		for (const subject of subjects) await subject.stop();
		generator.remove();
	}
}

function line(name: string, { core, cpu, p50, p99, received, seconds, usPerDelivery }: Sample): string {
	const rate = Math.round(received / seconds);
	const own = `generator ${significant(cpu, 2)} of a core`;
	return `${name}: ${significant(usPerDelivery, 3)} µs per delivery, ${significant(core, 2)} of a core, ${rate}/s, p50 ${p50} ms, p99 ${p99} ms, ${own}`;
}

function summarise(
	{ allDelivered, crowd }: Comparison,
	subjects: readonly Subject[],
	samples: Readonly<Record<string, readonly Sample[]>>,
): Result {
	const of = (name: string, key: keyof Sample): number => median(samples[name]!.map((sample) => sample[key]));
	const metrics: Record<string, Metric> = {};
	const notes: string[] = [];
	for (const { name, version } of subjects) {
		metrics[name] = { value: significant(of(name, "usPerDelivery"), 3), unit: "µs/delivery" };
		metrics[`${name} deliveries`] = {
			value: significant(of(name, "received") / of(name, "seconds"), 3),
			unit: "/s",
		};
		metrics[`${name} p50`] = { value: of(name, "p50"), unit: "ms" };
		metrics[`${name} p99`] = { value: of(name, "p99"), unit: "ms" };
		const busiest = Math.max(...samples[name]!.map((sample) => sample.cpu));
		if (busiest > GENERATOR_BUSY_SHARE)
			notes.push(`${name}: the load generator used ${significant(busiest, 2)} of a core.`);
		if (version !== "") notes.push(`${name} ${version}.`);
		if (name !== OURS)
			metrics[`ratio to ${name}`] = ratioOf(samples[name]!, samples[OURS]!, (sample) => sample.usPerDelivery);
	}
	metrics[`${OURS} core`] = { value: significant(of(OURS, "core"), 3), unit: "of a core" };
	metrics[`${OURS} database`] = { value: significant(of(OURS, "databaseCore"), 3), unit: "of a core" };
	const lost = Math.max(
		...samples[OURS]!.map(({ allReceived, allSent }) => allSent * crowd.viewers - allReceived),
	);
	if (allDelivered) metrics[`${OURS} undelivered`] = { value: lost, unit: "" };
	return { metrics, notes };
}
