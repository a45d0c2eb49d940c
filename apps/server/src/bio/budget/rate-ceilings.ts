import type { LoadReading, RateCeilings } from "../wires.ts";
import { MAX_STEP_MS } from "./budget.ts";
import { contractHz, RATE_BOUNDS } from "./rate-bounds.ts";

/** Ceilings that slow no stream. */
const FULL = { high: RATE_BOUNDS.high.max, medium: RATE_BOUNDS.medium.max };

/** The rates that devices would have without the arbiter, at critical load. */
const LOWEST = {
	high: contractHz("high", "critical", false),
	medium: contractHz("medium", "critical", false),
};

/** Saturation above which the loop no longer keeps up. */
const SATURATED = 0.75;

/** The saturation that the ceilings aim for. */
const TARGET = 0.6;

/** Gain per second. With a higher one, the ceilings follow single bursts, and each change costs a frame per device. */
const GAIN = 0.6;

/**
 * Demand in cost units per second that no ceiling reduces. It takes about 1 % of a core, so reducing it would only slow
 * a small group's session.
 */
const NEGLIGIBLE_DEMAND = 100_000;

/**
 * Returns how far the event loop is from keeping up with its work, 0..1.
 *
 * A saturated loop is both busy and late. An import keeps the loop busy but yields to frames, and a single long task
 * makes it late but leaves it idle otherwise. In both cases, slower streams would not arrive sooner. The saturation is
 * at most the smoothed pressure, so that one reading is not enough, and 0 while the load level is overridden.
 */
export function saturationOf({ injected, pressure, signals }: LoadReading): number {
	if (injected) return 0;
	return Math.min(signals["event loop"] ?? pressure, signals["event-loop delay"] ?? 0, pressure);
}

/**
 * Adjusts the ceilings to the event loop. Returns undefined if none is needed.
 *
 * The budget has a floor and falls slowly, because pressure has many causes that slower streams do not remove. The
 * ceilings relieve a saturated loop regardless of the budget. One controller moves their product, and visible streams
 * exceed their lowest rate only while focused ones have their full rate.
 *
 * @param demanded cost units per second of all streams at their full rates.
 */
export function stepCeilings(
	ceilings: RateCeilings | undefined,
	saturation: number,
	demanded: number,
	dtMs: number,
): RateCeilings | undefined {
	const isSaturated = saturation > SATURATED;
	if (ceilings === undefined && !isSaturated) return undefined;
	const before = ceilings ?? FULL;
	const minMedium = Math.max((FULL.medium * NEGLIGIBLE_DEMAND) / demanded, LOWEST.medium);
	const minHigh = (minMedium / LOWEST.medium) * LOWEST.high;
	const seconds = Math.min(Math.max(dtMs, 0), MAX_STEP_MS) / 1_000;
	// A device is slowed at most once in 2 s, so small steps from high rates would let a backlog grow.
	const dropsToLowest = isSaturated && before.medium > 2 * minMedium;
	const product = dropsToLowest
		? LOWEST.high * minMedium
		: before.high * before.medium * Math.exp(GAIN * (TARGET - saturation) * seconds);
	const medium = Math.max(product / FULL.high, minMedium);
	if (medium >= FULL.medium) return undefined;
	return { high: Math.min(Math.max(product / minMedium, minHigh), FULL.high), medium };
}
