import type { AttentionLevel } from "@sensocto/protocol";
import { INTEREST_WEIGHTS, type RateCeilings } from "../wires.ts";
import { RATE_BOUNDS } from "./rate-bounds.ts";

/** How strongly a stream competes for the budget. */
export interface Claim {
	/** Value of keeping the stream fresh; greater than 0. See {@link INTEREST_WEIGHTS}. */
	readonly weight: number;
	/** Determines the stream's rate bounds. */
	readonly level: AttentionLevel;
}

/** One stream that competes for the budget. */
export interface Stream extends Claim {
	/** Cost units per message; greater than 0. */
	readonly cost: number;
	/**
	 * Set if the stream's demand comes only from a novelty alarm or a forecast. Each of these two pools gets at most
	 * {@link POOL_SHARE} of the budget.
	 */
	readonly pool?: Pool;
	/**
	 * The claim that the stream would have without its novelty or forecast lease. Defaults to the claim of a stream that
	 * has no viewers. The stream never gets a lower rate than this claim would give it.
	 */
	readonly without?: Claim;
}

/** A group of `count` streams with identical parameters. */
export interface DemandClass extends Stream {
	readonly count: number;
}

/** Kinds of server-granted leases. The streams of each kind together get at most {@link POOL_SHARE} of the budget. */
export type Pool = "novelty" | "predicted";

/** Maximum fraction of the budget for the streams of one pool. */
export const POOL_SHARE = 0.1;

/** A paused stream resumes only when the minimum rates of all streams fit into this fraction of the budget. */
const RESUME_SHARE = 0.9;

/** The bisection stops when the ratio of its bounds falls to this value. */
const PRECISION = 1 + 1e-10;

/** Lower bound of the search for a pool's λ, as a fraction of the full rate. Smaller rates are effectively zero. */
const MIN_POOL_FRACTION = 1e-9;

const POOLS: readonly Pool[] = ["novelty", "predicted"];

const UNATTENDED: Claim = { weight: INTEREST_WEIGHTS.none, level: "none" };

/** Parameters that divide a resource among streams; the input of {@link shareRate}. */
export interface Share {
	/** See {@link allocate}. Infinite when every stream gets its full rate. */
	readonly lambda: number;
	/** Pausable streams whose weight / cost is below this threshold are paused. */
	readonly pauseBelow: number;
	/** Limits on the rates that `lambda` gives. */
	readonly ceilings?: RateCeilings;
	/** Per-pool λ. It replaces `lambda` for the pool's streams if it is smaller. */
	readonly pools?: Readonly<Record<Pool, number>>;
}

/** The division of a budget, with the resulting totals. */
export interface Shares extends Share {
	readonly pools: Readonly<Record<Pool, number>>;
	/** Cost units per second at full rate. */
	readonly demanded: number;
	/**
	 * Cost units per second at the allocated rates. Exceeds the budget only if the minimum rates of the streams that
	 * cannot be paused do.
	 */
	readonly granted: number;
	/** Whether any stream gets less than its full rate. */
	readonly contended: boolean;
}

/** Returns the rate in Hz that a share gives a stream, or 0 if the stream is paused. */
export function shareRate(share: Share, stream: Stream): number {
	if (stream.pool === undefined) return claimRate(share, stream, stream.cost);
	const lambda = Math.min(share.lambda, share.pools?.[stream.pool] ?? Number.POSITIVE_INFINITY);
	const lent = Math.min(lambda * Math.sqrt(stream.weight / stream.cost), RATE_BOUNDS[stream.level].max);
	return Math.max(lent, claimRate(share, stream.without ?? UNATTENDED, stream.cost));
}

/**
 * Divides a budget among classes of streams so as to minimise the weighted mean age of their values.
 *
 * The mean age of a stream sent at rate r is 1/(2r). Σ w/(2r) subject to Σ c·r = B is minimal where w/r² is
 * proportional to c (Lagrange), so r = clamp(λ·√(w/c), r_min, r_max). The total cost is monotonic in λ, so λ is found
 * by bisection over the classes. If all streams fit at r_max, none is throttled. If they do not fit even at r_min, the
 * pausable streams with the lowest w/c are paused.
 *
 * @param budget cost units per second.
 * @param pausedBelow the current share's `pauseBelow`, for hysteresis: paused streams resume only when there is spare
 * room.
 */
export function allocate(classes: readonly DemandClass[], budget: number, pausedBelow = 0): Shares {
	const free = Number.POSITIVE_INFINITY;
	const pools = { novelty: free, predicted: free };
	const full: Shares = { lambda: free, pauseBelow: 0, pools, demanded: 0, granted: 0, contended: false };
	const demanded = total(classes, (stream) => shareRate(full, stream));
	for (const pool of POOLS) pools[pool] = poolLambda(classes, pool, budget * POOL_SHARE);
	const granted = total(classes, (stream) => shareRate(full, stream));
	// The tolerance absorbs rounding errors: summing in a different order must not look like contention.
	if (granted <= budget) return { ...full, demanded, granted, contended: granted < demanded * (1 - 1e-12) };

	const pauseBelow = pauseThreshold(classes, budget, pausedBelow);
	const cost = (lambda: number): number =>
		total(classes, (stream) => shareRate({ lambda, pauseBelow, pools }, stream));
	const lambda = bisect(cost, budget, ...lambdaRange(classes));
	return { lambda, pauseBelow, pools, demanded, granted: cost(lambda), contended: true };
}

/** Applies ceilings to shares. The other streams keep their rates. */
export function withCeilings(
	shares: Shares,
	classes: readonly DemandClass[],
	ceilings: RateCeilings,
): Shares {
	const limited = { ...shares, ceilings, contended: true };
	return { ...limited, granted: total(classes, (stream) => shareRate(limited, stream)) };
}

function claimRate({ ceilings, lambda, pauseBelow }: Share, { level, weight }: Claim, cost: number): number {
	const { max, min, pausable } = RATE_BOUNDS[level];
	const value = weight / cost;
	if (pausable && value < pauseBelow) return 0;
	const ceiling = level === "high" || level === "medium" ? ceilings?.[level] : undefined;
	return Math.min(Math.max(lambda * Math.sqrt(value), min), ceiling ?? max);
}

function total(classes: readonly DemandClass[], rate: (stream: DemandClass) => number): number {
	let sum = 0;
	for (const stream of classes) sum += stream.count * stream.cost * rate(stream);
	return sum;
}

/** Returns the λ at which a pool's streams alone cost `limit`, or Infinity if they cost less at full rate. */
function poolLambda(classes: readonly DemandClass[], pool: Pool, limit: number): number {
	const own = classes.filter((stream) => stream.pool === pool);
	const cost = (lambda: number): number =>
		total(own, ({ cost, level, weight }) =>
			Math.min(lambda * Math.sqrt(weight / cost), RATE_BOUNDS[level].max),
		);
	if (cost(Number.POSITIVE_INFINITY) <= limit) return Number.POSITIVE_INFINITY;
	const [, high] = lambdaRange(own);
	return bisect(cost, limit, high * MIN_POOL_FRACTION, high);
}

/** Returns a stream's claim without the boost from its pool. */
const ownClaim = (stream: DemandClass): Claim =>
	stream.pool === undefined ? stream : (stream.without ?? UNATTENDED);

/**
 * Returns the lowest weight / cost at which pausable streams still fit at their minimum rate, or Infinity if none fits.
 */
function pauseThreshold(classes: readonly DemandClass[], budget: number, pausedBelow: number): number {
	let used = 0;
	const pausable: { value: number; least: number }[] = [];
	for (const stream of classes) {
		const { level, weight } = ownClaim(stream);
		const least = stream.count * stream.cost * RATE_BOUNDS[level].min;
		if (RATE_BOUNDS[level].pausable) pausable.push({ value: weight / stream.cost, least });
		else used += least;
	}
	pausable.sort((one, other) => other.value - one.value);
	let threshold = Number.POSITIVE_INFINITY;
	for (let first = 0; first < pausable.length;) {
		const { value } = pausable[first]!;
		// Streams with equal weight / cost are indistinguishable, so they are paused together.
		for (; first < pausable.length && pausable[first]!.value === value; first++)
			used += pausable[first]!.least;
		if (used > (value < pausedBelow ? budget * RESUME_SHARE : budget)) return threshold;
		threshold = value;
	}
	return 0;
}

/** Returns the range of λ over which all rates move from their minimum to their maximum. */
function lambdaRange(classes: readonly DemandClass[]): [low: number, high: number] {
	let [low, high] = [Number.POSITIVE_INFINITY, 0];
	for (const stream of classes) {
		for (const { level, weight } of [stream, ownClaim(stream)]) {
			const root = Math.sqrt(weight / stream.cost);
			low = Math.min(low, RATE_BOUNDS[level].min / root);
			high = Math.max(high, RATE_BOUNDS[level].max / root);
		}
	}
	return [low, high];
}

/**
 * Returns the largest λ whose cost is within the limit, or `low` if even that exceeds it. `cost` must increase with λ.
 */
function bisect(cost: (lambda: number) => number, limit: number, low: number, high: number): number {
	let [fits, exceeds] = [low, high];
	while (exceeds > fits * PRECISION) {
		const middle = Math.sqrt(fits * exceeds);
		if (cost(middle) <= limit) fits = middle;
		else exceeds = middle;
	}
	return fits;
}
