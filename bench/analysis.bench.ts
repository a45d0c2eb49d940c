import { execFile } from "node:child_process";
import { mkdtempSync, openAsBlob, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import type { BenchContext, Result } from "./benchmark.ts";
import { writeEdf } from "./edf-file.ts";
import { ECG_HZ, ecgSignal } from "./load/ecg-signal.ts";
import { LiveProbe } from "./load/live-probe.ts";
import { cpuUsedUs, processUsage, treeUsage } from "./process-tree.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { median, ratioOf, significant } from "./statistics.ts";

export const name = "analysis";
export const description =
	"Imports 24 hours of simulated ECG at 250 Hz, then requests its heart rate variability: the server reads the stored samples, detects and corrects the beats, and computes all measures. NeuroKit2 does the same with the samples in memory";

const HOURS = 24;
const POLL_MS = 50;

interface Analysed {
	readonly seconds: number;
	readonly cpuSeconds: number;
	readonly rmssd: number;
}

export async function run({ log, peers, repeats, root }: BenchContext): Promise<Result> {
	const folder = mkdtempSync(path.join(tmpdir(), "sensocto-bench-files-"));
	const server = await SensoctoServer.start(root);
	try {
		// Generating the signal is slow, so one hour is repeated.
		const hour = Int16Array.from(ecgSignal(3_600 * ECG_HZ), (mv) => Math.round(mv * 1_000));
		const file = path.join(folder, "day.edf");
		writeEdf(file, {
			labels: ["ECG"],
			day: "01",
			rateHz: ECG_HZ,
			maxMicrovolts: 32_767,
			seconds: HOURS * 3_600,
			records: Buffer.from(hour.buffer),
		});
		const importSeconds = await importFile(server, file);
		const runs: Awaited<ReturnType<typeof analyse>>[] = [];
		const peerRuns: Analysed[] = [];
		const missing =
			peers?.includes("NeuroKit2") === false ? "NeuroKit2 was not selected" : await checkNeurokit();
		const isCompared = missing === undefined;
		for (let turn = 0; turn < repeats; turn++) {
			runs.push(await analyse(server));
			if (isCompared) peerRuns.push(await neurokit(file));
			log(JSON.stringify([runs.at(-1), peerRuns.at(-1)]));
		}
		const of = (metric: keyof (typeof runs)[number]) => median(runs.map((each) => each[metric]));
		const ofPeer = (metric: keyof Analysed) => median(peerRuns.map((each) => each[metric]));
		if (isCompared && Math.abs(ofPeer("rmssd") / of("rmssd") - 1) > 0.05)
			throw new Error(`RMSSD is ${of("rmssd")} ms, but ${ofPeer("rmssd")} ms in NeuroKit2`);
		const ratio = isCompared ? ratioOf(peerRuns, runs, ({ seconds }) => seconds) : undefined;
		// The median would hide the growth in the first run.
		const megabytes = Math.max(...runs.map((each) => each.megabytes));
		const metric = (value: number, unit: string) => ({ value: significant(value, 3), unit });
		return {
			metrics: {
				time: metric(of("seconds"), "s"),
				"CPU time": metric(of("cpuSeconds"), "s"),
				memory: metric(megabytes, "MB"),
				"longest block": metric(of("blockMs"), "ms"),
				"import with beat detection": metric(importSeconds, "s"),
				...(ratio && {
					NeuroKit2: metric(ofPeer("seconds"), "s"),
					"NeuroKit2, CPU time": metric(ofPeer("cpuSeconds"), "s"),
					"ratio to NeuroKit2": ratio,
				}),
			},
			missingPeers: isCompared ? [] : [missing],
			notes: [
				"Memory is the peak growth of the server process, excluding PostgreSQL. CPU time includes PostgreSQL.",
				"The longest block is the slowest response to a health check, which waits for the same event loop as live viewers.",
				"Set `NEUROKIT_PYTHON` to a Python that has NeuroKit2. Its time excludes loading the library and the file.",
			],
		};
	} finally {
		await server.stop();
		rmSync(folder, { recursive: true, force: true });
	}
}

/** Returns the duration of the import in s. */
async function importFile({ port }: SensoctoServer, file: string): Promise<number> {
	const url = `http://127.0.0.1:${port}/api/imports`;
	const stateOf = async (response: Response) =>
		((await response.json()) as { import: { id: string; state: string } }).import;
	const startedAt = performance.now();
	const body = await openAsBlob(file);
	let latest = await stateOf(await fetch(`${url}?name=day.edf&sensor=day&wait=0`, { method: "POST", body }));
	while (latest.state === "waiting" || latest.state === "running") {
		await sleep(POLL_MS);
		latest = await stateOf(await fetch(`${url}/${latest.id}`));
	}
	if (latest.state !== "done") throw new Error(`the import ${latest.state}`);
	return (performance.now() - startedAt) / 1_000;
}

async function analyse({
	pid,
	port,
}: SensoctoServer): Promise<Analysed & { megabytes: number; blockMs: number }> {
	const probe = await LiveProbe.start(port);
	const [before, { rssBytes }] = [treeUsage(pid), processUsage(pid)];
	let peakBytes = rssBytes;
	const watch = setInterval(() => {
		peakBytes = Math.max(peakBytes, processUsage(pid).rssBytes);
	}, POLL_MS);
	const startedAt = performance.now();
	const text = await fetch(`http://127.0.0.1:${port}/api/sensors/day/analysis/hrv`).then(
		(response) => response.text(),
		String,
	);
	const seconds = (performance.now() - startedAt) / 1_000;
	clearInterval(watch);
	const blockMs = await probe.stop();
	const { duration_s, hrv } = JSON.parse(text) as { duration_s: number; hrv: { rmssd: number } | null };
	if (!hrv || duration_s < 0.99 * HOURS * 3_600)
		throw new Error(`incomplete analysis: ${text.slice(0, 500)}`);
	const cpuSeconds = cpuUsedUs(before, treeUsage(pid)) / 1e6;
	return { seconds, cpuSeconds, rmssd: hrv.rmssd, megabytes: (peakBytes - rssBytes) / 1e6, blockMs };
}

const python = (...args: string[]) => promisify(execFile)(process.env.NEUROKIT_PYTHON ?? "python3", args);

/** Returns the reason why NeuroKit2 is not available, if any. */
const checkNeurokit = (): Promise<string | undefined> =>
	python("-c", "import neurokit2").then(
		() => undefined,
		() => "NeuroKit2 is not installed",
	);

async function neurokit(file: string): Promise<Analysed> {
	return JSON.parse(
		(await python(path.join(import.meta.dirname, "peers", "neurokit-hrv.py"), file, String(ECG_HZ))).stdout,
	);
}
