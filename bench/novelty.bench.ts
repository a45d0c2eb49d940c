import { recordedEcg } from "../packages/signals/src/fixtures/recorded-ecg.ts";
import { RobustNovelty } from "../packages/signals/src/novelty/robust-novelty.ts";
import { WelfordNovelty } from "../packages/signals/src/novelty/welford-novelty.ts";
import { SeededRng } from "../packages/testkit/src/index.ts";
import type { BenchContext, Metric, Result } from "./benchmark.ts";
import { falseAlarms, type MakeMethod, STREAM_NAMES, shift, spikeRecall } from "./novelty/detection.ts";
import { eventsFound } from "./novelty/events.ts";
import { type NodeLoad, nodeLoad } from "./novelty/node-load.ts";
import { alarmsPerHour, noiseDetectionDelayS } from "./novelty/recorded.ts";
import { alarmsPerStreamHour } from "./novelty/simulated.ts";
import { median, significant } from "./statistics.ts";

export const name = "novelty";
export const description =
	"The NoveltyDetector (“robust”) on 1 Hz streams: six hours without events, spikes of 8 standard deviations (sd) and lasting shifts of 3 sd. The baseline is Welford's method";

const SEEDS = 10;
const EVENT_SEEDS = 40;
const STEPS = 1_000_000;
const SENSORS = 1_000;

/** Simulator scenarios without anomalies that were used to tune the detector's rules. */
const TUNING_SCENARIOS = [
	"one-person",
	"environment-station",
	"marine-station",
	"motion",
	"eye-tracking",
	"replayed-ecg",
];

/** Scenarios without anomalies that were not used for tuning. */
const HELD_OUT = ["breathing-study", "demo", "gps-walk", "small-group"];
const SCENARIO_HOURS = 2;

const METHODS: Record<string, MakeMethod> = {
	robust: () => new RobustNovelty(),
	Welford: () => new WelfordNovelty(),
};

const metric = (value: number, unit = ""): Metric => ({ value: significant(value, 3), unit });

function microsecondsPerStep(make: MakeMethod): number {
	const rng = new SeededRng(1);
	const values = Float64Array.from({ length: 4_096 }, () => 60 + rng.normal());
	const detector = make();
	const started = performance.now();
	for (let i = 0; i < STEPS; i++) detector.step(i * 1_000, values[i & 4_095]!);
	return ((performance.now() - started) * 1_000) / STEPS;
}

function quality(label: string, make: MakeMethod, metrics: Record<string, Metric>): void {
	for (const stream of STREAM_NAMES) {
		const rate = falseAlarms(make, stream, SEEDS);
		metrics[`${label}: false alerts, ${stream}`] = metric(rate, "/h");
	}
	const recall = spikeRecall(make, "gaussian", EVENT_SEEDS);
	const lasting = shift(make, "gaussian", EVENT_SEEDS);
	metrics[`${label}: spikes found`] = metric(recall);
	metrics[`${label}: shift found`] = metric(lasting.found);
	metrics[`${label}: shift, median`] = metric(lasting.medianDelayS, "s");
	metrics[`${label}: shift, slowest`] = metric(lasting.slowestS, "s");
	metrics[`${label}: alerts in the hour after a shift`] = metric(lasting.alarms);
}

/** Measures the detector's known weaknesses. */
function weakSpots(make: MakeMethod, metrics: Record<string, Metric>): void {
	metrics["limitation: 8 sd spikes found in t3"] = metric(spikeRecall(make, "t3", EVENT_SEEDS));
	metrics["limitation: 1 sd shift found, AR(1) .95"] = metric(shift(make, "AR(1) .95", EVENT_SEEDS, 1).found);
	metrics["limitation: 1 sd shift found, gaussian"] = metric(shift(make, "gaussian", EVENT_SEEDS, 1).found);
}

/** Measures alarms on recorded ECGs. */
function recorded(label: string, make: MakeMethod, metrics: Record<string, Metric>, notes: string[]): void {
	const calm = alarmsPerHour(make, recordedEcg.calm());
	metrics[`${label}: calm ECG`] = metric(calm, "alerts/h");
	metrics[`${label}: ectopic ECG`] = metric(alarmsPerHour(make, recordedEcg.ectopic()), "alerts/h");
	const noisy = { 0: recordedEcg.noise0dB(), 12: recordedEcg.noise12dB() };
	for (const [decibels, record] of Object.entries(noisy)) {
		const seconds = noiseDetectionDelayS(make, record);
		if (seconds === undefined) notes.push(`${label}: electrode noise at ${decibels} dB is not detected.`);
		else metrics[`${label}: noise at ${decibels} dB detected after`] = metric(seconds, "s");
	}
}

/** Runs built-in scenarios without and then with anomalies. */
async function scenarios({ log }: BenchContext, metrics: Record<string, Metric>): Promise<void> {
	for (const scenario of [...TUNING_SCENARIOS, ...HELD_OUT]) {
		log(scenario);
		const rate = await alarmsPerStreamHour(scenario, SCENARIO_HOURS);
		const label = HELD_OUT.includes(scenario) ? "held-out scenario" : "scenario";
		metrics[`${label} ${scenario}`] = metric(rate, "alerts/stream/h");
	}
	log("events");
	const { found, medianS, slowestS } = await eventsFound();
	metrics["events in scenarios detected within a minute"] = metric(found);
	metrics["event detection delay, median"] = metric(medianS, "s");
	metrics["event detection delay, slowest"] = metric(slowestS, "s");
}

export async function run(context: BenchContext): Promise<Result> {
	const metrics: Record<string, Metric> = {};
	const notes: string[] = [];
	for (const [label, make] of Object.entries(METHODS)) {
		context.log(label);
		quality(label, make, metrics);
		recorded(label, make, metrics, notes);
		microsecondsPerStep(make);
		const cost = median(Array.from({ length: context.repeats }, () => microsecondsPerStep(make)));
		metrics[`${label}: cost`] = metric(cost, "µs/step");
	}
	weakSpots(METHODS.robust!, metrics);
	await scenarios(context, metrics);
	context.log(`${SENSORS} sensors`);
	const loads: NodeLoad[] = [];
	for (let i = 0; i < context.repeats; i++) loads.push(await nodeLoad(SENSORS));
	const core = median(loads.map((load) => load.core));
	metrics["streams monitored"] = metric(loads[0]!.streams);
	metrics["share of a core"] = metric(100 * core, "%");
	metrics["longest time slice"] = metric(median(loads.map((load) => load.longestMs)), "ms");
	return { metrics, notes };
}
