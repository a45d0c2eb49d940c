import { LIMIT } from "./growth/comparison.ts";
import { PREVIOUS, RELEASES } from "./peers/releases.ts";

/** A limit for one metric, in the metric's unit. */
export interface Target {
	readonly sign: "≤" | "≥";
	/** A number, or the name of another metric of the same run, in which `*` is the same text as in the target's name. */
	readonly limit: number | string;
	/** Whether the limit is a multiple of the previous release's value in the same run. */
	readonly isRelative?: boolean;
	/** Whether the gate requires the whole target, and not only 60 % of it. */
	readonly isExact?: boolean;
}

/** Targets by the name of their metric. One `*` matches any text, and a later entry replaces an earlier one. */
export type Targets = Readonly<Record<string, Target>>;

const atMost = (limit: Target["limit"]): Target => ({ sign: "≤", limit });
const atLeast = (limit: Target["limit"]): Target => ({ sign: "≥", limit });

const forEach = (names: readonly string[], entry: (name: string) => [string, Target]): Targets =>
	Object.fromEntries(names.map(entry));

const exact = (targets: Targets): Targets =>
	forEach(Object.keys(targets), (metric) => [metric, { ...targets[metric]!, isExact: true }]);

/** The factor by which a result may be worse than the previous release's, because two runs of the same code differ too. */
const NOISE = 1.2;

/** The target of a time or a CPU share. A fixed limit would only hold for one machine. */
const NO_SLOWER: Target = { ...atMost(NOISE), isRelative: true };
/** The target of a throughput. */
const NO_FEWER: Target = { ...atLeast(1 / NOISE), isRelative: true };

const ALL_DELIVERED: Targets = { "Sensocto undelivered": atMost(0) };
const AS_FAST_AS_RELEASES = forEach(Object.keys(RELEASES), (release) => [`ratio to ${release}`, atLeast(1)]);

/** The targets of each benchmark. */
export const TARGETS: Readonly<Record<string, Targets>> = {
	"adaptive-cost": { "modules, by profile": NO_SLOWER, "load monitor*": NO_SLOWER },
	alarms: exact({
		"false alarms": atMost(5),
		"noticed after": atMost(8),
		"most emails": atMost(3),
		"most emails about the end": atMost(1),
	}),
	analysis: {
		"ratio to NeuroKit2": atLeast(5),
		time: NO_SLOWER,
		memory: atMost(300),
		"longest block": NO_SLOWER,
	},
	"attention-saves": {
		"bytes saved": atLeast(80),
		"CPU time saved": atLeast(70),
		...exact({ "freshness lost": atMost(0.01) }),
	},
	blocks: { "longest block": NO_SLOWER },
	call: {
		join: NO_SLOWER,
		"pulse to picture": atMost(100),
		"video of a hidden tile": atMost(0),
		"call scripts in the first load": atMost(0),
		"frames in 3 s without the server": atLeast(1),
		"Janus killed": atMost(5_000),
	},
	"city-1000x50": {
		"ratio to NATS": atLeast(5),
		"ratio to Mosquitto": atLeast(20),
		"ratio to batching ws": atLeast(1.1),
		...AS_FAST_AS_RELEASES,
		...ALL_DELIVERED,
	},
	// With readings that scatter by 5 MiB, taken every 10 s for 25 min, the growth has a standard deviation of 3.5 MiB per
	// hour. Leaking one sample per second and sensor would add 40 MiB per hour.
	"city-soak": { growth: atMost(12), "longest stall": NO_SLOWER, undelivered: atMost(0) },
	"cluster-city": {
		"ratio to NATS": atLeast(3),
		"ratio to Socket.IO with Redis": atLeast(15),
		...ALL_DELIVERED,
	},
	"cluster-soak": {
		growth: atMost(2),
		"* after": atMost("* before"),
		"* completed": atLeast(1),
		"* failed": atMost("* completed"),
		"problems with samples": atMost(0),
		"unhandled rejections": atMost(0),
	},
	controller: {
		// Visible streams keep 2 Hz until frames wait for a second, so the server is overloaded for part of the time.
		"longest wait, budget": atMost(1),
		"pushes, budget": atMost(12_000),
		"weighted age, budget": atMost(370),
		"load level changes, budget": atMost(10),
		"window of one focused sensor among ten, budget": atMost(100),
		"age at 500/s, budget": atMost(230),
	},
	controls: exact({ "* at the 95th percentile": atMost(50) }),
	crowd: { "*: worst /health/live": NO_SLOWER, "history readers: rejected": atMost(0) },
	"documents-1000": { "1 000 documents": atMost(400), "longest block": NO_SLOWER },
	feedback: {
		"same page at the 95th percentile": atMost(50),
		"from Python at the 95th percentile": atMost(120),
	},
	features: {
		"Python history(): ratio to the CSV export": atMost(1),
		"import of a year: ratio to pandas": atMost(25),
		"import of a year: size": atMost(9),
		"hourly table of a year: ratio to pandas": atMost(15),
		"filtered overview of a night: ratio to SciPy": atMost(5),
		"filtered page of 30 s: ratio to the unfiltered page": atMost(3),
		"EDF+ export of a night: ratio to pyedflib": atMost(4),
		"Parquet export of 64 channels: ratio to pyarrow": atMost(12),
		"aligned Parquet export of 64 channels: ratio to pandas": atMost(15),
		"import of 200 columns: ratio to pandas": atMost(10),
		"restore: ratio to tar and gzip": atMost(5),
		"*: growth": atMost(12),
		"failed jobs": atMost(0),
	},
	formulas: {
		"*, CPU time relative to SciPy": atMost(2),
		"1 h, time relative to reading the raw samples": atMost(1.3),
		"10 h, time relative to 1 h": atMost(11),
		"age of a focused value, beyond its input's": atMost(120),
		"200 unwatched formulas, CPU time relative to none": atMost(1.1),
	},
	"fan-1-100": {
		"ratio to Socket.IO": atLeast(15),
		"ratio to Mosquitto": atLeast(15),
		"ratio to NATS": atLeast(1.5),
	},
	"fanin-1000": { "ratio to Mosquitto": atLeast(1) },
	growth: { "median ratio": atMost(LIMIT), "highest ratio": atMost(LIMIT) },
	"history-day": { "24 h of the waveform": NO_SLOWER, "24 h of the vector": NO_SLOWER },
	"history-days": { ratio: atMost(1.2), ...exact({ "* days, locks": atMost("0 days, locks") }) },
	"history-statistics": { "every * s, ratio": atMost(2) },
	"history-maintenance": { "10 000 sensors, CPU": NO_SLOWER, "10 000 sensors, with pauses": atMost(60) },
	"history-peers": exact({
		"writing to InfluxDB": atMost(0.5),
		"writing to VictoriaMetrics": atMost(1.3),
		...forEach(Object.keys(RELEASES), (release) => [`writing to ${release}`, atMost(1)]),
		"Sensocto size": atMost(2),
		...forEach(["size", "overview", "export"], (work) => [`${work} to InfluxDB`, atMost(1)]),
		...forEach(["size", "overview", "export"], (work) => [`${work} to VictoriaMetrics`, atMost(1)]),
	}),
	"history-read": { ratio: atLeast(5) },
	"history-size": exact({ database: atMost(2), files: atMost(0.7), "query ratio": atMost(2) }),
	"history-write": { "rate ratio": atLeast(10), "size ratio": atMost(0.1) },
	"hold-5000": { ratio: atMost(0.6) },
	idle: { "wake-ups": atMost(10), "CPU time": NO_SLOWER },
	import: { "*, samples/s": NO_FEWER, "memory for 1 GB": atMost(300) },
	ingestion: { "*: CPU ratio": atMost(1) },
	"iroh-peer": { "browser joins": atMost(2_000), module: atMost(1), "file to sendme": atLeast(4) },
	"join-room": { "first live value": NO_SLOWER, loaded: atMost(300) },
	"live-link": {
		"CPU time": atMost(0.5),
		"age at the 95th percentile": atMost(250),
		"CPU time, over that of polling": atMost(0.1),
		"first value": atMost(1_000),
		loaded: atMost(300),
	},
	modules: exact({
		"PredictiveLoadBalancer: age of the first value, on / off": atMost(0.9),
		"*: weighted age, on / off": atMost(0.9),
	}),
	novelty: exact({
		"robust: false alerts, *": atMost(0.5),
		"robust: false alerts, t3": atMost(3),
		"robust: calm ECG": atMost(0.5),
		"scenario *": atMost(0.5),
		"held-out scenario *": atMost(0.5),
		"robust: spikes found": atLeast(0.95),
		"robust: shift found": atLeast(1),
		"robust: shift, slowest": atMost(10),
		"robust: alerts in the hour after a shift": atMost(1),
		"share of a core": NO_SLOWER,
	}),
	overload: {
		"focused age, on / off": atMost(0.25),
		...exact({ "all on: traffic": atMost(1.05) }),
		...exact({
			"ECG, Sensocto: samples dropped": atMost(0),
			[`ECG at 60 %: focused age, ratio to ${PREVIOUS}`]: atMost(NOISE),
			[`ECG at 60 %: visible age, ratio to ${PREVIOUS}`]: atMost(NOISE),
		}),
		[`* at 120 %: focused age, ratio to ${PREVIOUS}`]: atMost(1),
		[`* at 120 %: visible age, ratio to ${PREVIOUS}`]: atMost(1),
		"* at 120 %, Sensocto: paused devices": atMost(0),
	},
	pacer: { sound: atMost(50), animation: atMost(50) },
	people: { screen: NO_SLOWER, "all rows / list": atMost(8) },
	"phone-sources": { "main thread": NO_SLOWER },
	"pipe-1-1": { "ratio to Mosquitto": atLeast(9) },
	predictor: { "MSE ours": atMost(0.06), ...exact({ "MSE persistence": atLeast("MSE ours") }) },
	"real-frames": { [`*: ratio to ${PREVIOUS}`]: atLeast(1) },
	reload: { "pause in a reload": NO_SLOWER },
	replies: exact({ "one device's reply": atMost(5), "CPU ratio": atMost(1.5), "size ratio": atMost(1) }),
	report: { "time with the synchrony": NO_SLOWER, "longest block": NO_SLOWER },
	"room-100x20": {
		"ratio to Mosquitto": atLeast(5),
		"ratio to NATS": atLeast(5),
		"ratio to batching ws": atLeast(1.5),
		...AS_FAST_AS_RELEASES,
	},
	"room-takeover": { "after a kill": atMost(7), "after a drain": NO_SLOWER },
	search: { p95: NO_SLOWER },
	signals: exact({
		cost: NO_SLOWER,
		"F1 noise-free": atLeast(0.99),
		"F1 at 12 dB": atLeast(0.98),
		"F1 at 6 dB": atLeast(0.92),
		"heart rate correct at *": atLeast(0.95),
		"heart rate available, noise-free": atLeast(0.95),
	}),
	"slow-phone": { "frames through the worker": atLeast(27) },
	stage: {
		"main thread per frame, *": NO_SLOWER,
		"received by a phone": atMost(20),
		"breath latency": atMost(250),
	},
	start: { start: NO_SLOWER },
	synchrony: exact({
		"phase error": atMost(8),
		"strangers' index, worst of 2 to 10": atMost(0.02),
		"* strangers in sync": atMost(5),
		"coupled pairs detected": atLeast(95),
		"index of a pair at different rates": atMost(0.15),
		"index of that pair after 60 s in phase": atLeast(0.9),
		"ten people": NO_SLOWER,
	}),
	"ui-frame": { "main thread": NO_SLOWER, "longest task": NO_SLOWER },
	"ui-load": { "first reading": NO_SLOWER, interactive: NO_SLOWER, scripts: atMost(250) },
	viewer: { "*: ratio to bare uPlot": atMost(2), "ten times as long: *": atMost(1.5) },
	"wire-ecg": { "ratio to rows": atMost(0.02), binary: atMost(500) },
};
