import { BoundedMap, SensoctoError } from "@sensocto/protocol";
import type { Clock, Release } from "@sensocto/supervision";

const MIB = 2 ** 20;

/** The resources that the heavy work of a process shares, and the part of each that one user may hold. */
export const WORK_RESOURCES = {
	/** Jobs that read pages or compute on the main thread. */
	turns: { all: 3, perUser: 2 },
	/** Database connections that are held for a whole computation. One connection for reads remains for plots. */
	snapshots: { all: 3, perUser: 2 },
	/** Worker threads of analyses. */
	threads: { all: 4, perUser: 3 },
	bytes: { all: 1_024 * MIB, perUser: 512 * MIB },
} as const;

/** The name of one of {@link WORK_RESOURCES}. */
export type WorkResource = keyof typeof WORK_RESOURCES;

/** Each user gets this many small reservations even if the memory is taken, so that a small plot waits for no large job. */
const GUARANTEED = { claims: 2, bytes: 64 * MIB } as const;

/** Maximum number of a user's waiting claims on one resource, and maximum wait in ms. */
const WAITING = { claims: 256, ms: 60_000 } as const;

/** Interval at which a claim that waits for memory looks for paused jobs, in ms. */
const EVICTION_MS = 1_000;

/** Time after which a user's steps count half, in ms. */
const HALF_LIFE_MS = 1_000;

const MAX_USERS = 10_000;

/** A job, as the queue sees it. */
export interface Claimant {
	readonly user: string;
	/** The cost of the job so far. */
	readonly steps: number;
	/** Aborts when the job ends, which withdraws its waiting claims. */
	readonly signal: AbortSignal;
	/** Ends the job if it has made no progress for a long time. */
	endIfPaused(): void;
}

interface Claim {
	readonly job: Claimant;
	readonly amount: number;
}

interface Claims {
	readonly held: Set<Claim>;
	/** With the function that reports the grant. */
	readonly waiting: Map<Claim, () => void>;
}

/**
 * Divides {@link WORK_RESOURCES} between jobs.
 *
 * 1. A free resource goes to the user whose recent work has cost least, and then to that user's cheapest job.
 * 2. A claim that exceeds a user's part is granted once the user holds nothing else of the resource.
 * 3. A paused job keeps its memory until another job needs it.
 */
export class WorkQueue {
	readonly clock: Clock;
	readonly #claims = Object.fromEntries(
		Object.keys(WORK_RESOURCES).map((name) => [name, { held: new Set(), waiting: new Map() }]),
	) as Record<WorkResource, Claims>;
	readonly #usage = new BoundedMap<string, { readonly steps: number; readonly atMs: number }>(MAX_USERS);

	constructor(clock: Clock) {
		this.clock = clock;
	}

	/** The number of jobs that have their memory or wait for it. */
	get jobs(): number {
		const { held, waiting } = this.#claims.bytes;
		return held.size + waiting.size;
	}

	/** Adds to the cost of a user's recent work. */
	charge(user: string, steps: number): void {
		const atMs = this.clock.monotonic();
		this.#usage.set(user, { atMs, steps: this.#usageOf(user, atMs) + steps });
	}

	/**
	 * Waits for an amount of a resource. The job's end does not release it.
	 * @throws SensoctoError `too_many_analyses`, or the abort reason of the job
	 */
	async take(job: Claimant, resource: WorkResource, amount: number): Promise<Release> {
		job.signal.throwIfAborted();
		const claim = { job, amount };
		const { held } = this.#claims[resource];
		if (this.#fits(resource, claim)) held.add(claim);
		else await this.#wait(resource, claim);
		return () => {
			if (held.delete(claim)) this.#grant(resource);
		};
	}

	async #wait(resource: WorkResource, claim: Claim): Promise<void> {
		const { clock } = this;
		const { signal, user } = claim.job;
		const { waiting } = this.#claims[resource];
		const busy = (): Error => new SensoctoError("too_many_analyses", { limit: WORK_RESOURCES.threads.all });
		if (ownClaims(waiting.keys(), user).length >= WAITING.claims) throw busy();
		const { promise, reject, resolve } = Promise.withResolvers<void>();
		const withdraw = (reason: unknown): void => {
			if (waiting.delete(claim)) reject(reason);
		};
		const onAbort = (): void => withdraw(signal.reason);
		const timeout = clock.setTimeout(() => withdraw(busy()), WAITING.ms);
		const eviction = resource === "bytes" && clock.setInterval(() => this.#evictFor(claim), EVICTION_MS);
		waiting.set(claim, resolve);
		signal.addEventListener("abort", onAbort);
		await promise.finally(() => {
			signal.removeEventListener("abort", onAbort);
			clock.clearTimeout(timeout);
			if (eviction) clock.clearInterval(eviction);
		});
	}

	/** Another user's memory is of no use to a claim that waits for its own user's part. */
	#evictFor(claim: Claim): void {
		const { held, waiting } = this.#claims.bytes;
		const own = ownClaims(held, claim.job.user);
		const needsOwn = own.length > 0 && totalOf([...own, claim]) > WORK_RESOURCES.bytes.perUser;
		for (const { job } of needsOwn ? own : held) if (waiting.has(claim)) job.endIfPaused();
	}

	#grant(resource: WorkResource): void {
		const { held, waiting } = this.#claims[resource];
		const nowMs = this.clock.monotonic();
		const ranked = Array.from(waiting, ([claim, resolve]) => ({
			claim,
			resolve,
			usage: this.#usageOf(claim.job.user, nowMs),
		})).sort((a, b) => a.usage - b.usage || a.claim.job.steps - b.claim.job.steps);
		for (const { claim, resolve } of ranked) {
			if (!this.#fits(resource, claim)) continue;
			waiting.delete(claim);
			held.add(claim);
			resolve();
		}
	}

	#fits(resource: WorkResource, claim: Claim): boolean {
		const { all, perUser } = WORK_RESOURCES[resource];
		const { held } = this.#claims[resource];
		const own = ownClaims(held, claim.job.user);
		const isSmall = ({ amount }: Claim): boolean => amount <= GUARANTEED.bytes;
		if (resource === "bytes" && isSmall(claim) && own.filter(isSmall).length < GUARANTEED.claims) return true;
		return totalOf([...held, claim]) <= all && (own.length === 0 || totalOf([...own, claim]) <= perUser);
	}

	#usageOf(user: string, nowMs: number): number {
		const usage = this.#usage.get(user);
		return usage === undefined ? 0 : usage.steps * 2 ** ((usage.atMs - nowMs) / HALF_LIFE_MS);
	}
}

const ownClaims = (claims: Iterable<Claim>, user: string): Claim[] =>
	[...claims].filter(({ job }) => job.user === user);

const totalOf = (claims: readonly Claim[]): number => claims.reduce((sum, { amount }) => sum + amount, 0);
