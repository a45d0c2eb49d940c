import type { BenchContext, Metric, Result } from "./benchmark.ts";
import { burstyLoad } from "./modules/bursty-load.ts";
import { busyHour } from "./modules/busy-hour.ts";
import { type Openings, openedSensors } from "./modules/opened-sensors.ts";
import type { Outcome } from "./replay/plant.ts";
import { ratioOf, spreadOf } from "./statistics.ts";

export const name = "modules";
export const description =
	"One simulated scenario for each adaptive module that needs hours or weeks to act, with the module on and off. PredictiveLoadBalancer: users open 40 sensors by their weekly habits. HomeostaticTuner: an hour of 400 sensors on a server whose other work comes in bursts. CircadianScheduler: the history's maintenance falls due in a daily busy hour of 400 sensors";

/** The results of one scenario, for each seed. */
type Runs<T> = readonly { readonly on: T; readonly off: T }[];

/** Readers of a result, each with its unit. */
type Measures<T> = Readonly<Record<string, readonly [read: (result: T) => number, unit: string]>>;

const OPENING: Measures<Openings> = {
	"age of the first value": [({ firstAgeMs }) => firstAgeMs, "ms"],
	"messages of unwatched sensors": [({ unwatchedHz }) => unwatchedHz, "/s"],
};

const LOAD: Measures<Outcome> = {
	"weighted age": [({ ageMs }) => ageMs, "ms"],
	"focused age": [({ ageByLevelMs }) => ageByLevelMs.high, "ms"],
	"time overloaded": [({ overloaded }) => 100 * overloaded, "%"],
};

function metricsOf<T>(module: string, runs: Runs<T>, measures: Measures<T>): Record<string, Metric> {
	const [on, off] = [runs.map((run) => run.on), runs.map((run) => run.off)];
	const metrics: Record<string, Metric> = {};
	for (const [what, [read, unit]] of Object.entries(measures)) {
		metrics[`${module}: ${what}, on`] = spreadOf(on.map(read), unit);
		metrics[`${module}: ${what}, off`] = spreadOf(off.map(read), unit);
		metrics[`${module}: ${what}, on / off`] = ratioOf(on, off, read);
	}
	return metrics;
}

export async function run({ repeats }: BenchContext): Promise<Result> {
	const seeds = Array.from({ length: repeats }, (_, turn) => turn + 1);
	const openings: Runs<Openings>[number][] = [];
	for (const seed of seeds)
		openings.push({ on: await openedSensors(seed, true), off: await openedSensors(seed, false) });
	const bursts = seeds.map((seed) => ({ on: burstyLoad(seed, true), off: burstyLoad(seed, false) }));
	const metrics = {
		...metricsOf("PredictiveLoadBalancer", openings, OPENING),
		...metricsOf("HomeostaticTuner", bursts, LOAD),
		...metricsOf("CircadianScheduler", seeds.map(busyHour), LOAD),
	};
	return {
		metrics,
		notes: [
			"The traffic and the server are simulated, with one seed per turn. The modules' models and the controller are the real ones.",
			"The first value is shown only until the device has received its faster configuration. A user who has the sensor list open gains nothing, because the list gives every sensor the same window as a forecast does.",
			"The weighted age counts focused, visible and background values by 100, 10 and 1.",
			"The maintenance takes 29 % of the server's capacity for 14 min, as for 10 000 sensors whose database shares the server's core.",
		],
	};
}
