import { PREVIOUS, RELEASES } from "./peers/releases.ts";
import { OVERLOADS } from "./targets.ts";

/** A key result of a benchmark. */
export interface Headline {
	/** Name of the benchmark. */
	readonly of: string;
	/** Short description of what is measured. */
	readonly what: string;
	/** Key in the result's `metrics`. */
	readonly metric: string;
	/** Baseline of a ratio. Omitted for absolute values. */
	readonly peer?: string;
}

const DELIVERIES = "deliveries per CPU second";

/**
 * Rows of the tables in `docs/benchmarks.md`: comparisons with other servers, then comparisons with other
 * approaches, then absolute values.
 */
export const HEADLINES: readonly Headline[] = [
	...[
		{
			of: "fan-1-100",
			what: `one sensor, 100 viewers: ${DELIVERIES}`,
			peers: ["Socket.IO", "Mosquitto", "NATS"],
		},
		{ of: "pipe-1-1", what: `one sensor, one viewer: ${DELIVERIES}`, peers: ["Mosquitto"] },
		{
			of: "room-100x20",
			what: `100 sensors, 20 viewers: ${DELIVERIES}`,
			peers: ["Mosquitto", "NATS", "batching ws", ...Object.keys(RELEASES)],
		},
		{
			of: "city-1000x50",
			what: `1 000 sensors, 50 viewers: ${DELIVERIES}`,
			peers: ["Mosquitto", "NATS", "batching ws", ...Object.keys(RELEASES)],
		},
		{
			of: "cluster-city",
			what: `1 000 sensors, 50 viewers, two nodes: ${DELIVERIES}`,
			peers: ["NATS", "Socket.IO with Redis"],
		},
		{ of: "fanin-1000", what: `1 000 sensors, one viewer: ${DELIVERIES}`, peers: ["Mosquitto"] },
	].flatMap(({ of, peers, what }) =>
		peers.map((peer) => ({
			of,
			what,
			peer,
			metric: `ratio to ${peer}`,
		})),
	),
	...["motion", "numbered motion", "ECG", "numbered ECG"].flatMap((workload) =>
		["batching ws", ...Object.keys(RELEASES)].map((peer) => ({
			of: "real-frames",
			what: `${workload} batches: samples per CPU second`,
			metric: `${workload}: ratio to ${peer}`,
			peer,
		})),
	),
	...["ECG", "numbered ECG"].map((workload) => ({
		of: "real-frames",
		what: `${workload} batches without the heart analysis`,
		metric: `${workload} without analysis: ratio to batching ws`,
		peer: "batching ws",
	})),
	{ of: "hold-5000", what: "memory per idle connection", metric: "ratio", peer: "Socket.IO" },
	{ of: "wire-ecg", what: "network traffic of an ECG", metric: "ratio to rows", peer: "JSON rows" },
	...Object.entries({
		writing: "CPU time to store line protocol",
		size: "disk space of an ECG",
		overview: "time to read 40 minutes of an ECG as 1 000 points",
		export: "time to export them as CSV",
	}).flatMap(([key, what]) =>
		["InfluxDB", "VictoriaMetrics", ...(key === "writing" ? Object.keys(RELEASES) : [])].map((peer) => ({
			of: "history-peers",
			what,
			peer,
			metric: `${key} to ${peer}`,
		})),
	),
	{
		of: "history-write",
		what: "samples stored per second",
		metric: "rate ratio",
		peer: "one row per sample",
	},
	{ of: "history-write", what: "bytes stored per sample", metric: "size ratio", peer: "one row per sample" },
	{ of: "history-read", what: "history read speed", metric: "ratio", peer: "one row per sample" },
	{ of: "history-size", what: "size of an ECG sample in the database", metric: "database" },
	{ of: "history-size", what: "size of an ECG sample in a day file", metric: "files" },
	{ of: "history-size", what: "time of the Grafana query", metric: "query ratio", peer: "arrays" },
	{
		of: "history-days",
		what: "time to read 10 minutes, with three years stored",
		metric: "ratio",
		peer: "nothing else stored",
	},
	{
		of: "analysis",
		what: "speed of the HRV analysis of a 24-hour ECG",
		metric: "ratio to NeuroKit2",
		peer: "NeuroKit2",
	},
	{ of: "analysis", what: "time to analyse a 24-hour ECG", metric: "time" },
	{ of: "analysis", what: "memory to analyse a 24-hour ECG", metric: "memory" },
	{ of: "blocks", what: "longest block of the event loop by one input", metric: "longest block" },
	{
		of: "growth",
		what: "CPU time of the median operation on a server ten times as large",
		metric: "median ratio",
	},
	{ of: "growth", what: "the same for the operation that grows most", metric: "highest ratio" },
	{ of: "report", what: "time for the report of 8 people and 60 minutes", metric: "time with the synchrony" },
	{ of: "people", what: "time to fill a screen of People, with 100 people", metric: "screen" },
	{
		of: "people",
		what: "time of all 100 rows, divided by that of the bare list",
		metric: "all rows / list",
	},
	{ of: "import", what: "CSV samples imported per second", metric: "CSV, samples/s" },
	{ of: "import", what: "memory to import a 1 GB file", metric: "memory for 1 GB" },
	{
		of: "attention-saves",
		what: "bytes saved by attention",
		metric: "bytes saved",
		peer: "all samples to all viewers",
	},
	{
		of: "attention-saves",
		what: "CPU time saved by attention",
		metric: "CPU time saved",
		peer: "all samples to all viewers",
	},
	{
		of: "overload",
		what: "age of focused values on a full uplink",
		metric: "focused age, on / off",
		peer: "all modules off",
	},
	...OVERLOADS.flatMap((load) =>
		["focused", "visible"].map((level) => ({
			of: "overload",
			what: `age of ${level} values with 60 % of the needed CPU time: ${load}`,
			metric: `${load} at 60 %: ${level} age, ratio to ${PREVIOUS}`,
			peer: PREVIOUS,
		})),
	),
	{
		of: "modules",
		what: "age of an opened sensor's first value, simulated",
		metric: "PredictiveLoadBalancer: age of the first value, on / off",
		peer: "no predictor",
	},
	{
		of: "history-statistics",
		what: "a year of daily statistics, one reading a minute",
		metric: "every 60 s, ratio",
		peer: "its history",
	},
	{ of: "predictor", what: "mean squared error of the attention forecast", metric: "MSE ours" },
	{ of: "controller", what: "time overloaded, simulated", metric: "overloaded, budget" },
	{ of: "adaptive-cost", what: "CPU usage of the adaptive layer", metric: "modules, by profile" },
	{ of: "alarms", what: "most emails when 25 home signals fall silent together", metric: "most emails" },
	{
		of: "alarms",
		what: "false alarms in a month of 25 real home signals, real dropouts not counted",
		metric: "false alarms",
	},
	{ of: "alarms", what: "time until a dead home sensor is noticed, median", metric: "noticed after" },
	{ of: "novelty", what: "false alerts on a calm ECG", metric: "robust: calm ECG" },
	{ of: "signals", what: "R-peak detection at 6 dB SNR (F1)", metric: "F1 at 6 dB" },
	{ of: "synchrony", what: "breathing phase error", metric: "phase error" },
	{ of: "history-day", what: "reading 24 h of a waveform", metric: "24 h of the waveform" },
	{
		of: "history-maintenance",
		what: "history maintenance for one hour of 10 000 sensors",
		metric: "10 000 sensors, with pauses",
	},
	{ of: "search", what: "search latency, p95", metric: "p95" },
	{
		of: "crowd",
		what: "slowest health check while 200 clients connect",
		metric: "many clients: worst /health/live",
	},
	{
		of: "join-room",
		what: "time from opening a room link to the first live value",
		metric: "first live value",
	},
	{ of: "join-room", what: "bytes loaded before the first live value", metric: "loaded" },
	{
		of: "room-takeover",
		what: "1 000 rooms usable again after their node is killed",
		metric: "after a kill",
	},
	{
		of: "room-takeover",
		what: "1 000 rooms usable again after their node is drained",
		metric: "after a drain",
	},
	{ of: "iroh-peer", what: "time until a browser peer shows the room", metric: "browser joins" },
	{ of: "iroh-peer", what: "size of Iroh as WebAssembly", metric: "module" },
	{ of: "iroh-peer", what: "download speed of a file ticket", metric: "file to sendme" },
	{
		of: "iroh-peer",
		what: "download speed of a file ticket",
		metric: "file to sendme, ratio",
		peer: "sendme send",
	},
	{ of: "documents-1000", what: "memory for 1 000 room documents", metric: "1 000 documents" },
	{ of: "city-soak", what: "memory growth under load", metric: "growth" },
	{ of: "cluster-soak", what: "memory growth of a node, with faults", metric: "growth" },
	{ of: "idle", what: "wake-ups of an idle server", metric: "wake-ups" },
	{ of: "idle", what: "CPU time of an idle server", metric: "CPU time" },
	{ of: "reload", what: "pause of live values in a reload", metric: "pause in a reload" },
	{ of: "start", what: "server start time", metric: "start" },
	{ of: "call", what: "joining a call of three", metric: "join" },
	{ of: "call", what: "offset of the pulse from the picture", metric: "pulse to picture" },
	{ of: "pacer", what: "offset between the pacer tones of five browsers", metric: "sound" },
	{ of: "pacer", what: "offset between their pacer animations", metric: "animation" },
	{ of: "phone-sources", what: "CPU time of a phone's sources, as a share of a core", metric: "main thread" },
	{
		of: "slow-phone",
		what: "camera frames read, of 30 per second, on a throttled stage with 24 people",
		metric: "frames through the worker",
	},
	...["host", "phone"].map((device) => ({
		of: "stage",
		what: `CPU time per frame of a stage with 24 people, ${device}`,
		metric: `main thread per frame, ${device}`,
	})),
	{ of: "stage", what: "traffic to a phone on that stage", metric: "received by a phone" },
	{ of: "stage", what: "delay of another person's breath", metric: "breath latency" },
	...["8 live lanes", "24 hours", "64 channels"].map((view) => ({
		of: "viewer",
		what: `CPU time per frame, ${view}`,
		metric: `${view}: ratio to bare uPlot`,
		peer: "bare uPlot",
	})),
	{
		of: "viewer",
		what: "time to a sharp picture of 64 channels",
		metric: "64 channels: sharp after opening",
	},
	{ of: "ui-load", what: "lobby time to interactive", metric: "interactive" },
	{ of: "ui-frame", what: "browser CPU time per frame with 24 ECGs", metric: "main thread" },
];

/** Rows of the page's first table, in the form `benchmark: metric`. */
const KEY_RESULTS: ReadonlySet<string> = new Set([
	"city-1000x50: ratio to Mosquitto",
	"city-1000x50: ratio to batching ws",
	"history-peers: writing to InfluxDB",
	"history-size: database",
	"report: time with the synchrony",
	"people: screen",
	"attention-saves: bytes saved",
	"alarms: most emails",
	"signals: F1 at 6 dB",
	"join-room: first live value",
	"stage: main thread per frame, phone",
]);

export const isKey = ({ metric, of }: Headline): boolean => KEY_RESULTS.has(`${of}: ${metric}`);

/** A headline of the README, which states the direction in which its result improves. */
export interface ReadmeHeadline extends Headline {
	readonly better: "higher" | "lower";
}

/** Rows of the README's table, in the form `benchmark: metric`. At least one is a comparison that Sensocto loses. */
const IN_README: Readonly<Record<string, ReadmeHeadline["better"]>> = {
	"city-1000x50: ratio to Mosquitto": "higher",
	"city-1000x50: ratio to batching ws": "higher",
	"history-peers: writing to InfluxDB": "lower",
	"history-peers: size to InfluxDB": "lower",
	"history-peers: size to VictoriaMetrics": "lower",
	"attention-saves: bytes saved": "higher",
};

/** The headlines that the README shows. */
export const README_HEADLINES: readonly ReadmeHeadline[] = HEADLINES.flatMap((headline) => {
	const better = IN_README[`${headline.of}: ${headline.metric}`];
	return better === undefined ? [] : [{ ...headline, better }];
});
