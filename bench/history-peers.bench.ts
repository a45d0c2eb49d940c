import { setTimeout as sleep } from "node:timers/promises";
import { HOUR_MS } from "@sensocto/protocol";
import { type BenchContext, type Metric, type Result, Unavailable } from "./benchmark.ts";
import { LEAD_INTERVAL_MS, readLeads } from "./mit-bih.ts";
import { RELEASES, releaseDirectory } from "./peers/releases.ts";
import {
	type LeadRange,
	type Store,
	startInfluxDb,
	startSensoctoStore,
	startVictoriaMetrics,
} from "./peers/stores.ts";
import { cpuUsedUs, treeUsage } from "./process-tree.ts";
import { median, ratioOf, significant } from "./statistics.ts";

export const name = "history-peers";
export const description =
	"Sends MIT-BIH leads, played at 250 Hz, as line protocol in requests of 5 000 lines to Sensocto, its two previous releases, InfluxDB and VictoriaMetrics. Compares the CPU time of writing, the size on disk, and the time to read 40 minutes as 1 000 points and as all samples";

const LINES_PER_REQUEST = 5_000;
const LEADS_PER_TURN = 2;
/** Time for a store to write its buffers, in ms. It counts towards the CPU time. */
const FLUSH_MS = 3_000;
const READ_MS = 2_400_000;
const INTERVALS = 500;
/** Maximum time for Sensocto to summarise the written hours, in ms. */
const SUMMARY_MS = 300_000;

const PEERS: Record<string, (root: string) => Promise<Store>> = {
	InfluxDB: startInfluxDb,
	VictoriaMetrics: startVictoriaMetrics,
};
for (const [release, commit] of Object.entries(RELEASES))
	PEERS[release] = async () => startSensoctoStore(await releaseDirectory(commit), release);

/** The results of one store. The lists have one value per turn. */
interface Measured {
	readonly store: Store;
	readonly emptyBytes: number;
	readonly writing: number[];
	readonly overview: number[];
	readonly export: number[];
}

export async function run({ log, peers, repeats, root }: BenchContext): Promise<Result> {
	// The first turn warms the servers up.
	const leads = readLeads(root, LEADS_PER_TURN * (repeats + 1));
	const from = (Math.floor(Date.now() / HOUR_MS) - 3) * HOUR_MS;
	const stores = [await startSensoctoStore(root)];
	const missingPeers: string[] = [];
	try {
		for (const [peer, start] of Object.entries(PEERS)) {
			if (peers?.includes(peer) === false) continue;
			try {
				stores.push(await start(root));
			} catch (error) {
				if (!(error instanceof Unavailable)) throw error;
				missingPeers.push(`${peer} (${error.message})`);
			}
		}
		const all: Measured[] = stores.map((store) => ({
			store,
			emptyBytes: store.bytes(),
			writing: [],
			overview: [],
			export: [],
		}));
		for (let turn = 0; turn <= repeats; turn++) {
			const first = turn * LEADS_PER_TURN;
			const own = leads.slice(first, first + LEADS_PER_TURN);
			const bodies = own.flatMap((lead, index) => linesOf(lead, `p${first + index}`, from));
			for (const { store, writing } of all) {
				const cpuUs = (await write(store, bodies)) / countSamples(own);
				log(`${store.name}: ${significant(cpuUs, 3)} µs per sample`);
				if (turn > 0) writing.push(cpuUs);
			}
		}
		for (const store of stores)
			if (store === stores[0] || store.name in RELEASES) await waitForSummaries(store, leads.length);
		for (let turn = 0; turn <= repeats; turn++)
			for (const each of all) {
				const range: LeadRange = { person: `p${turn}`, from, to: from + READ_MS };
				const overview = await read(each.store, each.store.overview(range, INTERVALS), 2 * INTERVALS);
				const exported = await read(each.store, each.store.samples(range), READ_MS / LEAD_INTERVAL_MS);
				if (turn === 0) continue;
				each.overview.push(overview);
				each.export.push(exported);
			}
		return { ...summarise(all, countSamples(leads)), missingPeers };
	} finally {
		for (const store of stores) await store.stop();
	}
}

const countSamples = (leads: readonly Float64Array[]): number =>
	leads.reduce((sum, { length }) => sum + length, 0);

function linesOf(lead: Float64Array, person: string, from: number): Buffer<ArrayBuffer>[] {
	const lines = Array.from(
		lead,
		(value, index) => `chest,person=${person} lead=${value} ${from + index * LEAD_INTERVAL_MS}\n`,
	);
	const bodies: Buffer<ArrayBuffer>[] = [];
	for (let at = 0; at < lines.length; at += LINES_PER_REQUEST)
		bodies.push(Buffer.from(lines.slice(at, at + LINES_PER_REQUEST).join("")));
	return bodies;
}

/** Returns the CPU time of all the store's processes, in µs. */
async function write(store: Store, bodies: readonly Buffer<ArrayBuffer>[]): Promise<number> {
	const before = treeUsage(store.pid);
	for (const body of bodies) {
		const response = await fetch(`${store.url}/write?db=test&precision=ms`, { method: "POST", body });
		if (response.status !== 204)
			throw new Error(`${store.name}: ${response.status} ${await response.text()}`);
	}
	await store.flush?.();
	await sleep(FLUSH_MS);
	return cpuUsedUs(before, treeUsage(store.pid));
}

async function waitForSummaries({ url }: Store, hours: number): Promise<void> {
	for (const deadline = performance.now() + SUMMARY_MS; performance.now() < deadline; await sleep(1_000)) {
		const metrics = await (await fetch(`${url}/metrics`)).text();
		const value = (metric: string): number =>
			Number(new RegExp(`^${metric}\\S* (\\d+)`, "m").exec(metrics)?.[1]);
		if (value("sensocto_history_upkeep_total") >= hours && value("sensocto_history_upkeep_backlog") === 0)
			return;
	}
	throw new Error("Sensocto has not summarised the written hours");
}

/** Returns the duration of a request in ms. @throws Error if the response is too short for its points */
async function read(store: Store, path: string, points: number): Promise<number> {
	const startedAt = performance.now();
	const response = await fetch(store.url + path, {
		headers: { accept: "text/csv", "accept-encoding": "identity" },
	});
	const body = Buffer.from(await response.arrayBuffer());
	const tookMs = performance.now() - startedAt;
	if (!response.ok || body.length < 8 * points) throw new Error(`${store.name}: ${body.subarray(0, 300)}`);
	return tookMs;
}

function summarise(all: readonly Measured[], samples: number): Result {
	const metrics: Record<string, Metric> = {};
	const ours = all[0]!;
	const sizeOf = ({ emptyBytes, store }: Measured): number => (store.bytes() - emptyBytes) / samples;
	for (const each of all) {
		const peer = each.store.name;
		metrics[`${peer} size`] = { value: significant(sizeOf(each), 3), unit: "B" };
		if (each !== ours)
			metrics[`size to ${peer}`] = { value: significant(sizeOf(ours) / sizeOf(each), 3), unit: "" };
		for (const key of ["writing", "overview", "export"] as const) {
			metrics[`${peer} ${key}`] = {
				value: significant(median(each[key]), 3),
				unit: key === "writing" ? "µs" : "ms",
			};
			if (each !== ours) metrics[`${key} to ${peer}`] = ratioOf(ours[key], each[key], (value) => value);
		}
	}
	return {
		metrics,
		notes: [
			"Writing and size are per sample. Sizes include indexes and summaries, but no write-ahead logs. VictoriaMetrics acknowledges samples before they are on disk.",
			...all
				.filter(({ store }) => store.version !== "")
				.map(({ store }) => `${store.name} ${store.version}.`),
		],
	};
}
