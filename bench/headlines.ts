/** A key result of a benchmark. */
export interface Headline {
	/** Name of the benchmark. */
	readonly of: string;
	/** Short description of what is measured. */
	readonly what: string;
	/** Key in the result's `metrics`. */
	readonly metric: string;
	/** Lower or upper limit, in the unit of the result. */
	readonly target: { readonly atLeast: number } | { readonly atMost: number };
	/** Baseline of a ratio. Omitted for absolute values. */
	readonly peer?: string;
}

const DELIVERIES = "deliveries per CPU second";

/**
 * Rows of the table in `docs/benchmarks.md`: comparisons with other servers, then comparisons with other
 * approaches, then absolute limits.
 */
export const HEADLINES: readonly Headline[] = [
	...[
		{
			of: "fan-1-100",
			what: `one sensor, 100 viewers: ${DELIVERIES}`,
			peers: { "Socket.IO": 15, Mosquitto: 15, NATS: 1.5 },
		},
		{ of: "pipe-1-1", what: `one sensor, one viewer: ${DELIVERIES}`, peers: { Mosquitto: 9 } },
		{
			of: "room-100x20",
			what: `100 sensors, 20 viewers: ${DELIVERIES}`,
			peers: { Mosquitto: 5, NATS: 5, "batching ws": 1.5 },
		},
		{
			of: "city-1000x50",
			what: `1 000 sensors, 50 viewers: ${DELIVERIES}`,
			peers: { Mosquitto: 20, NATS: 5, "batching ws": 1.1 },
		},
		{
			of: "cluster-city",
			what: `1 000 sensors, 50 viewers, two nodes: ${DELIVERIES}`,
			peers: { NATS: 3, "Socket.IO with Redis": 15 },
		},
		{ of: "fanin-1000", what: `1 000 sensors, one viewer: ${DELIVERIES}`, peers: { Mosquitto: 1 } },
	].flatMap(({ of, peers, what }) =>
		Object.entries(peers).map(([peer, atLeast]) => ({
			of,
			what,
			peer,
			metric: `ratio to ${peer}`,
			target: { atLeast },
		})),
	),
	{
		of: "hold-5000",
		what: "memory per idle connection",
		metric: "ratio",
		target: { atMost: 0.6 },
		peer: "Socket.IO",
	},
	{
		of: "wire-ecg",
		what: "network traffic of an ECG",
		metric: "ratio to rows",
		target: { atMost: 0.02 },
		peer: "JSON rows",
	},
	...Object.entries({
		writing: { what: "CPU time to store line protocol", InfluxDB: 0.5, VictoriaMetrics: 1 },
		size: { what: "disk space of an ECG", InfluxDB: 0.3, VictoriaMetrics: 1 },
		overview: { what: "time to read 40 minutes of an ECG as 1 000 points", InfluxDB: 1, VictoriaMetrics: 1 },
		export: { what: "time to export them as CSV", InfluxDB: 1, VictoriaMetrics: 1 },
	}).flatMap(([key, { what, ...peers }]) =>
		Object.entries(peers).map(([peer, atMost]) => ({
			of: "history-peers",
			what,
			peer,
			metric: `${key} to ${peer}`,
			target: { atMost },
		})),
	),
	{
		of: "history-write",
		what: "samples stored per second",
		metric: "rate ratio",
		target: { atLeast: 10 },
		peer: "one row per sample",
	},
	{
		of: "history-write",
		what: "bytes stored per sample",
		metric: "size ratio",
		target: { atMost: 0.1 },
		peer: "one row per sample",
	},
	{
		of: "history-read",
		what: "history read speed",
		metric: "ratio",
		target: { atLeast: 5 },
		peer: "one row per sample",
	},
	{
		of: "history-size",
		what: "size of an ECG sample in the database",
		metric: "database",
		target: { atMost: 2 },
	},
	{
		of: "history-size",
		what: "size of an ECG sample in a day file",
		metric: "files",
		target: { atMost: 0.7 },
	},
	{
		of: "history-size",
		what: "time of the Grafana query",
		metric: "query ratio",
		target: { atMost: 2 },
		peer: "arrays",
	},
	{
		of: "history-days",
		what: "time to read 10 minutes, with three years stored",
		metric: "ratio",
		target: { atMost: 1.2 },
		peer: "nothing else stored",
	},
	{
		of: "analysis",
		what: "speed of the HRV analysis of a 24-hour ECG",
		metric: "ratio to NeuroKit2",
		target: { atLeast: 5 },
		peer: "NeuroKit2",
	},
	{ of: "analysis", what: "time to analyse a 24-hour ECG", metric: "time", target: { atMost: 15 } },
	{ of: "analysis", what: "memory to analyse a 24-hour ECG", metric: "memory", target: { atMost: 300 } },
	{
		of: "blocks",
		what: "longest block of the event loop by one input",
		metric: "longest block",
		target: { atMost: 100 },
	},
	{
		of: "report",
		what: "time for the report of 8 people and 60 minutes",
		metric: "time with the synchrony",
		target: { atMost: 2 },
	},
	{
		of: "import",
		what: "CSV samples imported per second",
		metric: "CSV, samples/s",
		target: { atLeast: 1_000_000 },
	},
	{
		of: "import",
		what: "memory to import a 1 GB file",
		metric: "memory for 1 GB",
		target: { atMost: 300 },
	},
	{
		of: "attention-saves",
		what: "bytes saved by attention",
		metric: "bytes saved",
		target: { atLeast: 80 },
		peer: "all samples to all viewers",
	},
	{
		of: "attention-saves",
		what: "CPU time saved by attention",
		metric: "CPU time saved",
		target: { atLeast: 70 },
		peer: "all samples to all viewers",
	},
	{
		of: "overload",
		what: "age of focused values on a full uplink",
		metric: "focused age, on / off",
		target: { atMost: 0.25 },
		peer: "all modules off",
	},
	{
		of: "predictor",
		what: "mean squared error of the attention forecast",
		metric: "MSE ours",
		target: { atMost: 0.06 },
	},
	{
		of: "controller",
		what: "time overloaded, simulated",
		metric: "overloaded, budget",
		target: { atMost: 1 },
	},
	{
		of: "adaptive-cost",
		what: "CPU usage of the adaptive layer",
		metric: "modules, by profile",
		target: { atMost: 2 },
	},
	{ of: "novelty", what: "false alerts on a calm ECG", metric: "robust: calm ECG", target: { atMost: 0.5 } },
	{
		of: "signals",
		what: "R-peak detection at 6 dB SNR (F1)",
		metric: "F1 at 6 dB",
		target: { atLeast: 0.92 },
	},
	{ of: "synchrony", what: "breathing phase error", metric: "phase error", target: { atMost: 8 } },
	{
		of: "history-day",
		what: "reading 24 h of a waveform",
		metric: "24 h of the waveform",
		target: { atMost: 200 },
	},
	{
		of: "history-maintenance",
		what: "history maintenance for one hour of 10 000 sensors",
		metric: "10 000 sensors, with pauses",
		target: { atMost: 60 },
	},
	{ of: "search", what: "search latency, p95", metric: "p95", target: { atMost: 30 } },
	{
		of: "crowd",
		what: "slowest health check while 200 clients connect",
		metric: "many clients: worst /health/live",
		target: { atMost: 250 },
	},
	{
		of: "join-room",
		what: "time from opening a room link to the first live value",
		metric: "first live value",
		target: { atMost: 1500 },
	},
	{
		of: "join-room",
		what: "bytes loaded before the first live value",
		metric: "loaded",
		target: { atMost: 300 },
	},
	{
		of: "room-takeover",
		what: "1 000 rooms usable again after their node is killed",
		metric: "after a kill",
		target: { atMost: 7 },
	},
	{
		of: "room-takeover",
		what: "1 000 rooms usable again after their node is drained",
		metric: "after a drain",
		target: { atMost: 1 },
	},
	{
		of: "documents-1000",
		what: "memory for 1 000 room documents",
		metric: "1 000 documents",
		target: { atMost: 400 },
	},
	{ of: "city-soak", what: "memory growth under load", metric: "growth", target: { atMost: 12 } },
	{
		of: "cluster-soak",
		what: "memory growth of a node, with faults",
		metric: "growth",
		target: { atMost: 2 },
	},
	{ of: "idle", what: "wake-ups of an idle server", metric: "wake-ups", target: { atMost: 10 } },
	{ of: "idle", what: "CPU time of an idle server", metric: "CPU time", target: { atMost: 0.5 } },
	{
		of: "reload",
		what: "pause of live values in a reload",
		metric: "pause in a reload",
		target: { atMost: 3 },
	},
	{ of: "start", what: "server start time", metric: "start", target: { atMost: 5 } },
	{ of: "call", what: "joining a call of three", metric: "join", target: { atMost: 2000 } },
	{
		of: "call",
		what: "offset of the pulse from the picture",
		metric: "pulse to picture",
		target: { atMost: 100 },
	},
	{
		of: "pacer",
		what: "offset between the pacer tones of five browsers",
		metric: "sound",
		target: { atMost: 50 },
	},
	{ of: "pacer", what: "offset between their pacer animations", metric: "animation", target: { atMost: 50 } },
	{
		of: "phone-sources",
		what: "CPU time of a phone's sources, as a share of a core",
		metric: "main thread",
		target: { atMost: 5 },
	},
	{
		of: "slow-phone",
		what: "camera frames read, of 30 per second, on a throttled stage with 24 people",
		metric: "frames through the worker",
		target: { atLeast: 27 },
	},
	...["host", "phone"].map((device) => ({
		of: "stage",
		what: `CPU time per frame of a stage with 24 people, ${device}`,
		metric: `main thread per frame, ${device}`,
		target: { atMost: 8 },
	})),
	{
		of: "stage",
		what: "traffic to a phone on that stage",
		metric: "received by a phone",
		target: { atMost: 20 },
	},
	{
		of: "stage",
		what: "delay of another person's breath",
		metric: "breath latency",
		target: { atMost: 250 },
	},
	{ of: "ui-load", what: "lobby time to interactive", metric: "interactive", target: { atMost: 2500 } },
	{
		of: "ui-frame",
		what: "browser CPU time per frame with 24 ECGs",
		metric: "main thread",
		target: { atMost: 8 },
	},
];

/** Rows of the README's table, in the form `benchmark: metric`. */
const IN_README = [
	"room-100x20: ratio to batching ws",
	"city-1000x50: ratio to Mosquitto",
	"city-1000x50: ratio to NATS",
	"city-1000x50: ratio to batching ws",
	"wire-ecg: ratio to rows",
	...["writing", "size", "overview", "export"].flatMap((key) =>
		["InfluxDB", "VictoriaMetrics"].map((peer) => `history-peers: ${key} to ${peer}`),
	),
	"attention-saves: bytes saved",
];

/** The headlines that the README shows. */
export const README_HEADLINES = HEADLINES.filter(({ metric, of }) => IN_README.includes(`${of}: ${metric}`));
