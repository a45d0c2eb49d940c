import { join } from "node:path";
import type { BenchContext, Metric, Result } from "./benchmark.ts";
import { BudgetPolicy } from "./replay/budget-policy.ts";
import { type Outcome, simulate, type Workload } from "./replay/plant.ts";
import {
	allocatedRates,
	allocatedWindowMs,
	equalRates,
	fixedRatioRates,
	powerShareWindowMs,
	type Rates,
	rateSum,
	weightedAgeMs,
} from "./replay/static-shares.ts";
import { StepMultipliers } from "./replay/step-multipliers.ts";
import { labelChanges } from "./replay/threshold-noise.ts";
import { readTrace } from "./replay/trace.ts";
import { traceWorkload } from "./replay/trace-workload.ts";
import { CAPACITY, DEFAULT_STEPS, HEAVY_STEPS, POPULATION, twoSteps } from "./replay/two-steps.ts";
import { significant } from "./statistics.ts";

export const name = "controller";
export const description =
	"Closed-loop simulation of the budget controller, allocator and load level on a virtual clock (400 sensors, 25 min, two load steps, 2 s measurement delay, 5 seeds). The baseline applies step multipliers to a weighted mean of the load";

const SEEDS = [1, 2, 3, 4, 5];
/** Budget for the open-loop comparison of allocations, in messages per second. The minimum rates need 286. */
const BUDGET = 500;
/** Load step sizes for the sensitivity analysis. Both policies run once with each combination. */
const FIRST_STEPS = [0.35, 0.45, 0.5];
const SECOND_STEPS = [0.5, 0.55, 0.6];
const SENSORS_ON_IDLE_SERVER = 10;
/** A trace of visitors recorded on a real server, and the number of copies of each of its sensors. */
const TRACE = "bench/replay/traces/visitors.jsonl";
const TRACE_COPIES = 3;

const OURS = "budget";
const OTHER = "multipliers";

const ours = (): BudgetPolicy => new BudgetPolicy();
const mean = (values: readonly number[]): number =>
	values.reduce((sum, value) => sum + value, 0) / values.length;

interface Means extends Pick<Outcome, "overloaded" | "pushes" | "ageMs" | "freshness" | "longestQueueS"> {
	/** Mean age of focused, visible and background values, in ms. */
	readonly ages: readonly (readonly [who: string, ageMs: number])[];
}

/** Display labels of the attention levels. */
const WATCHED = [
	["focused", "high"],
	["viewed", "medium"],
	["in the background", "low"],
] as const;

/** Simulates a policy with each seed and returns the mean results. */
function closedLoop(
	createPolicy: () => BudgetPolicy | StepMultipliers,
	workload: (seed: number) => Workload,
): Means {
	const outcomes = SEEDS.map((seed) => simulate(createPolicy(), workload(seed)));
	const of = (key: keyof Omit<Means, "ages">): number => mean(outcomes.map((outcome) => outcome[key]));
	return {
		ages: WATCHED.map(([who, level]) => [who, mean(outcomes.map(({ ageByLevelMs }) => ageByLevelMs[level]))]),
		overloaded: of("overloaded"),
		pushes: of("pushes"),
		ageMs: of("ageMs"),
		freshness: of("freshness"),
		longestQueueS: of("longestQueueS"),
	};
}

function loopMetrics(who: string, when: string, means: Means): Record<string, Metric> {
	const label = (what: string): string => `${what}, ${who}${when}`;
	return {
		[label("overloaded")]: { value: significant(100 * means.overloaded, 3), unit: "%" },
		[label("pushes")]: { value: Math.round(means.pushes), unit: "" },
		[label("weighted age")]: { value: Math.round(means.ageMs), unit: "ms" },
		[label("freshness")]: { value: significant(means.freshness, 3), unit: "" },
		[label("longest wait")]: { value: significant(means.longestQueueS, 2), unit: "s" },
	};
}

/** Breaks down the weighted age for the recorded trace by attention level. */
function ageMetrics(who: string, { ages }: Means): Record<string, Metric> {
	return Object.fromEntries(
		ages.map(([what, ageMs]) => [
			`age of values ${what}, ${who}, recorded visitors`,
			{ value: Math.round(ageMs), unit: "ms" },
		]),
	);
}

/** Returns the extreme results over all combinations of load steps. */
function spread(who: string, createPolicy: () => BudgetPolicy | StepMultipliers): Record<string, Metric> {
	const outcomes = FIRST_STEPS.flatMap((first) =>
		SECOND_STEPS.map((second) => simulate(createPolicy(), twoSteps(SEEDS[0]!, { first, second }))),
	);
	const ages = outcomes.map(({ ageMs }) => ageMs);
	const label = (what: string): string => `${what} over ${outcomes.length} pairs of steps, ${who}`;
	const overloaded = Math.max(...outcomes.map((outcome) => outcome.overloaded));
	return {
		[label("minimum age")]: { value: Math.round(Math.min(...ages)), unit: "ms" },
		[label("maximum age")]: { value: Math.round(Math.max(...ages)), unit: "ms" },
		[label("maximum overload")]: { value: significant(100 * overloaded, 3), unit: "%" },
		[label("maximum pushes")]: { value: Math.max(...outcomes.map(({ pushes }) => pushes)), unit: "" },
	};
}

/** Returns the closed-loop results of both policies for the target load, a heavier load and the recorded trace. */
function loops(root: string, defaultLoad: Means): Record<string, Metric> {
	const trace = readTrace(join(root, TRACE));
	const multipliers = (): StepMultipliers => new StepMultipliers();
	const tableSteps = (seed: number): Workload => twoSteps(seed, DEFAULT_STEPS);
	const heavySteps = (seed: number): Workload => twoSteps(seed, HEAVY_STEPS);
	const visitors = (seed: number): Workload =>
		traceWorkload(trace, { capacity: CAPACITY, copies: TRACE_COPIES, background: 1, seed });
	const [recorded, recordedOther] = [closedLoop(ours, visitors), closedLoop(multipliers, visitors)];
	return {
		...loopMetrics(OURS, "", defaultLoad),
		...loopMetrics(OTHER, "", closedLoop(multipliers, tableSteps)),
		...loopMetrics(OURS, ", heavier second step", closedLoop(ours, heavySteps)),
		...loopMetrics(OTHER, ", heavier second step", closedLoop(multipliers, heavySteps)),
		...loopMetrics(OURS, ", recorded visitors", recorded),
		...ageMetrics(OURS, recorded),
		...loopMetrics(OTHER, ", recorded visitors", recordedOther),
		...ageMetrics(OTHER, recordedOther),
		...spread(OURS, ours),
		...spread(OTHER, multipliers),
	};
}

/** Returns the results of the open-loop comparison of allocations. */
function shares(focusedMs: number, ageMs: number): Record<string, Metric> {
	const ageOf = (rates: Rates): Metric => ({
		value: Math.round(weightedAgeMs(POPULATION, rates)),
		unit: "ms",
	});
	return {
		[`window of one focused sensor among ten, ${OURS}`]: { value: Math.round(focusedMs), unit: "ms" },
		"window of one focused sensor among ten, power shares": {
			value: Math.round(powerShareWindowMs(SENSORS_ON_IDLE_SERVER)),
			unit: "ms",
		},
		[`age at ${BUDGET}/s, ${OURS}`]: { value: significant(ageMs), unit: "ms" },
		[`age at ${BUDGET}/s, fixed ratios`]: ageOf(fixedRatioRates(POPULATION, BUDGET)),
		[`age at ${BUDGET}/s, equal split`]: ageOf(equalRates(POPULATION, BUDGET)),
		[`messages at ${BUDGET}/s, ${OURS}`]: {
			value: significant(rateSum(POPULATION, allocatedRates(POPULATION, BUDGET))),
			unit: "/s",
		},
	};
}

export async function run({ log, root }: BenchContext): Promise<Result> {
	const defaultLoad = closedLoop(ours, (seed) => twoSteps(seed, DEFAULT_STEPS));
	const changes = SEEDS.map(labelChanges);
	const maxChanges = Math.max(...changes.map((each) => each.ours));
	const focusedMs = allocatedWindowMs(SENSORS_ON_IDLE_SERVER);
	const ageMs = weightedAgeMs(POPULATION, allocatedRates(POPULATION, BUDGET));
	const metrics = {
		...loops(root, defaultLoad),
		[`load level changes, ${OURS}`]: { value: maxChanges, unit: "/h" },
		[`load level changes, ${OTHER}`]: {
			value: Math.round(mean(changes.map(({ plain }) => plain))),
			unit: "/h",
		},
		...shares(focusedMs, ageMs),
	};
	for (const [what, { unit, value }] of Object.entries(metrics)) log(`${what}: ${value} ${unit}`);
	return {
		metrics,
		notes: [
			"At critical load, the controller targets a pressure of 0.72 instead of 0.75, because the critical level ends only below 0.77.",
			"While no stream is throttled, the budget stays at its upper limit, or at the current demand when pressure rises. It never falls below the traffic that the base batch windows produce anyway.",
			"The weighted age depends on the size of the load steps. Its target applies to steps of 0.45 and 0.55 of the server's capacity, where the server is overloaded a seventh of the time.",
			"Multipliers run the server at full capacity. Values are fresher while that capacity is just sufficient, and seconds old when it is not.",
			"In the trace of recorded visitors, other work alone saturates the server. Without spare capacity, the budget keeps sensors at their minimum rates.",
		],
	};
}
