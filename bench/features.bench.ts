import { type BenchContext, type Metric, type Result, Unavailable } from "./benchmark.ts";
import { FILE_JOBS } from "./features/file-jobs.ts";
import { type Job, measureJob, type Turns } from "./features/job.ts";
import { READING_JOBS } from "./features/reading-jobs.ts";
import { Rig } from "./features/rig.ts";
import { SENDING_JOBS } from "./features/sending-jobs.ts";
import { median, ratioOf, significant, spreadOf } from "./statistics.ts";
import { TARGETS } from "./targets.ts";

export const name = "features";
export const description =
	"CPU time of imports, exports, plots, analyses, formulas, backups and clients, through the interfaces that users call, as a ratio to the program that they would otherwise use. The data includes a night of 20 EEG channels at 256 Hz, five minutes of 64 channels at 500 Hz, and a year of 10 signals with one value per minute. Each job also runs at a tenth of its size";

const SEED = Number(process.env.FEATURES_SEED ?? 1);
const SCALE = Number(process.env.FEATURES_SCALE ?? 1);

/** A regular expression for the names of the jobs, or `targets` for the jobs that have a target of their own. */
const ONLY = process.env.FEATURES_ONLY ?? "";

/** The jobs of one size share a server. Backups come first, so that their content does not depend on the selection. */
const JOBS: readonly Job[] = [...FILE_JOBS, ...READING_JOBS, ...SENDING_JOBS];

function isSelected(job: Job): boolean {
	if (ONLY !== "targets") return new RegExp(ONLY).test(job.name);
	return Object.keys(TARGETS[name]!).some((metric) => metric.startsWith(`${job.name}: `));
}

export async function run({ log, peers, repeats, root }: BenchContext): Promise<Result> {
	const jobs = JOBS.filter(isSelected);
	if (jobs.length === 0)
		throw new Error(`FEATURES_ONLY matches none of: ${JOBS.map((job) => job.name).join("; ")}`);
	if (!Number.isInteger(SEED) || !(SCALE > 0))
		throw new Error("FEATURES_SEED must be an integer, and FEATURES_SCALE a positive number");
	const missingPeers = new Set<string>();
	const failures: string[] = [];

	/** Returns the turns of each job. A job that fails has none, so that it does not cost the results of the others. */
	async function measureAll(scale: number, hasPeers: boolean): Promise<Map<Job, Turns>> {
		const results = new Map<Job, Turns>();
		await using rig = await Rig.start(root, SEED, scale);
		for (const job of jobs) {
			const startedAt = performance.now();
			const isCompared = hasPeers && job.peer !== undefined && (peers?.includes(job.peer.name) ?? true);
			try {
				const turns = await measureJob(job, rig, repeats, isCompared);
				results.set(job, turns);
				if (turns.missingPeer !== undefined) missingPeers.add(turns.missingPeer);
				const peer = turns.peerMs.length > 0 ? `, ${job.peer!.name} ${textOf(turns.peerMs)}` : "";
				const seconds = Math.round((performance.now() - startedAt) / 1_000);
				log(`${job.name}, scale ${scale}: ${textOf(turns.ownMs)}${peer} (took ${seconds} s)`);
			} catch (error) {
				if (error instanceof Unavailable) missingPeers.add(`${job.name} (${error.message})`);
				else failures.push(`"${job.name}" failed at the scale ${scale}: ${(error as Error).message}`);
				log(`${job.name}, scale ${scale}: ${(error as Error).message}`);
			}
		}
		return results;
	}

	const small = await measureAll(SCALE / 10, false);
	const large = await measureAll(SCALE, true);
	const metrics: Record<string, Metric> = { "failed jobs": { value: failures.length, unit: "" } };
	for (const [job, turns] of large) Object.assign(metrics, metricsOf(job, turns, small.get(job)));
	return {
		metrics,
		missingPeers: [...missingPeers],
		notes: [
			`The seed is ${SEED}, and the scale is ${SCALE}.`,
			"Sensocto's CPU time is that of the server, its database, and its command or Python client, until the server is idle again. Most peers only read a local file.",
			"Growth is the CPU time relative to that at a tenth of the size.",
			"Set `SCIPY_PYTHON` to a Python that has SciPy, pandas, pyarrow, pyedflib, pyxdf, fitdecode and websockets.",
			...failures,
		],
	};
}

const textOf = (ms: readonly number[]): string => `${ms.map((each) => significant(each, 3)).join(", ")} ms`;

function metricsOf(
	job: Job,
	{ bytesPerSample, ownMs, peerMs }: Turns,
	small: Turns | undefined,
): Result["metrics"] {
	const metrics: Record<string, Metric> = { [`${job.name}: CPU time`]: spreadOf(ownMs, "ms") };
	if (peerMs.length > 0) metrics[`${job.name}: ratio to ${job.peer!.name}`] = ratioOf(ownMs, peerMs, Number);
	if (bytesPerSample.length > 0) metrics[`${job.name}: size`] = spreadOf(bytesPerSample, "B/sample");
	if (small !== undefined)
		metrics[`${job.name}: growth`] = spreadOf([median(ownMs) / median(small.ownMs)], "");
	return metrics;
}
